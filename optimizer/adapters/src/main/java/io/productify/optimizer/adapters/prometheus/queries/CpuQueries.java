package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.replicas.ReplicaSeries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The queries of loads that are CPU, and the reading of their answers. Each replica counts once,
 * also if it is scraped twice.
 */
public record CpuQueries(CpuSeries series, CounterRates rates) implements LoadQueries {

  private static final String USE = "cpu use";
  private static final String WARM = "cpu warm";
  private static final String MEASURED = "cpu measured";
  private static final String READY = "cpu ready";

  /** cAdvisor takes a sample every 10 to 20 s, so no shorter interval is assumed. */
  public static final int SAMPLE_SECONDS = 30;

  @Override
  public Optional<Members> members() {
    return series.members();
  }

  @Override
  public PrometheusAnswer named(PrometheusAnswer answer) {
    return series.tag(answer);
  }

  @Override
  public boolean isCountedByProxy() {
    return true;
  }

  @Override
  public List<String> blindSpots() {
    return List.of();
  }

  @Override
  public List<String> counterNames() {
    return List.of(series.usageMetric());
  }

  @Override
  public String remedy() {
    return series.remedy();
  }

  @Override
  public String requestRate(int span) {
    return grouping().sum(ofEachContainer(series.meanUse(span)));
  }

  /** It leaves out new replicas, because the CPU of their start would order more of them. */
  @Override
  public String settledRate(int span) {
    return grouping()
        .sum(
            ofEachContainer(
                series.usage(each ->
                    "%s and %s offset %ds"
                        .formatted(series.meanOf(each, span), each, ReplicaSeries.WARM_SECONDS))));
  }

  /** Returns the query of the time between two samples, in steps that its jitter does not cross. */
  Optional<String> scrapeInterval() {
    return series
        .sampleSeconds()
        .map(seconds ->
            "round(%1$s, %2$d) > %2$d or 0 * %1$s + %3$d"
                .formatted(
                    grouping().aggregate("avg", seconds),
                    SAMPLE_SECONDS,
                    rates.spans().configuredSeconds()));
  }

  public ReplicaQueries ofReplicas() {
    return new ReplicaQueries(series.ofEachPod(), rates.spans());
  }

  /**
   * Returns the queries of the means of long steps. The series of each replica would be too many
   * for weeks.
   */
  public Map<String, String> means(int span) {
    String samples = series.usage(each -> "count_over_time(%s[%ds])".formatted(each, span));
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(USE, requestRate(span));
    queries.put(WARM, warm(span));
    queries.put(MEASURED, meanCount(samples, samples));
    series
        .readiness(each -> "sum_over_time(%s[%ds])".formatted(each, span))
        .ifPresent(ready ->
            queries.put(
                READY,
                meanCount(
                    ready,
                    series
                        .readiness(each -> "count_over_time(%s[%ds])".formatted(each, span))
                        .orElseThrow())));
    return queries;
  }

  private String meanCount(String samples, String possible) {
    return "sum(%s) / max(%s)".formatted(ofEachReplica(samples), possible);
  }

  /**
   * Returns the mean use of the replicas whose containers have run, and were ready, before a span.
   */
  private String warm(int span) {
    String old =
        series.usage(each ->
            "%s > 0 and %s offset %ds"
                .formatted(series.meanOf(each, span), each, ReplicaSeries.WARM_SECONDS + span))
            + series
                .readiness(each ->
                    "%s offset %ds == 0".formatted(each, ReplicaSeries.WARM_SECONDS / 3 + span))
                .map(starting -> " unless on (%s) %s".formatted(series.replicaLabel(), starting))
                .orElse("");
    return grouping().sum(by("avg", List.of(series.containerLabel()), old));
  }

  private String ofEachContainer(String values) {
    return by("max", List.of(series.replicaLabel(), series.containerLabel()), values);
  }

  private String ofEachReplica(String values) {
    return by("max", List.of(series.replicaLabel()), values);
  }

  private String by(String operator, List<String> labels, String values) {
    return "%s %s (%s)".formatted(operator, grouping().by(labels), values);
  }

  /** Reads the answer to {@link #means}. */
  public MetricsWindow history(PrometheusAnswer answer, TimeGrid grid) {
    answer.requireWhole();
    return new MetricsWindow(
        grid,
        Map.of(
            Series.REQUEST_RATE,
            load(answer, grid),
            Series.READY_REPLICAS,
            replicas(answer, grid)));
  }

  /** Reads its load, by the rule of a window. */
  public double[] load(PrometheusAnswer answer, TimeGrid grid) {
    double[] warm = answer.sum(WARM, grid);
    double[] use = answer.sum(USE, grid);
    double[] replicas = replicas(answer, grid);
    return CpuWindow.loadBetween(
        column(grid, i -> replicas[i] * warm[i] < use[i] ? replicas[i] * warm[i] : use[i]), use);
  }

  private static double[] replicas(PrometheusAnswer answer, TimeGrid grid) {
    double[] ready = answer.sum(READY, grid);
    double[] measured = answer.sum(MEASURED, grid);
    return column(grid, i -> ready[i] > 0 ? ready[i] : measured[i]);
  }

  private static double[] column(TimeGrid grid, IntToDoubleFunction value) {
    return IntStream.range(0, grid.length()).mapToDouble(value).toArray();
  }
}
