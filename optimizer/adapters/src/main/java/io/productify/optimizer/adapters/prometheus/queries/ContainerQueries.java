package io.productify.optimizer.adapters.prometheus.queries;

import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.load.source.PodNames;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a query for each {@link Measure} of the containers of a workload, in steps of an hour. */
public record ContainerQueries(CpuSeries series, Workload workload) {

  /** It holds two samples of any usual scrape interval. */
  private static final int RATE_SECONDS = 300;

  private static final int BURST_SECONDS = 30;

  /**
   * A job keeps the values of its last run for a day, which has 25 hours when the clocks change.
   */
  private static final int HOURS_BETWEEN_RUNS = 25;

  /** The measures that are read at the end of an hour, and not over all of it. */
  private static final Set<Measure> MOMENTARY =
      EnumSet.complementOf(
          EnumSet.of(
              Measure.CORES,
              Measure.PEAK_CORES,
              Measure.BURST_CORES,
              Measure.PEAK_BYTES,
              Measure.KILLED));

  private static final Set<Measure> OF_CPU =
      Set.of(
          Measure.CORES,
          Measure.PEAK_CORES,
          Measure.BURST_CORES,
          Measure.CPU_REQUEST,
          Measure.CPU_LIMIT);

  /** A program's own series may name no container, or the sidecar that passes them on. */
  private static final Set<Measure> OF_THE_LARGEST = Set.of(Measure.HEAP_BYTES, Measure.EVENT_LOOP);

  /** Among several containers, a plain runtime may be that of any. */
  private static final Set<Measure> OF_THE_PROGRAM =
      Set.of(Measure.HEAP_BYTES, Measure.EVENT_LOOP, Measure.PLAIN_RUNTIME);

  /** The labels in which a program outside Kubernetes has the name of its workload. */
  private static final List<String> NAME_LABELS =
      List.of("job", "service", "service_name", "application", "app");

  private static final List<String> HEAPS =
      List.of("jvm_memory_max_bytes", "jvm_memory_bytes_max", "jvm_memory_limit_bytes");

  private static final String OF_THE_HEAP = "area=~\"heap|\",jvm_memory_type=~\"heap|\"";

  private static final List<String> PLAIN_RUNTIMES =
      List.of(
          "go_info",
          "python_info",
          "gunicorn_workers",
          "uwsgi_workers",
          "puma_max_threads",
          "ruby_rss",
          "phpfpm_up");

  private static final List<String> NODE =
      List.of(
          "nodejs_version_info",
          "nodejs_eventloop_utilization",
          "nodejs_eventloop_utilization_ratio");

  /** Returns the queries by the names of their measures. */
  public Map<String, String> named() {
    Map<Measure, String> queries = new EnumMap<>(Measure.class);
    queries.put(Measure.REPLICAS, by("count", ofEachReplica(series.usage(use -> use))));
    queries.put(
        Measure.CORES, hourly("avg", by("sum", ofEachReplica(series.meanUse(RATE_SECONDS)))));
    queries.put(Measure.PEAK_CORES, hourly("max", by("max", series.usage(this::warmUse))));
    queries.put(Measure.PEAK_BYTES, by("max", series.memory(ContainerQueries::highest)));
    queries.put(
        Measure.STARTS,
        by(
            "count",
            series.usage(use -> "%1$s unless %1$s offset %2$ds".formatted(use, HOUR_SECONDS))));
    queries.put(
        Measure.HEAP_BYTES,
        by(
            "max",
            "sum without (id,pool,jvm_memory_pool_name) (%s > 0)"
                .formatted(exported(HEAPS, OF_THE_HEAP))));
    queries.put(Measure.EVENT_LOOP, by("count", exported(NODE, "")));
    if (workload.isOfKubernetes()) {
      queries.putAll(ofPods());
    } else {
      queries.put(Measure.CPU_REQUEST, ofRunning(series.requests().orElse(series.limits())));
      queries.put(Measure.CPU_LIMIT, ofRunning(series.limits()));
      queries.put(Measure.MEMORY_LIMIT, ofRunning(series.memoryLimits()));
      queries.put(Measure.PLAIN_RUNTIME, by("count", exported(PLAIN_RUNTIMES, "")));
      queries.putAll(isOfNomad() ? ofNomad() : ofSwarm());
    }
    if (isJob()) {
      queries.replaceAll(
          (measure, query) -> MOMENTARY.contains(measure) ? hourly("max", query) : query);
      queries.put(Measure.PEAK_CORES, bursts());
      queries.put(Measure.REPLICAS, meanRuns());
    }
    Map<String, String> named = new LinkedHashMap<>();
    queries.forEach((measure, query) -> named.put(measure.name(), query));
    return named;
  }

