package io.productify.optimizer.adapters.prometheus.samples;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Increase;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.queries.EndingQueries;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.OfferedLoad;
import io.productify.optimizer.adapters.prometheus.queries.OutcomeQueries;
import io.productify.optimizer.adapters.prometheus.queries.PoolQueries;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.adapters.prometheus.queries.SourceSeries;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answers the queries of one application's window and outcomes from the samples of its counters, as
 * Prometheus would. The store evaluates the matchers of a user; only statuses are told apart here.
 *
 * @param answers by the selectors of {@link SampleQueries#ranges}
 * @param closedRanges whether a range of the store includes its start
 */
public record SampledLoad(
    SampleQueries queries, Map<Selector, PrometheusAnswer> answers, boolean closedRanges) {

  /**
   * The answer to some named queries, which the store then needs not evaluate.
   *
   * @param names also of those without a result
   */
  public record Derived(Set<String> names, PrometheusAnswer answer) {}

  /** All that a batch takes from the samples, which are too large to keep until it has ended. */
  public record Answers(Derived window, Map<Outcomes.Query, Derived> outcomes) {}

  /** A function of a series at an epoch second. */
  private interface AtPoint extends ToDoubleBiFunction<SampleSeries, Long> {}

  Answers derive(TimeGrid grid, List<Outcomes.Query> spans) {
    Map<Outcomes.Query, Derived> outcomes = new HashMap<>();
    for (Outcomes.Query span : spans) {
      outcomes(new OutcomeQueries(queries.load(), span, 0, 0), grid)
          .ifPresent(derived -> outcomes.put(span, derived));
    }
    return new Answers(window(grid), outcomes);
  }

  /** Returns what {@code WindowReader.queries} asks of the counters. */
  private Derived window(TimeGrid grid) {
    SourceSeries series = queries.series();
    SeriesSettings names = queries.load().settings();
    int span = spans().seconds();
    List<SampleSeries> ofLoad = ofLoad(queries.requests());
    Map<String, double[]> columns = new LinkedHashMap<>();
    columns.put(names.nameOf(LoadQueries.REQUESTS), sum(ofLoad, rate(span), grid));
    columns.put(ScrapedLoad.CEILING, sum(ofLoad, this::lastRate, grid));
    columns.put(ScrapedLoad.REPORTERS, reporters(grid));
    columns.put(
        OfferedLoad.WITHOUT_WORK, sum(withoutWork(queries.requests()), this::lastRate, grid));
    series
        .histogram()
        .ifPresent(time -> columns.putAll(responseTimes(time.unitsPerSecond(), grid)));
    double[] times = IntStream.range(0, grid.length()).mapToDouble(grid::epochSecondAt).toArray();
    return derived(
        Set.copyOf(columns.keySet()),
        columns.entrySet().stream()
            .filter(column -> Arrays.stream(column.getValue()).anyMatch(Double::isFinite))
            .map(column ->
                new SampleSeries(Map.of(), times, column.getValue()).answering(column.getKey())));
  }

  private Map<String, double[]> responseTimes(int unitsPerSecond, TimeGrid grid) {
    SeriesSettings names = queries.load().settings();
    Selector seconds = queries.histogram("_sum").orElseThrow();
    Selector count = queries.histogram("_count").orElseThrow();
    AtPoint rate = rate(spans().seconds());
    AtPoint lasting = rate(spans().memorySeconds());
    Collection<double[]> busy =
        ofTargets(ofLoad(seconds), rate(PoolQueries.imbalanceSeconds(spans())), grid);
    double[] spent = sum(ofLoad(seconds), rate, grid);
    double[] idle = sum(withoutWork(seconds), lasting, grid);
    double[] idleCount = sum(withoutWork(count), lasting, grid);
    Arrays.setAll(spent, i -> spent[i] / unitsPerSecond);
    Arrays.setAll(idle, i -> idle[i] / idleCount[i] / unitsPerSecond);
    double[] imbalance = SampleSeries.merged(busy, Math::max, grid);
    Arrays.setAll(imbalance, i -> imbalance[i] / mean(busy, i));
    return Map.of(
        names.nameOf(LoadQueries.RESPONSE_SECONDS),
        spent,
        names.nameOf(LoadQueries.RESPONSES),
        sum(ofLoad(count), rate, grid),
        OfferedLoad.THEIR_SECONDS,
        idle,
        PoolQueries.IMBALANCE,
        imbalance);
  }

  /** Follows {@link CounterRates#last}. */
  private double lastRate(SampleSeries one, long at) {
    double last = range(one, at, spans().memorySeconds()).irate();
    double mean = spans().hasSpareScrape() ? range(one, at, spans().seconds()).rate() : Double.NaN;
    return isUnsteady(one, at) ? Double.NaN : mean > last ? mean : last;
  }

  private boolean isUnsteady(SampleSeries one, long at) {
    return range(one, at, spans().memorySeconds()).resets() > 0
        || range(one, at, spans().jumpingSeconds()).resets() > CounterRates.RESETS_OF_RESTARTS;
  }

  /** Follows {@link CounterRates#reporters}, for the first of the counters that shows any. */
  private double[] reporters(TimeGrid grid) {
    AtPoint reports =
        (one, at) ->
            isUnsteady(one, at)
                ? 0
                : range(one, at, spans().memorySeconds()).size() > 1 ? 1 : Double.NaN;
    List<double[]> counts = new ArrayList<>();
    for (List<Selector> counters : queries.ofReporters()) {
      Map<List<String>, double[]> each =
          by(PromQl.REPORTER_LABELS, columns(samples(counters), reports, grid), Math::min);
      counts.add(SampleSeries.merged(each.values(), Double::sum, grid));
    }
    return SampleSeries.merged(counts, (first, later) -> first, grid);
  }

  /**
   * Returns the requests of the newest span by their status. It is empty if a counter is new, late,
   * reset or has ended: samples do not show whether a series was marked as stale.
   */
  private Optional<Derived> outcomes(OutcomeQueries outcomes, TimeGrid grid) {
    long end = grid.endEpochSecond();
    int seconds = outcomes.countedSeconds();
    int counting = Math.max(seconds, (Increase.MAX_LATE_SCRAPES + 1) * spans().scrapeSeconds());
    List<SampleSeries> counters =
        samples(List.of(queries.requests())).stream()
            .filter(one -> range(one, end, counting).size() > 0)
            .toList();
    AtPoint increase =
        (one, at) ->
            Counter.within(one, at, spans().scrapeSeconds(), false).last()
                - range(one, at - seconds, spans().memorySeconds()).last();
    if (seconds + spans().memorySeconds() > queries.seconds(grid)
        || !counters.stream().allMatch(one -> increase.applyAsDouble(one, end) >= 0)) {
      return Optional.empty();
    }
    List<String> statuses = EndingQueries.statusLabels(queries.series());
    TimeGrid now = grid.part(grid.length() - 1, grid.length());
    Map<Map<String, String>, List<SampleSeries>> byStatus = new LinkedHashMap<>();
    for (SampleSeries one : counters) {
      Map<String, String> status = new HashMap<>(one.labels());
      status.keySet().retainAll(statuses);
      status.put(EndingQueries.CANDIDATE, "0");
      byStatus.computeIfAbsent(status, any -> new ArrayList<>()).add(one);
    }
    Function<List<SampleSeries>, double[]> total =
        some ->
            new double[] {
              copies(some, increase, now).stream().mapToDouble(copies -> mean(copies, 0)).sum()
            };
    return Optional.of(
        derived(
            Set.of(OutcomeQueries.NEWEST_REQUESTS),
            byStatus.entrySet().stream()
                .map(status ->
                    new SampleSeries(
                            status.getKey(),
                            new double[] {(double) end},
                            total.apply(status.getValue()))
                        .answering(OutcomeQueries.NEWEST_REQUESTS))));
  }

  /** Tells whether the counters are still scraped in the known interval, and do not rest. */
  boolean keepsItsRhythm(TimeGrid grid) {
    List<Counter> rising =
        samples(queries.ofReporters().get(0)).stream()
            .map(one -> range(one, grid.endEpochSecond(), queries.seconds(grid)))
            .filter(counter -> counter.irate() > 0)
            .toList();
    return isWhole()
        && rising.stream().anyMatch(Counter::keepsRising)
        && Math.round(rising.stream().mapToDouble(Counter::lastInterval).max().orElseThrow())
            == spans().scrapeSeconds();
  }

  /** Tells whether it is sure that no counter of requests went back within its samples. */
  boolean neverWentBack() {
    return isWhole()
        && samples(queries.ofReporters().stream().flatMap(List::stream).distinct().toList())
            .stream()
            .allMatch(one -> Counter.ofAll(one).resets() == 0);
  }

  private boolean isWhole() {
    return answers.values().stream().allMatch(PrometheusAnswer::whole);
  }

  private Derived derived(Set<String> names, Stream<SampleSeries> series) {
    return new Derived(
        names,
        new PrometheusAnswer(
            queries.load().counterNames(),
            series.toList(),
            answers.values().stream().flatMap(one -> one.warnings().stream()).toList()));
  }

  private RateSpans spans() {
    return queries.load().rates().spans();
  }

  private Counter range(SampleSeries one, long end, int seconds) {
    return Counter.within(one, end, seconds, closedRanges);
  }

  private AtPoint rate(int seconds) {
    return (one, at) -> range(one, at, seconds).rate();
  }

  private List<SampleSeries> samples(List<Selector> selectors) {
    return selectors.stream()
        .flatMap(each -> answers.getOrDefault(each, PrometheusAnswer.NONE).series().stream())
        .toList();
  }

  private List<SampleSeries> ofLoad(Selector metric) {
    return samples(List.of(metric)).stream()
        .filter(SampleSeries.meeting(queries.series().statusesOfLoad()))
        .toList();
  }

  private List<SampleSeries> withoutWork(Selector metric) {
    Predicate<SampleSeries> working =
        SampleSeries.meeting(
            queries.series().withoutWork().stream().map(LabelMatcher::negated).toList());
    return samples(List.of(metric)).stream().filter(working.negate()).toList();
  }

  private double[] sum(List<SampleSeries> series, AtPoint rate, TimeGrid grid) {
    return SampleSeries.merged(ofTargets(series, rate, grid), Double::sum, grid);
  }

  /** Follows {@link ScrapeTargets#ratesBy}. */
  private List<double[]> ofTargets(List<SampleSeries> series, AtPoint rate, TimeGrid grid) {
    return copies(series, rate, grid).stream()
        .map(copies -> SampleSeries.merged(copies, Math::max, grid))
        .toList();
  }

  /** Returns for each target the sums of each of its scrapes. */
  private List<Collection<double[]>> copies(
      List<SampleSeries> series, AtPoint function, TimeGrid grid) {
    Map<List<String>, List<SampleSeries>> targets = new LinkedHashMap<>();
    for (SampleSeries one : columns(series, function, grid)) {
      targets
          .computeIfAbsent(one.labels(ScrapeTargets.TARGET_LABELS), any -> new ArrayList<>())
          .add(one);
    }
    return targets.values().stream()
        .map(target -> by(queries.series().targets().copyLabels(), target, Double::sum).values())
        .toList();
  }

  /** Returns each series with the function's value at each point, and without times. */
  private static List<SampleSeries> columns(
      List<SampleSeries> series, AtPoint function, TimeGrid grid) {
    return series.stream()
        .map(one -> {
          double[] column = new double[grid.length()];
          Arrays.setAll(column, i -> function.applyAsDouble(one, grid.epochSecondAt(i)));
          return new SampleSeries(one.labels(), new double[0], column);
        })
        .toList();
  }

  private static Map<List<String>, double[]> by(
      List<String> labels, List<SampleSeries> columns, DoubleBinaryOperator merge) {
    Map<List<String>, double[]> groups = new LinkedHashMap<>();
    columns.forEach(one ->
        groups.merge(one.labels(labels), one.values(), (a, b) -> SampleSeries.merged(a, b, merge)));
    return groups;
  }

  private static double mean(Collection<double[]> columns, int point) {
    return columns.stream()
        .mapToDouble(column -> column[point])
        .filter(value -> !Double.isNaN(value))
        .average()
        .orElse(Double.NaN);
  }
}
