package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The queries of loads that are CPU, and the reading of their answers. Each replica counts once,
 * also if it is scraped twice.
 */
record CpuQueries(CpuSeries series, CounterRates rates) implements LoadQueries {

  private static final String USE = "cpu use";
  private static final String WARM = "cpu warm";
  private static final String MEASURED = "cpu measured";
  private static final String READY = "cpu ready";
  private static final String REQUEST = "cpu request";
  private static final String LIMIT = "cpu limit";
  private static final String MEMORY = "cpu memory";
  private static final String MEMORY_LIMIT = "cpu memory limit";
  private static final String RESTARTS = "cpu restarts";

  /** A replica is warm from this age on, if it has also been ready for a third of that time. */
  private static final int WARM_SECONDS = 180;

  /** cAdvisor takes a sample every 10 to 20 s, so no shorter interval is assumed. */
  private static final int SAMPLE_SECONDS = 30;

  @Override
  public Optional<Members> members() {
    return series.members();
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

  @Override
  public Map<Series.Metric, String> window(int span) {
    return Map.of(REQUESTS, requestRate(span));
  }

  /** Returns the query of the time between two samples, in steps that its jitter does not cross. */
  Optional<String> scrapeInterval() {
    return series
        .sampleSeconds()
        .map(
            seconds ->
                "round(%1$s, %2$d) > %2$d or 0 * %1$s + %3$d"
                    .formatted(
                        grouping().aggregate("avg", seconds),
                        SAMPLE_SECONDS,
                        rates.spans().configuredSeconds()));
  }

  /** Returns the queries of each point of a window, by their names. */
  Map<String, String> points() {
    RateSpans spans = rates.spans();
    int range = 5 * Math.max(SAMPLE_SECONDS, spans.scrapeSeconds()) / 2;
    String use = series.newestUse(spans, range);
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(USE, grouping().sum(ofEachContainer(use)));
    queries.put(WARM, warm(use, spans.seconds()));
    queries.put(MEASURED, grouping().aggregate("count", ofEachReplica(use)));
    series
        .readiness("%s == 1"::formatted)
        .ifPresent(
            ready -> queries.put(READY, grouping().aggregate("count", ofEachReplica(ready))));
    series.requests().ifPresent(cores -> queries.put(REQUEST, byContainer("min", cores)));
    queries.put(LIMIT, byContainer("min", series.limits()));
    queries.put(MEMORY, byContainer("avg", series.memory()));
    queries.put(MEMORY_LIMIT, byContainer("min", series.memoryLimits()));
    queries.put(RESTARTS, grouping().aggregate("count", series.restarted(range)));
    return queries;
  }

  /** Returns the queries of the means of long steps. */
  Map<String, String> means(int span) {
    String samples = series.usage(each -> "count_over_time(%s[%ds])".formatted(each, span));
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(USE, requestRate(span));
    queries.put(WARM, warm(series.meanUse(span), span));
    queries.put(MEASURED, meanCount(samples, samples));
    series
        .readiness(each -> "sum_over_time(%s[%ds])".formatted(each, span))
        .ifPresent(
            ready ->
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

  /** The counter of a container that has ended may be exported for minutes, and rests. */
  private String warm(String use, int span) {
    String replica = " on (%s,%s) ".formatted(NomadSeries.NAMESPACE, series.replicaLabel());
    return byContainer(
        "avg",
        use
            + " > 0 and"
            + replica
            + series.usage(each -> "%s offset %ds".formatted(each, WARM_SECONDS + span))
            + series
                .readiness(each -> "%s offset %ds == 0".formatted(each, WARM_SECONDS / 3 + span))
                .map(starting -> " unless" + replica + starting)
                .orElse(""));
  }

  private String ofEachContainer(String values) {
    return by("max", List.of(series.replicaLabel(), series.containerLabel()), values);
  }

  private String ofEachReplica(String values) {
    return by("max", List.of(series.replicaLabel()), values);
  }

  private String byContainer(String operator, String values) {
    return by(operator, List.of(series.containerLabel()), values);
  }

  private String by(String operator, List<String> labels, String values) {
    return "%s %s (%s)".formatted(operator, grouping().by(labels), values);
  }

  /** Reads the answer to {@link #points}. The load is the sum of all replicas. */
  ScrapedLoad window(PrometheusAnswer answer, TimeGrid grid) {
    Map<String, double[]> warm = containers(answer, WARM, grid);
    Map<String, double[]> limits = containers(answer, LIMIT, grid);
    Map<String, double[]> requests = containers(answer, REQUEST, grid);
    double[] use = SampleSeries.sum(answer.series(USE), grid);
    Map<Series, double[]> columns = new EnumMap<>(Series.class);
    columns.put(Series.REQUEST_RATE, use);
    columns.put(Series.MEASURED_REPLICAS, SampleSeries.sum(answer.series(MEASURED), grid));
    columns.put(Series.READY_REPLICAS, SampleSeries.sum(answer.series(READY), grid));
    columns.put(Series.WARM_CPU, column(grid, i -> sum(warm, known(warm, i), i)));
    // An init container that has ended has a size, and no use.
    columns.put(
        Series.CPU_REQUEST,
        column(
            grid,
            i ->
                sum(
                    requests,
                    known(requests, i)
                        .filter(
                            name ->
                                valueOf(warm, name, i) >= 0 || known(warm, i).findAny().isEmpty()),
                    i)));
    columns.put(Series.CPU_LIMIT, column(grid, i -> sum(limits, known(warm, i), i)));
    columns.put(Series.LIMIT_SHARE, fullest(warm, limits, grid));
    columns.put(
        Series.MEMORY_SHARE,
        fullest(containers(answer, MEMORY, grid), containers(answer, MEMORY_LIMIT, grid), grid));
    columns.put(Series.RESTARTS, SampleSeries.sum(answer.series(RESTARTS), grid));
    return new ScrapedLoad(
        new MetricsWindow(grid, columns, answer.quality()),
        Arrays.stream(use).mapToInt(cores -> Double.isNaN(cores) ? 0 : 1).toArray());
  }

  /** Returns the highest share of its limit that a container uses. */
  private static double[] fullest(
      Map<String, double[]> use, Map<String, double[]> limits, TimeGrid grid) {
    return column(
        grid,
        i ->
            known(use, i)
                .mapToDouble(name -> valueOf(use, name, i) / valueOf(limits, name, i))
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN));
  }

  /** Reads the answer to {@link #means}. */
  MetricsWindow history(PrometheusAnswer answer, TimeGrid grid) {
    answer.requireWhole();
    return new MetricsWindow(
        grid,
        Map.of(
            Series.REQUEST_RATE,
            load(answer, grid),
            Series.READY_REPLICAS,
            replicas(answer, grid)));
  }

  /** Reads its load. Each serving replica counts as a warm one at most. */
  double[] load(PrometheusAnswer answer, TimeGrid grid) {
    Map<String, double[]> warm = containers(answer, WARM, grid);
    double[] use = SampleSeries.sum(answer.series(USE), grid);
    double[] replicas = replicas(answer, grid);
    return column(
        grid,
        i -> {
          double ofWarm = replicas[i] * sum(warm, known(warm, i), i);
          return ofWarm < use[i] ? ofWarm : use[i];
        });
  }

  private static double[] replicas(PrometheusAnswer answer, TimeGrid grid) {
    double[] ready = SampleSeries.sum(answer.series(READY), grid);
    double[] measured = SampleSeries.sum(answer.series(MEASURED), grid);
    return column(grid, i -> ready[i] > 0 ? ready[i] : measured[i]);
  }

  private Map<String, double[]> containers(PrometheusAnswer answer, String query, TimeGrid grid) {
    Map<String, double[]> found = new HashMap<>();
    answer
        .series(query)
        .forEach(one -> found.put(one.label(series.containerLabel()), one.onto(grid)));
    return found;
  }

  private static Stream<String> known(Map<String, double[]> containers, int point) {
    return containers.keySet().stream().filter(name -> valueOf(containers, name, point) >= 0);
  }

  /** Returns {@code NaN} without a container, and if one has no value. */
  private static double sum(Map<String, double[]> containers, Stream<String> names, int point) {
    return names
        .mapToDouble(name -> valueOf(containers, name, point))
        .reduce(Double::sum)
        .orElse(Double.NaN);
  }

  private static double valueOf(Map<String, double[]> containers, String name, int point) {
    double[] values = containers.get(name);
    return values == null ? Double.NaN : values[point];
  }

  private static double[] column(TimeGrid grid, IntToDoubleFunction value) {
    return IntStream.range(0, grid.length()).mapToDouble(value).toArray();
  }
}