  private boolean isJob() {
    return workload.kind() == Workload.Kind.JOB;
  }

  private boolean isOfNomad() {
    return workload.orchestrator() == Orchestrator.NOMAD;
  }

  /** cAdvisor's series outlast a container by minutes, so only a new sample counts. */
  private String meanRuns() {
    String runs = ofEachReplica(series.usage("count_over_time(%s[60s])"::formatted));
    return "sum_over_time(%s[%ds:60s]) / 60".formatted(by("count", runs), HOUR_SECONDS);
  }

  private Map<Measure, String> ofPods() {
    String kills =
        ofContainers("status_last_terminated_reason", "reason=\"OOMKilled\"")
            + " or "
            + ofContainers("status_terminated_reason", "reason=\"OOMKilled\"");
    return Map.of(
        Measure.CPU_REQUEST, amount("requests", "cpu"),
        Measure.CPU_LIMIT, amount("limits", "cpu"),
        Measure.MEMORY_REQUEST, amount("requests", "memory"),
        Measure.MEMORY_LIMIT, amount("limits", "memory"),
        Measure.INIT,
            by("count", ofTheState("kube_pod_init_container_resource_requests", "resource!=\"\"")),
        Measure.KILLED,
            by("max", hourly("max", by("max", kills)) + " > 0 or " + killsOfCadvisor()));
  }

  private String amount(String kind, String resource) {
    return ofRunning(
        ofContainers("resource_" + kind, "resource=" + PromQl.quoted(resource)) + " > 0");
  }

  /** A sidecar may be an init container. */
  private String ofContainers(String metric, String condition) {
    return Stream.of("kube_pod_container_", "kube_pod_init_container_")
        .map(prefix -> ofTheState(prefix + metric, condition))
        .collect(Collectors.joining(" or ", "(", ")"));
  }

  /** Selects series of kube-state-metrics, also where a scrape has renamed their labels. */
  private String ofTheState(String metric, String condition) {
    String pods = new PodNames(workload.resource(), workload.name()).regex(PromQl::literal);
    String renamed =
        "%s{%s,exported_namespace=%s,exported_pod=~%s}"
            .formatted(metric, condition, PromQl.quoted(workload.namespace()), PromQl.quoted(pods));
    return "(%s or %s)"
        .formatted(
            series.select(metric, condition + ",exported_pod=\"\"", UnaryOperator.identity()),
            PromQl.renamedBack(PromQl.renamedBack(renamed, "pod"), "container"));
  }

  private Map<Measure, String> ofNomad() {
    return Map.of(
        Measure.MEMORY_REQUEST, ofRunning(series.select(MetricNames.ALLOCS_MEMORY_ALLOCATED)),
        Measure.BURST_CORES, bursts(),
        Measure.KILLED,
            by(
                "max",
                series.select("nomad_client_allocs_oom_killed", "", ContainerQueries::highest)));
  }

  /**
   * No rate shows what a container has used before its first sample, so that counts as one step.
   */
  private String bursts() {
    if (isOfNomad()) {
      return by("max", series.usage(ticks -> highest(ticks) + " / 1000"));
    }
    String bursts =
        series.usage(use ->
            "(%1$s unless %1$s offset %3$ds) / %3$d or irate(%1$s[%2$ds])"
                .formatted(use, RATE_SECONDS, BURST_SECONDS));
    return "max_over_time(%s[%ds:%ds])".formatted(by("max", bursts), HOUR_SECONDS, BURST_SECONDS);
  }

  private Map<Measure, String> ofSwarm() {
    return Map.of(
        Measure.MEMORY_REQUEST, ofRunning(series.memoryLimits()),
        Measure.BURST_CORES, bursts(),
        Measure.KILLED, by("max", killsOfCadvisor()));
  }

  private String killsOfCadvisor() {
    return series.select("container_oom_events_total", "", ContainerQueries::highest);
  }

  /** Each start of a container has new series. */
  private String warmUse(String use) {
    return "%s and %s offset %ds"
        .formatted(series.meanOf(use, RATE_SECONDS), use, 2 * RATE_SECONDS);
  }

