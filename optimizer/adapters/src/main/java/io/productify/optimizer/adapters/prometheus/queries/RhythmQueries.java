package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Selector;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The queries for the rhythm of some loads, and the reading of their answers. The first finds the
 * time between two scrapes. Only if it shows busy counters that rest, a second one finds their
 * {@link FlushPeriod}.
 *
 * @param ofCounters returns an expression of the counters of the loads
 */
public record RhythmQueries(
    Function<Function<Selector, String>, Optional<String>> ofCounters, Grouping grouping) {

  private static final String SCRAPE_INTERVAL = "scrape_interval";
  private static final String RESTING = "resting";

  private static final int SPAN_SECONDS = 600;
  private static final int MAX_SCRAPE_SECONDS = 300;

  /** A counter rests if it changes in a lower share of its scrapes. */
  private static final double MOVING = 0.8;

  public static RhythmQueries of(LoadQueries load) {
    return new RhythmQueries(load::ofReporters, load.grouping());
  }

  /** Returns the first queries of a load, by their names. */
  public static Map<String, String> first(LoadQueries load) {
    if (load instanceof CpuQueries cpu) {
      return cpu.scrapeInterval().map(query -> Map.of(SCRAPE_INTERVAL, query)).orElse(Map.of());
    }
    return load instanceof QueueQueries queue
        ? Map.of(SCRAPE_INTERVAL, queue.scrapeInterval())
        : of(load).first();
  }

  public Map<String, String> first() {
    Map<String, String> queries = new LinkedHashMap<>();
    ofCounters
        .apply(counter -> scrapeInterval(counter, grouping))
        .ifPresent(query -> queries.put(SCRAPE_INTERVAL, query));
    ofCounters.apply(this::resting).ifPresent(query -> queries.put(RESTING, query));
    return queries;
  }

  /**
   * Returns the longest time between two samples of a counter, at little cost. It is that of the
   * last increase of a series, unless a scrape was lost there. If all series rest or are native
   * histograms it follows from the number of samples.
   */
  static String scrapeInterval(Selector counter, Grouping grouping) {
    String range = PromQl.selector(counter) + "[10m]";
    // A range of Prometheus 2 includes its beginning, which would add a sample.
    Function<Selector, String> byCount =
        series -> "600 / " + mostSamples(series, "599999ms", grouping);
    // A new series fills only a short range, which then bounds the interval from above.
    Map<String, String> ranges = new TreeMap<>(Map.of("600", byCount.apply(counter)));
    Stream.of("60", "10")
        .forEach(seconds ->
            ranges.put(
                seconds,
                "%s / (%s - 1)".formatted(seconds, mostSamples(counter, seconds + "s", grouping))));
    String last = "idelta(%1$s) / irate(%1$s) > 0".formatted(range);
    String ofOld =
        "%s <= 750 / count_over_time(%s) and %s offset 10m"
            .formatted(last, range, PromQl.selector(counter));
    // A young series has too few samples to show a loss, so those of its job count.
    List<String> job = List.of("job");
    String ofYoung =
        "%s <= %s group_left () 750 / max %s (count_over_time(%s))"
            .formatted(last, grouping.on(job), grouping.by(job), range);
    return grouping.aggregate("max", ofOld + " or " + ofYoung)
        + " or "
        + grouping.aggregate("min", PromQl.together(ranges))
        + PromQl.nativeHistogram(counter).map(series -> " or " + byCount.apply(series)).orElse("");
  }

  private static String mostSamples(Selector series, String range, Grouping grouping) {
    return grouping.aggregate(
        "max", "count_over_time(%s[%s]) > 1".formatted(PromQl.selector(series), range));
  }

  /** Has a result if a load is busy, and yet none of its series moves with each scrape. */
  private String resting(Selector counter) {
    String range = "(%s[%ds])".formatted(PromQl.selector(counter), SPAN_SECONDS);
    return "%s / (%s < %s * (%s - 1)) >= %d"
        .formatted(
            grouping.sum("increase" + range),
            grouping.aggregate("max", "changes" + range + " > 1"),
            MOVING,
            grouping.aggregate("max", "count_over_time" + range),
            FlushPeriod.LEAST_JUMP);
  }

  /**
   * Returns the seconds between two scrapes; empty if an answer to the first queries does not tell.
   */
  public static OptionalInt scrapeSeconds(PrometheusAnswer first) {
    return PrometheusAnswer.finite(first.series(SCRAPE_INTERVAL))
        .mapToInt(value -> (int) Math.max(1, Math.min(MAX_SCRAPE_SECONDS, Math.round(value))))
        .max();
  }

  public static boolean rests(PrometheusAnswer first) {
    return !first.series(RESTING).isEmpty();
  }

  /** Returns the second query: the requests that each replica or proxy has counted. */
  public Map<String, String> second() {
    return ofCounters
        .apply(PromQl::selector)
        .map(counters -> Map.of("counted", ScrapeTargets.ANY.ratesBy(grouping.labels(), counters)))
        .orElse(Map.of());
  }

  /** Returns the points of the second query, at least a scrape apart. */
  public static TimeGrid secondGrid(RateSpans spans, Instant now) {
    int step = Math.max(spans.scrapeSeconds(), spans.configuredSeconds());
    return TimeGrid.endingAt(now, step, 1 + SPAN_SECONDS / step);
  }
}
