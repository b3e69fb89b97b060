package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.load.source.PodNames;
import io.productify.optimizer.load.source.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The series in which an orchestrator tells the CPU of some workloads. Each method returns one
 * series for each container, in cores, or for each replica.
 */
public final class CpuSeries {

  /** The label that a query of several workloads gives to the series of each. */
  private static final String WORKLOAD = "workload";

  /** The suffix that Nomad adds to the name of a job for each of its runs. */
  public static final String RUN_OF_A_JOB = "/(periodic|dispatch)-.*";

  private static final String USAGE = "container_cpu_usage_seconds_total";
  private static final String SERVICE = "container_label_com_docker_swarm_service_name";
  private static final String WORKING_SET = "container_memory_working_set_bytes";
  private static final String POD = "pod";
  private static final String CONTAINER = "container";

  private final ScalingTarget first;
  private final Orchestrator orchestrator;
  private final Members members;
  private final List<LabelMatcher> matchers = new ArrayList<>();
  private final LabelMatcher names;

  /** Whether the store gives pods the label of their workload, as an aggregation needs it. */
  private final boolean tagsPods;

  public CpuSeries(SeriesSettings settings, List<ScalingTarget> targets) {
    this.tagsPods = true;
    this.first = targets.get(0);
    this.orchestrator = first.identity().loadOrDefault().orchestrator();
    this.members = Members.of(targets.stream().map(this::own).toList());
    this.names = members.matchers().get(0);
    matchers.addAll(members.matchers().subList(1, members.matchers().size()));
    matchers.addAll(first.identity().matchers());
    if (orchestrator != Orchestrator.NOMAD) {
      // A configured matcher may be one for requests, whose label these series lack.
      settings.configured().stream().map(LabelMatcher::unlessAbsent).forEach(matchers::add);
    }
  }

  private CpuSeries(CpuSeries other, boolean tagsPods, LabelMatcher names) {
    this.tagsPods = tagsPods;
    this.first = other.first;
    this.orchestrator = other.orchestrator;
    this.members = other.members;
    this.names = names;
    matchers.addAll(other.matchers);
  }

  /** Returns the series of all runs of one job. */
  public CpuSeries ofRuns() {
    return orchestrator == Orchestrator.NOMAD
        ? new CpuSeries(
            this, tagsPods, PromQl.matching(WORKLOAD, PromQl.literal(names.value()) + RUN_OF_A_JOB))
        : this;
  }

  /** Returns these series for queries that keep each pod, whose answer {@link #tag} completes. */
  CpuSeries ofEachPod() {
    return new CpuSeries(this, false, names);
  }

  /** Gives each pod the label of its workload. The store would try the pattern on each series. */
  PrometheusAnswer tag(PrometheusAnswer answer) {
    if (orchestrator != Orchestrator.KUBERNETES || !grouping().labels().contains(WORKLOAD)) {
      return answer;
    }
    Pattern pattern = Pattern.compile(workloadOfPod());
    Map<String, String> workloads = new HashMap<>();
    Function<String, String> workload =
        pod ->
            Optional.of(pattern.matcher(pod))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .orElse("");
    return answer.with(
        answer.series().stream()
            .map(one ->
                one.label(POD).isEmpty()
                    ? one
                    : one.with(WORKLOAD, workloads.computeIfAbsent(one.label(POD), workload)))
            .toList());
  }

  private String workloadOfPod() {
    return "(.+?)" + podNames().ending();
  }

  private List<LabelMatcher> own(ScalingTarget target) {
    Identity identity = target.identity();
    Stream<Map.Entry<String, String>> labels =
        switch (orchestrator) {
          case SWARM -> Stream.of(Map.entry(WORKLOAD, target.group()));
          case KUBERNETES ->
              Stream.of(
                  Map.entry(WORKLOAD, target.name()),
                  Map.entry(NomadSeries.NAMESPACE, identity.namespace()));
          case NOMAD ->
              Stream.of(
                  Map.entry(WORKLOAD, identity.job()),
                  Map.entry(NomadSeries.NAMESPACE, identity.namespace()),
                  Map.entry(MetricNames.TASK_GROUP_LABEL, target.group()),
                  Map.entry(MetricNames.TASK_LABEL, target.task()));
        };
    return labels
        .filter(label -> label.getKey().equals(WORKLOAD) || !label.getValue().isEmpty())
        .map(label -> new LabelMatcher(label.getKey(), "=", label.getValue()))
        .toList();
  }

  /** Returns all that the queries of two workloads must share to be joined. */
  public Object kind() {
    return List.of(
        orchestrator,
        orchestrator == Orchestrator.KUBERNETES ? first.identity().job() : first.task(),
        members.matchers().stream().map(LabelMatcher::label).toList());
  }

  /** Returns the workloads; empty for one whose name is cut in those of its pods. */
  Optional<Members> members() {
    return Optional.of(members).filter(any -> !isCut());
  }

  boolean isOfNomad() {
    return orchestrator == Orchestrator.NOMAD;
  }

  Grouping grouping() {
    return members.grouping();
  }

