package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.replicas.Replica;
import io.productify.optimizer.load.replicas.ReplicaSeries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The queries for the series of each replica, and the reading of their answers. The store joins and
 * adds nothing, at which it is slow.
 */
public record ReplicaQueries(CpuSeries series, RateSpans spans) {

  private static final String USE = "replica use";
  private static final String READY = "replica ready";
  private static final String DELETED = "replica deleted";
  private static final String RESTARTS = "replica restarts";
  private static final String REQUEST = "replica request";
  private static final String LIMIT = "replica limit";
  private static final String MEMORY = "replica memory";
  private static final String MEMORY_LIMIT = "replica memory limit";

  /** The pods of a StatefulSet have the same names in each cluster. */
  private static final String CLUSTER = "cluster";

  /** The labels in which the replicas of one caller differ. */
  private static final Pattern OF_A_REPLICA =
      Pattern.compile(
          "pod|id|uid|name|image|instance|host|task|alloc_.*|container.*|node.*|.*kubernetes_io_.*");

  /**
   * Returns the queries of each point of a window. The largest comes last, so that it passes only
   * one join.
   */
  public Map<String, String> points() {
    int range = 5 * Math.max(CpuQueries.SAMPLE_SECONDS, spans.scrapeSeconds()) / 2;
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(RESTARTS, series.restarted(range));
    series.deleted().ifPresent(query -> queries.put(DELETED, query));
    series.readiness(UnaryOperator.identity()).ifPresent(query -> queries.put(READY, query));
    queries.put(USE, series.newestUse(spans, range));
    return queries;
  }

  /** Returns the queries of the sizes and the memory, for one moment. */
  public Map<String, String> sizes() {
    Map<String, String> queries = new LinkedHashMap<>();
    series.requests().ifPresent(query -> queries.put(REQUEST, query));
    queries.put(LIMIT, series.limits());
    queries.put(MEMORY_LIMIT, series.memoryLimits());
    queries.put(MEMORY, series.memory());
    String by =
        series.grouping().by(List.of(series.replicaLabel(), series.containerLabel(), CLUSTER));
    queries.replaceAll((name, query) -> "max %s (%s)".formatted(by, query));
    return queries;
  }

  /** Reads the answer to {@link #sizes()}, by replica and container. */
  public Map<String, Map<String, Replica.Size>> sizesOf(PrometheusAnswer answer) {
    Map<String, Map<String, Replica.Size>> sizes = new HashMap<>();
    byReplica(answer)
        .forEach((name, own) ->
            sizes.put(name, new HashMap<>(byContainer(own, all -> size(answer.with(all))))));
    if (series.isOfNomad()) {
      dropExceededLimits(sizes.values());
    }
    return sizes;
  }

  /**
   * Nomad has no series for {@code memory_max = -1}, so the reserved memory looks like the limit. A
   * task that exceeds it in one replica has no limit in any.
   */
  private static void dropExceededLimits(Collection<Map<String, Replica.Size>> replicas) {
    Set<String> unlimited =
        replicas.stream()
            .flatMap(tasks -> tasks.entrySet().stream())
            .filter(task -> task.getValue().memoryShare() > 1)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    for (Map<String, Replica.Size> tasks : replicas) {
      tasks.replaceAll((task, size) ->
          unlimited.contains(task)
              ? new Replica.Size(size.request(), size.limit(), Double.NaN)
              : size);
    }
  }

  private static Replica.Size size(PrometheusAnswer container) {
    return new Replica.Size(
        container.value(REQUEST),
        container.value(LIMIT),
        container.value(MEMORY) / container.value(MEMORY_LIMIT));
  }

  /** Reads the answer to {@link #points}. */
  public List<ReplicaSeries> replicasOf(
      PrometheusAnswer answer, TimeGrid grid, Map<String, Map<String, Replica.Size>> sizes) {
    List<ReplicaSeries> replicas = new ArrayList<>();
    byReplica(answer)
        .forEach((name, all) -> {
          PrometheusAnswer own = answer.with(all);
          replicas.add(
              new ReplicaSeries(
                  name,
                  sharedLabels(all),
                  own.series(USE).stream()
                      .map(one ->
                          new ReplicaSeries.Run(container(one), one.label("id"), one.onto(grid)))
                      .toList(),
                  highest(own.series(READY), grid),
                  highest(own.series(DELETED), grid),
                  byContainer(own.series(RESTARTS), copies -> highest(copies, grid)),
                  sizes.getOrDefault(name, Map.of())));
        });
    return replicas;
  }

  private <V> Map<String, V> byContainer(
      List<SampleSeries> all, Function<List<SampleSeries>, V> value) {
    return Map.copyOf(
        all.stream()
            .collect(
                Collectors.groupingBy(
                    this::container, Collectors.collectingAndThen(Collectors.toList(), value))));
  }

  private String container(SampleSeries one) {
    return one.label(series.containerLabel());
  }

  /**
   * One exporter may lack the label of the cluster, so that counts only for a name that several
   * have.
   */
  private Map<String, List<SampleSeries>> byReplica(PrometheusAnswer answer) {
    Map<String, List<SampleSeries>> replicas = new TreeMap<>();
    answer.series().stream()
        .filter(one -> !one.label(series.replicaLabel()).isEmpty())
        .collect(Collectors.groupingBy(one -> one.label(series.replicaLabel())))
        .forEach((name, all) -> {
          boolean several =
              all.stream()
                      .map(one -> one.label(CLUSTER))
                      .filter(cluster -> !cluster.isEmpty())
                      .distinct()
                      .count()
                  > 1;
          replicas.putAll(
              several
                  ? all.stream()
                      .collect(Collectors.groupingBy(one -> name + " " + one.label(CLUSTER)))
                  : Map.of(name, all));
        });
    return replicas;
  }

  private static Map<String, String> sharedLabels(List<SampleSeries> all) {
    Map<String, String> shared = new HashMap<>(all.get(0).labels());
    all.forEach(one -> shared.entrySet().retainAll(one.labels().entrySet()));
    shared
        .keySet()
        .removeIf(label -> label.equals(PromQl.SERIES) || OF_A_REPLICA.matcher(label).matches());
    return shared;
  }

  private static double[] highest(List<SampleSeries> copies, TimeGrid grid) {
    return SampleSeries.merged(
        copies.stream().map(one -> one.onto(grid)).toList(), Math::max, grid);
  }
}