  /** Selects the series that the program exports. */
  private String exported(List<String> metrics, String condition) {
    // A stack puts its own name before that of a service.
    String names =
        Stream.of(workload.name(), workload.name().replaceFirst("^[^_]*_", ""))
            .distinct()
            .map(PromQl::literal)
            .collect(Collectors.joining("|"));
    List<String> labels = workload.isOfKubernetes() ? List.of() : NAME_LABELS;
    return metrics.stream()
        .flatMap(metric ->
            Stream.concat(
                Stream.of(series.select(metric, condition, UnaryOperator.identity())),
                labels.stream()
                    .map(label ->
                        "%s{%s=~%s,%s}".formatted(metric, label, PromQl.quoted(names), condition))))
        .collect(Collectors.joining(" or ", "(", ")"));
  }

  /** An evicted pod keeps the series of its size, but has no use. */
  private String ofRunning(String size) {
    return "quantile by (%s) (0.5, %s and %s)"
        .formatted(
            series.containerLabel(), ofEachReplica(size), ofEachReplica(series.usage(use -> use)));
  }

  /** Copies of an exporter count once. */
  private String ofEachReplica(String values) {
    return "max by (%s,%s) (%s)".formatted(series.replicaLabel(), series.containerLabel(), values);
  }

  private String by(String aggregation, String values) {
    return "%s by (%s) (%s)".formatted(aggregation, series.containerLabel(), values);
  }

  private static String highest(String gauge) {
    return "max_over_time(%s[%ds])".formatted(gauge, HOUR_SECONDS);
  }

  private static String hourly(String aggregation, String query) {
    return "%s_over_time(%s[%ds:%ds])".formatted(aggregation, query, HOUR_SECONDS, RATE_SECONDS);
  }

  /** Reads the answers, and returns the containers that still run. */
  public List<Container> containers(PrometheusAnswer answer, TimeGrid hours) {
    Map<String, Map<Measure, double[]>> found = new TreeMap<>();
    for (Measure measure : Measure.values()) {
      // Nomad's series are read in GHz.
      double unit = isOfNomad() && OF_CPU.contains(measure) ? 1000.0 / Containers.MHZ_PER_CORE : 1;
      for (SampleSeries one : answer.series(measure.name())) {
        found
            .computeIfAbsent(one.label(series.containerLabel()), _ -> new EnumMap<>(Measure.class))
            .merge(
                measure,
                Arrays.stream(isJob() ? betweenRuns(measure, one.onto(hours)) : one.onto(hours))
                    .map(value -> unit * value)
                    .toArray(),
                ContainerQueries::higher);
      }
    }
    List<Container> all =
        found.entrySet().stream()
            .map(each -> new Container(each.getKey(), each.getValue()))
            .toList();
    List<Container> running = all.stream().filter(this::runs).toList();
    Set<Measure> adopted = running.size() == 1 ? OF_THE_PROGRAM : OF_THE_LARGEST;
    running.stream()
        .max(Comparator.comparingDouble(each -> each.known(Measure.PEAK_BYTES).max().orElse(0)))
        .ifPresent(largest -> all.forEach(other -> adopt(largest, other, adopted)));
    return running;
  }

  /** The request of an init container does not add to those of the containers after it. */
  private boolean runs(Container container) {
    return isJob()
        ? container.now(Measure.PEAK_CORES) >= 0 && !(container.highest(Measure.INIT) > 0)
        : container.now(Measure.REPLICAS) > 0;
  }

  private static double[] betweenRuns(Measure measure, double[] values) {
    double[] filled = values.clone();
    int lastRun = -HOURS_BETWEEN_RUNS;
    for (int hour = 0; hour < values.length; hour++) {
      if (!Double.isNaN(values[hour])) {
        lastRun = hour;
      } else if (measure == Measure.REPLICAS) {
        filled[hour] = 0;
      } else if (hour - lastRun < HOURS_BETWEEN_RUNS) {
        filled[hour] = values[lastRun];
      }
    }
    return filled;
  }

  private static void adopt(Container largest, Container other, Set<Measure> measures) {
    Map.copyOf(other.hours()).entrySet().stream()
        .filter(each -> measures.contains(each.getKey()))
        .forEach(each ->
            largest.hours().merge(each.getKey(), each.getValue(), ContainerQueries::higher));
  }

  private static double[] higher(double[] one, double[] other) {
    return SampleSeries.merged(one, other, Math::max);
  }
}
