package io.productify.optimizer.adapters.prometheus;

import static io.productify.optimizer.adapters.prometheus.promql.PromQl.equal;
import static io.productify.optimizer.adapters.prometheus.promql.PromQl.renamedBack;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.CpuSeries;
import io.productify.optimizer.adapters.prometheus.signals.ReplicaCounts;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.fleet.Workload.Kind;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.Selector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * Writes the queries about one workload, for the series of kube-state-metrics, Nomad and cAdvisor.
 * Each takes the maximum over copies of an exporter, so that no replica counts twice.
 *
 * @param scope conditions on all series, from {@link #scope(List)}
 */
record WorkloadQueries(Workload workload, List<LabelMatcher> scope) {

  private static final String CLUSTER = "cluster";

  private static final String MIN = "min";
  private static final String MAX = "max";
  private static final String CORES = "cores";
  private static final String BYTES = "bytes";
  private static final String STARTUP = "startup";
  private static final String GPUS = "gpus";
  private static final String MEMORY_LIMIT = "memory limit";
  private static final String MEMORY_PERCENT = "memory percent";
  private static final String MEMORY_TARGET = "memory target";
  private static final String ON_EACH_NODE = "on each node";
  static final String OWNERS = "kube_pod_owner";

  private static final String SWARM_SERVICE = "container_label_com_docker_swarm_service_name";
  private static final String SWARM_TASK = "container_label_com_docker_swarm_task_id";
  private static final String NOMAD_SUMMARY = "nomad_nomad_job_summary_";
  static final String HPA_NAME = "horizontalpodautoscaler";
  private static final String HPA = "kube_" + HPA_NAME + "_";

  private static String nameLabel(Kind kind) {
    return switch (kind) {
      case DEPLOYMENT -> "deployment";
      case STATEFULSET -> "statefulset";
      case DAEMONSET, JOB -> "owner_name";
      case NOMAD -> "job";
      case SWARM -> SWARM_SERVICE;
    };
  }

  /** Returns the metric that tells the replicas which serve. */
  static String readyMetric(Kind kind) {
    return switch (kind) {
      case DEPLOYMENT -> "kube_deployment_status_replicas_available";
      case STATEFULSET -> "kube_statefulset_status_replicas_ready";
      case NOMAD -> NOMAD_SUMMARY + "running";
      case SWARM -> "container_last_seen";
      case DAEMONSET, JOB -> OWNERS;
    };
  }

  /**
   * Returns the configured matchers for those series that have their labels, such as that of a
   * cluster. The labels of a scrape target name the exporter.
   */
  static List<LabelMatcher> scope(List<String> configured) {
    return configured.stream()
        .map(PromQl::configured)
        .filter(matcher -> !isOfTarget(matcher.label()))
        .map(LabelMatcher::unlessAbsent)
        .toList();
  }

  private static boolean isOfTarget(String label) {
    return Naming.withExported(List.of(label)).size() > 1;
  }

  /** Returns the query that lists the workloads of a kind. */
  static String list(Kind kind, List<LabelMatcher> scope) {
    String name = nameLabel(kind);
    String by =
        PromQl.by(
            Naming.withExported(
                List.of(CLUSTER, NomadSeries.NAMESPACE, name, MetricNames.TASK_GROUP_LABEL)));
    LabelMatcher listed =
        kind.isScalable()
            ? new LabelMatcher(name, "!=", "")
            : equal("owner_kind", kind == Kind.JOB ? "Job" : "DaemonSet");
    UnaryOperator<String> count =
        metric ->
            "count %s (%s)"
                .formatted(by, PromQl.selector(new Selector(metric, scope).where(List.of(listed))));
    String ready = count.apply(readyMetric(kind));
    return kind == Kind.NOMAD
        ? ready + " or " + count.apply(MetricNames.ALLOCS_CPU_ALLOCATED)
        : ready;
  }

  /** Returns the query that lists the pods with their owners. */
  static String owners(List<LabelMatcher> scope) {
    Selector owned =
        new Selector(OWNERS, scope)
            .where(List.of(PromQl.matching("owner_kind", "ReplicaSet|StatefulSet|DaemonSet|Job")));
    List<String> labels = List.of(NomadSeries.NAMESPACE, "pod", "owner_kind", "owner_name");
    return "count %s (%s)"
        .formatted(PromQl.by(Naming.withExported(labels)), PromQl.selector(owned));
  }

  /** Reads a series of the pods: its {@code NAMESPACE/NAME}, and the id of its workload. */
  static Map.Entry<String, String> ownerOf(SampleSeries series) {
    String namespace = ownLabel(series, NomadSeries.NAMESPACE);
    String owner = series.label("owner_name");
    Workload workload =
        switch (series.label("owner_kind")) {
          case "StatefulSet" -> new Workload(Kind.STATEFULSET, "", namespace, owner, "");
          case "DaemonSet" -> workloadOf(Kind.DAEMONSET, series);
          case "Job" -> workloadOf(Kind.JOB, series);
          default ->
              new Workload(Kind.DEPLOYMENT, "", namespace, owner.replaceFirst("-[^-]+$", ""), "");
        };
    return Map.entry(namespace + "/" + ownLabel(series, "pod"), workload.id());
  }

  private static String ownLabel(SampleSeries series, String label) {
    return series.labels().getOrDefault(Naming.EXPORTED + label, series.label(label));
  }

  /** Returns the target whose load is the CPU of this workload. */
  ScalingTarget cpu() {
    String job =
        switch (workload.orchestrator()) {
          case KUBERNETES -> workload.resource();
          case NOMAD -> workload.name();
          case SWARM -> SWARM_SERVICE;
        };
    List<LabelMatcher> cluster =
        workload.cluster().isEmpty() ? List.of() : List.of(equal(CLUSTER, workload.cluster()));
    return ScalingTarget.of(
        workload.kind() == Kind.SWARM ? workload.name() : workload.group(),
        new Identity(
            workload.name(),
            workload.namespace(),
            job,
            Optional.of(workload.cpu().load()),
            cluster),
        "");
  }

  /** Reads a series of the list of workloads. All runs of a scheduled job are one workload. */
  static Workload workloadOf(Kind kind, SampleSeries series) {
    UnaryOperator<String> own = label -> ownLabel(series, label);
    String name = own.apply(nameLabel(kind));
    String parent = name.replaceFirst(kind == Kind.JOB ? "-\\d{8,}$" : CpuSeries.RUN_OF_A_JOB, "");
    return new Workload(
        parent.equals(name) ? kind : Kind.JOB,
        series.label(CLUSTER),
        kind == Kind.SWARM ? "" : own.apply(NomadSeries.NAMESPACE),
        parent,
        kind == Kind.NOMAD ? series.label(MetricNames.TASK_GROUP_LABEL) : "");
  }

  /** Returns the mean number of replicas that served within a span. */
  String ready(int span) {
    String metric = readyMetric(workload.kind());
    return switch (workload.kind()) {
      case DEPLOYMENT, STATEFULSET -> mean(metric, span);
      case DAEMONSET, JOB -> throw new IllegalStateException(workload.id() + " has no count");
      case NOMAD ->
          mean(metric, span)
              + " or "
              + ReplicaCounts.meanOf(
                  count("alloc_id", own(MetricNames.ALLOCS_CPU_ALLOCATED)), span);
      // cAdvisor dates its samples, so those of a stopped task stay visible for five minutes.
      case SWARM -> ReplicaCounts.meanOf(count(SWARM_TASK, own(metric) + " > time() - 120"), span);
    };
  }

  /** Returns the mean number that was ordered; empty if no series tells it. */
  Optional<String> desired(int span) {
    return switch (workload.kind()) {
      case DEPLOYMENT -> Optional.of(mean("kube_deployment_spec_replicas", span));
      case STATEFULSET -> Optional.of(mean("kube_statefulset_replicas", span));
      case NOMAD ->
          Stream.of("running", "starting", "queued")
              .map(state -> mean(NOMAD_SUMMARY + state, span))
              .reduce("%s + %s"::formatted);
      case SWARM, DAEMONSET, JOB -> Optional.empty();
    };
  }

  /** Returns the query whose answer {@link #specOf} reads. */
  String spec() {
    Map<String, String> queries = new TreeMap<>();
    switch (workload.kind()) {
      case NOMAD -> {
        String megahertz = size("alloc_id", "task", own(MetricNames.ALLOCS_CPU_ALLOCATED));
        queries.put(CORES, megahertz + " / " + Containers.MHZ_PER_CORE);
        queries.put(BYTES, size("alloc_id", "task", own(MetricNames.ALLOCS_MEMORY_ALLOCATED)));
      }
      case SWARM -> {
        queries.put(
            CORES, own("container_spec_cpu_quota") + " / " + own("container_spec_cpu_period"));
        queries.put(BYTES, own("container_spec_memory_limit_bytes") + " > 0");
      }
      default -> {
        queries.put(MIN, "max" + ofHpa("spec_min_replicas"));
        queries.put(MAX, "max" + ofHpa("spec_max_replicas"));
        queries.put(CORES, requested("cpu"));
        queries.put(BYTES, requested("memory"));
        queries.put(
            STARTUP,
            "max by (pod) (%s) - max by (pod) (%s)"
                .formatted(ofPods("kube_pod_status_ready_time"), ofPods("kube_pod_created")));
      }
    }
    return PromQl.together(queries);
  }

  /**
   * Reads the answer to {@link #spec}. An evicted pod keeps its series, so only the replicas that
   * stay count while there are any.
   *
   * @param usableShare the share of the CPU request that is not the room of idle sidecars
   */
  static Workload.Spec specOf(PrometheusAnswer answer, Set<String> staying, double usableShare) {
    ToDoubleFunction<String> value =
        name -> {
          List<SampleSeries> all = answer.series(name);
          List<SampleSeries> own =
              all.stream()
                  .filter(one -> one.labels().values().stream().anyMatch(staying::contains))
                  .toList();
          return new Median()
              .evaluate(
                  PrometheusAnswer.finite(own.isEmpty() ? all : own)
                      .filter(each -> each >= 0)
                      .toArray());
        };
    return new Workload.Spec(
        value.applyAsDouble(MIN),
        value.applyAsDouble(MAX),
        value.applyAsDouble(CORES),
        usableShare * value.applyAsDouble(CORES),
        value.applyAsDouble(BYTES) / (1 << 30),
        value.applyAsDouble(STARTUP),
        value.applyAsDouble(MEMORY_LIMIT),
        value.applyAsDouble(MEMORY_TARGET) > 0
            ? value.applyAsDouble(MEMORY_TARGET)
            : value.applyAsDouble(MEMORY_PERCENT) / 100 * value.applyAsDouble(BYTES),
        value.applyAsDouble(GPUS),
        value.applyAsDouble(ON_EACH_NODE) > 0);
  }

  /** Returns the query of the further values that {@link #specOf} reads. */
  String bounds(CpuSeries containers) {
    Map<String, String> queries = new TreeMap<>();
    queries.put(
        MEMORY_LIMIT,
        "max by (%s) (%s)".formatted(containers.replicaLabel(), containers.memoryLimits()));
    switch (workload.kind()) {
      case NOMAD -> {
        String own = own(MetricNames.ALLOCS_CPU_ALLOCATED);
        String all = PromQl.selector(new Selector(MetricNames.ALLOCS_CPU_ALLOCATED, scope));
        queries.put(
            ON_EACH_NODE,
            "(%s == %s) == %s > 1"
                .formatted(count("alloc_id", own), count("host", own), count("host", all)));
      }
      case SWARM -> {
        // The name of such a task has the id of its node in place of a slot.
        LabelMatcher global =
            PromQl.matching("name", PromQl.literal(workload.name()) + "[.][a-z0-9]{25}[.].+");
        queries.put(ON_EACH_NODE, "count" + inNamespace(readyMetric(Kind.SWARM), global));
      }
      default -> {
        queries.put(GPUS, requested("nvidia_com_gpu") + " or " + requested("amd_com_gpu"));
        queries.put(MEMORY_PERCENT, memoryTarget("utilization"));
        queries.put(MEMORY_TARGET, memoryTarget("average"));
      }
    }
    return PromQl.together(queries);
  }

  private String memoryTarget(String type) {
    return "max" + target("memory", type);
  }

  /** Returns the percentage of the CPU request at which its HPA aims; empty without HPAs. */
  Optional<String> cpuTarget() {
    return Optional.of("max by (%s) %s".formatted(HPA_NAME, target("cpu", "utilization")))
        .filter(any -> workload.isOfKubernetes() && workload.kind().isScalable());
  }

  private String target(String metric, String type) {
    return ofHpa(
        "spec_target_metric", equal("metric_name", metric), equal("metric_target_type", type));
  }

  static String memory(CpuSeries containers) {
    return "max(avg by (%s) (%s))".formatted(containers.containerLabel(), containers.memory());
  }

  private String requested(String resource) {
    return size(
        "pod",
        "container",
        renamedBack(
            ofPods("kube_pod_container_resource_requests", equal("resource", resource)),
            "container"));
  }

  private String ofHpa(String gauge, LabelMatcher... further) {
    return "(%s and on (horizontalpodautoscaler) %s)"
        .formatted(
            inNamespace(HPA + gauge, further),
            inNamespace(
                HPA + "info",
                equal("scaletargetref_name", workload.name()),
                new LabelMatcher(
                    "scaletargetref_kind", "=~", "(?i)" + nameLabel(workload.kind()))));
  }

  /** A ReplicaSet has the name of its Deployment, and a hash. */
  private String ofPods(String metric, LabelMatcher... further) {
    boolean stateful = workload.kind() == Kind.STATEFULSET;
    String owned =
        inNamespace(
            OWNERS,
            equal("owner_kind", stateful ? "StatefulSet" : "ReplicaSet"),
            PromQl.matching(
                "owner_name", PromQl.literal(workload.name()) + (stateful ? "" : "-[^-]+")));
    return "%s and on (pod) %s"
        .formatted(renamedBack(inNamespace(metric, further), "pod"), renamedBack(owned, "pod"));
  }

  private static String size(String replica, String part, String series) {
    return "sum by (%1$s) (max by (%1$s,%2$s) (%3$s))".formatted(replica, part, series);
  }

  private static String count(String replica, String series) {
    return "count(count by (%s) (%s))".formatted(replica, series);
  }

  private String mean(String gauge, int span) {
    return "max"
        + union(ownSeries(gauge), series -> "avg_over_time(%s[%ds])".formatted(series, span));
  }

  private String own(String metric) {
    return union(ownSeries(metric), UnaryOperator.identity());
  }

  private String inNamespace(String metric, LabelMatcher... further) {
    return union(
        seriesOfNamespace(metric).map(series -> series.where(List.of(further))),
        UnaryOperator.identity());
  }

  private Stream<Selector> ownSeries(String metric) {
    return seriesOfNamespace(metric)
        .flatMap(series -> with(series, nameLabel(workload.kind()), workload.name()))
        .flatMap(series -> with(series, MetricNames.TASK_GROUP_LABEL, workload.group()));
  }

  private Stream<Selector> seriesOfNamespace(String metric) {
    return with(
        new Selector(metric, scope).where(List.of(equal(CLUSTER, workload.cluster()))),
        NomadSeries.NAMESPACE,
        workload.namespace());
  }

  /** Selects by a label, also where a scrape has renamed it. An empty value selects all. */
  private static Stream<Selector> with(Selector series, String label, String value) {
    return value.isEmpty() || isOfTarget(label)
        ? PromQl.whereExported(series, label, value)
        : Stream.of(series.where(List.of(equal(label, value))));
  }

  private static String union(Stream<Selector> series, UnaryOperator<String> expression) {
    return series
        .map(PromQl::selector)
        .map(expression)
        .collect(Collectors.joining(" or ", "(", ")"));
  }
}
