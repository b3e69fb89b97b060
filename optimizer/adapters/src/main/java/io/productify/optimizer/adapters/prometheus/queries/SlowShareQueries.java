package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.SlowShare;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Selector;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The queries for the share of slow answers, and the reading of their answer. Buckets are read for
 * each replica or proxy, because their bounds may differ.
 *
 * @param prefix begins the names of the queries
 */
public record SlowShareQueries(SourceQueries load, String prefix, double latencySeconds) {

  private static final String BUCKETS = "buckets";
  private static final String MEAN = "mean";
  private static final String NATIVE = "slow";
  private static final String BOUND = "le";

  /** The label that tells the units of a bound in a second. */
  private static final String UNITS = "units";

  /**
   * Returns the queries by their names.
   *
   * @param lateSpan the range for series that have too few samples in the first one
   */
  Map<String, String> of(int span, int lateSpan) {
    Function<Selector, String> rate =
        series ->
            "rate(%1$s[%2$ds]) or rate(%1$s[%3$ds])"
                .formatted(PromQl.selector(series), span, lateSpan);
    String grouping =
        load.grouping()
            .by(Stream.concat(Stream.of(BOUND), PromQl.REPORTER_LABELS.stream()).toList());
    Map<String, String> queries = new LinkedHashMap<>();
    load.ofHistogram((series, time) ->
            PromQl.labelled(
                "sum %s (%s)".formatted(grouping, rate.apply(series.part("_bucket"))),
                UNITS,
                Integer.toString(time.unitsPerSecond())))
        .ifPresent(query -> queries.put(prefix + BUCKETS, query));
    load.ofHistogram((series, time) ->
            "%s / %s / %d"
                .formatted(
                    load.grouping().sum(rate.apply(series.part("_sum"))),
                    load.grouping().sum(rate.apply(series.part("_count"))),
                    time.unitsPerSecond()))
        .ifPresent(query -> queries.put(prefix + MEAN, query));
    load.ofHistogram((series, time) ->
            Stream.of(span, lateSpan)
                .map(range ->
                    PromQl.nativeShareAbove(
                        series, latencySeconds * time.unitsPerSecond(), range, load.grouping()))
                .collect(Collectors.joining(" or ")))
        .filter(any -> load.dialect().nativeHistograms())
        .ifPresent(query -> queries.put(prefix + NATIVE, query));
    return queries;
  }

  /** Returns the share of an answer; empty if it has no histogram. */
  Optional<SlowShare> read(PrometheusAnswer answer) {
    Map<List<String>, TreeMap<Double, Double>> histograms = new HashMap<>();
    for (SampleSeries bucket : answer.series(prefix + BUCKETS)) {
      TreeMap<Double, Double> within =
          histograms.computeIfAbsent(
              bucket.labels(PromQl.REPORTER_LABELS), reporter -> new TreeMap<>());
      // Two spellings of a bound, such as 1 and 1.0, are in different series.
      bound(bucket)
          .ifPresent(bound ->
              PrometheusAnswer.finite(List.of(bucket))
                  .forEach(rate -> within.merge(bound, rate, Double::sum)));
    }
    histograms.values().removeIf(within -> !within.containsKey(Double.POSITIVE_INFINITY));
    for (TreeMap<Double, Double> within : histograms.values()) {
      double all = within.lastEntry().getValue();
      within.replaceAll((bound, rate) -> Math.min(all, rate));
    }
    return histograms.isEmpty()
        ? Optional.of(answer.value(prefix + NATIVE))
            .filter(share -> share >= 0)
            .map(SlowShare::exactly)
        : Optional.of(
            SlowShare.of(histograms.values(), latencySeconds, answer.value(prefix + MEAN)));
  }

  /** Returns the query of the buckets of all replicas together: days of each one's are too many. */
  public static String summed(Selector buckets, int unitsPerSecond, int span) {
    return PromQl.labelled(
        "sum by (%s) (rate(%s[%ds]))".formatted(BOUND, PromQl.selector(buckets), span),
        UNITS,
        Integer.toString(unitsPerSecond));
  }

  /**
   * Reads the answer to {@link #summed}: for each point, the answers up to each bound in seconds.
   */
  public static List<SortedMap<Double, Double>> histograms(
      List<SampleSeries> buckets, TimeGrid grid) {
    List<SortedMap<Double, Double>> points =
        Stream.<SortedMap<Double, Double>>generate(TreeMap::new).limit(grid.length()).toList();
    for (SampleSeries bucket : buckets) {
      OptionalDouble bound = bound(bucket);
      double[] rates = bucket.onto(grid);
      for (int point = 0; point < rates.length; point++) {
        if (bound.isPresent() && Double.isFinite(rates[point])) {
          points.get(point).merge(bound.getAsDouble(), rates[point], Double::sum);
        }
      }
    }
    return points;
  }

  private static OptionalDouble bound(SampleSeries bucket) {
    try {
      return OptionalDouble.of(
          Double.parseDouble(bucket.label(BOUND).replace("Inf", "Infinity"))
              / Double.parseDouble(bucket.label(UNITS)));
    } catch (NumberFormatException e) {
      return OptionalDouble.empty();
    }
  }
}