  private boolean isCut() {
    return orchestrator == Orchestrator.KUBERNETES && podNames().isCut();
  }

  private PodNames podNames() {
    return new PodNames(first.identity().job(), first.name());
  }

  /** Returns the label that tells the replicas apart. */
  public String replicaLabel() {
    return switch (orchestrator) {
      case KUBERNETES -> POD;
      case SWARM -> "container_label_com_docker_swarm_task_id";
      case NOMAD -> "alloc_id";
    };
  }

  /** Returns the label that tells the containers of a replica apart; on Swarm none has it. */
  public String containerLabel() {
    return orchestrator == Orchestrator.NOMAD ? MetricNames.TASK_LABEL : CONTAINER;
  }

  String usageMetric() {
    return orchestrator == Orchestrator.NOMAD ? SignalSeries.CPU_TICKS.defaultName() : USAGE;
  }

  /** Returns an expression of the series of the use, whatever their unit. */
  String usage(UnaryOperator<String> expression) {
    return switch (orchestrator) {
      // The first two are the pod as a whole, and its pause container.
      case KUBERNETES -> select(USAGE, "container!=\"\",container!=\"POD\"", expression);
      case SWARM -> select(USAGE, "cpu=~\"total|\"", expression);
      case NOMAD -> select(usageMetric(), "", expression);
    };
  }

  /**
   * Returns the newest use. cAdvisor dates its samples itself, so the newest is often too old for
   * {@code rate} to reach the end of its range. Nomad's gauge covers only a second, and stays for a
   * minute after a task has stopped.
   */
  String newestUse(RateSpans spans, int rangeSeconds) {
    return orchestrator == Orchestrator.NOMAD
        ? "(%s unless on (alloc_id,task) (%s or %s))"
            .formatted(
                usage(ticks ->
                    "(avg_over_time(%1$s[%2$dms]) or %1$s) / 1000"
                        .formatted(ticks, 1000 * spans.configuredSeconds() - 1)),
                select(SignalSeries.TASK_COMPLETE.defaultName()),
                select(SignalSeries.TASK_FAILED.defaultName()))
        : usage(seconds -> "irate(%s[%ds])".formatted(seconds, rangeSeconds));
  }

  /** Returns the mean use within a span. */
  String meanUse(int span) {
    return usage(series -> meanOf(series, span));
  }

  String meanOf(String series, int span) {
    return orchestrator == Orchestrator.NOMAD
        ? "avg_over_time(%s[%ds]) / 1000".formatted(series, span)
        : "rate(%s[%ds])".formatted(series, span);
  }

  /** Returns the replicas that are being removed; only Kubernetes tells them. */
  Optional<String> deleted() {
    return Optional.of(orchestrator)
        .filter(Orchestrator.KUBERNETES::equals)
        .map(any -> select("kube_pod_deletion_timestamp"));
  }

  /** Returns the seconds between the last two samples of each counter; empty for a gauge. */
  Optional<String> sampleSeconds() {
    return Optional.of(usage("idelta(%1$s[10m]) / irate(%1$s[10m]) > 0"::formatted))
        .filter(any -> orchestrator != Orchestrator.NOMAD);
  }

  /** Returns an expression of the gauge that is 1 for a ready replica; only Kubernetes has one. */
  Optional<String> readiness(UnaryOperator<String> expression) {
    return Optional.of(orchestrator)
        .filter(Orchestrator.KUBERNETES::equals)
        .map(any -> select("kube_pod_status_ready", "condition=\"true\"", expression));
  }

  /** Returns the requests; on Swarm only the caller knows them. */
  Optional<String> requests() {
    return switch (orchestrator) {
      case KUBERNETES -> Optional.of(ofContainers("requests"));
      case SWARM -> Optional.empty();
      case NOMAD -> Optional.of(allocated());
    };
  }

  /** Returns the limits. Nomad's reservation is one only if a task is throttled at it. */
  String limits() {
    return switch (orchestrator) {
      case KUBERNETES -> ofContainers("limits");
      case SWARM ->
          "%s / %s"
              .formatted(select("container_spec_cpu_quota"), select("container_spec_cpu_period"));
      case NOMAD ->
          "%s and on (alloc_id,task) %s > 0"
              .formatted(allocated(), select(SignalSeries.THROTTLED_PERIODS.defaultName()));
    };
  }

  /** Returns the bytes in use. Nomad's usage has the page cache too, so it is the second choice. */
  public String memory() {
    return memory(UnaryOperator.identity());
  }

  String memory(UnaryOperator<String> expression) {
    UnaryOperator<String> used = gauge -> expression.apply(gauge) + " > 0";
    return switch (orchestrator) {
      case KUBERNETES -> select(WORKING_SET, "container!=\"\",container!=\"POD\"", used);
      case SWARM -> select(WORKING_SET, "", used);
      case NOMAD ->
          select(SignalSeries.MEMORY_RSS.defaultName(), "", used)
              + " or "
              + select(SignalSeries.MEMORY_USAGE.defaultName(), "", used);
    };
  }

  /** Returns the bytes at which a container is killed. */
  public String memoryLimits() {
    return switch (orchestrator) {
      case KUBERNETES -> positive("kube_pod_container_resource_limits", "resource=\"memory\"");
      case SWARM -> positive("container_spec_memory_limit_bytes", "");
      case NOMAD ->
          positive(SignalSeries.MEMORY_MAX.defaultName(), "")
              + " or "
              + positive(MetricNames.ALLOCS_MEMORY_ALLOCATED, "");
    };
  }

  /**
   * Returns the containers that were restarted within a span. Nomad's counter is there only for a
   * minute after it has grown. Swarm replaces a task, which the count shows, so there it is those
   * in which a process was killed for its memory.
   */
  String restarted(int span) {
    UnaryOperator<String> grown = counter -> "increase(%s[%ds]) > 0".formatted(counter, span);
    return switch (orchestrator) {
      case KUBERNETES -> select("kube_pod_container_status_restarts_total", "", grown);
      case SWARM -> select("container_oom_events_total", "", grown);
      case NOMAD ->
          select(
              "nomad_client_allocs_restart",
              "",
              counter -> "%1$s unless %1$s == %1$s offset %2$ds".formatted(counter, span));
    };
  }

  /** Returns an expression of any series that the pods of Kubernetes workloads export. */
  String ofPods(Selector series, UnaryOperator<String> expression) {
    return tagged(
        expression.apply(PromQl.selector(series.where(List.of(pods())).where(matchers))),
        POD,
        workloadOfPod());
  }

  private String positive(String metric, String further) {
    return select(metric, further, "%s > 0"::formatted);
  }

  private String allocated() {
    return select(MetricNames.ALLOCS_CPU_ALLOCATED, "", "%s / 1000"::formatted);
  }

  /** A sidecar may be an init container. */
  private String ofContainers(String amounts) {
    return Stream.of("kube_pod_container_resource_", "kube_pod_init_container_resource_")
        .map(metric -> positive(metric + amounts, "resource=\"cpu\""))
        .collect(Collectors.joining(" or "));
  }

  String select(String metric) {
    return select(metric, "", UnaryOperator.identity());
  }

  String select(String metric, String further, UnaryOperator<String> expression) {
    BiFunction<String, LabelMatcher, String> named =
        (before, name) ->
            expression.apply(
                "%s{%s%s}"
                    .formatted(metric, before.isEmpty() ? "" : before + ",", conditions(name)));
    return switch (orchestrator) {
      case KUBERNETES -> tagged(named.apply(further, pods()), POD, workloadOfPod());
      case SWARM -> tagged(named.apply(further, namesIn(SERVICE)), SERVICE, "(.+)");
      // Nomad's label job is exported_job, unless the scrape has honor_labels.
      case NOMAD ->
          "(%s or %s)"
              .formatted(
                  tagged(named.apply(further, namesIn("exported_job")), "exported_job", "(.+)"),
                  tagged(
                      named.apply(
                          (further.isEmpty() ? "" : further + ",") + "exported_job=\"\"",
                          namesIn("job")),
                      "job",
                      "(.+)"));
    };
  }

  private String conditions(LabelMatcher name) {
    return Stream.concat(Stream.of(name), matchers.stream())
        .map(PromQl::matcher)
        .collect(Collectors.joining(","));
  }

  private LabelMatcher namesIn(String label) {
    return new LabelMatcher(label, names.operator(), names.value());
  }

  private LabelMatcher pods() {
    if (isCut()) {
      return new LabelMatcher(POD, "=~", podNames().regex(PromQl::literal));
    }
    String regex =
        names.operator().equals("=") ? PromQl.literal(names.value()) : "(?:" + names.value() + ")";
    return new LabelMatcher(POD, "=~", regex + podNames().ending());
  }

  private String tagged(String series, String label, String regex) {
    return members.grouping().labels().contains(WORKLOAD) && (tagsPods || !label.equals(POD))
        ? "label_replace(%s,\"%s\",\"$1\",\"%s\",%s)"
            .formatted(series, WORKLOAD, label, PromQl.quoted(regex))
        : "(" + series + ")";
  }

  /** Says where the CPU was looked for, and what brings it there. */
  String remedy() {
    return switch (orchestrator) {
      case KUBERNETES ->
          "looked for the pods of %s %s in the namespace %s: let Prometheus scrape /metrics/cadvisor of the kubelets"
              .formatted(
                  first.identity().job(),
                  PromQl.quoted(first.name()),
                  PromQl.quoted(first.identity().namespace()));
      case SWARM ->
          "looked for the service %s: let Prometheus scrape cAdvisor, as swarmctl.yml does"
              .formatted(PromQl.quoted(first.group()));
      case NOMAD ->
          "looked for the group %s of the job %s: let Prometheus scrape the Nomad clients, with publish_allocation_metrics = true; if the job has a name beside its ID, set job to that name"
              .formatted(PromQl.quoted(first.group()), PromQl.quoted(first.identity().job()));
    };
  }
}
