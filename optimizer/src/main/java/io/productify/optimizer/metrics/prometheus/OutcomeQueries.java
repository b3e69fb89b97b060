package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.MetricNames;
import io.productify.optimizer.metrics.Outcomes;
import io.productify.optimizer.metrics.ScalingTarget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * The queries for the outcomes of an application's requests, and the reading of their answer. They
 * go with the other queries of the present.
 *
 * @param spanSeconds range of their rates
 * @param offsetSeconds how late samples may come
 */
record OutcomeQueries(LoadQueries load, Outcomes.Query asked, int spanSeconds, int offsetSeconds) {

  /** The prefixes of the next four names. */
  private static final String NEWEST = "outcome_";

  private static final String BACKFILL = "backfill_";
  private static final String REQUESTS = "requests";
  private static final String ERRORS = "errors";
  private static final String BUCKETS = "buckets";
  private static final String SLOW = "slow";

  private static final String SECONDS = "outcome_seconds";
  private static final String SERVING = "outcome_serving";
  private static final String COMPLETE = "outcome_complete";
  private static final String REPLACED = "outcome_replaced";

  /** Errors beyond this multiple of the requests are a false sample. */
  private static final double IMPOSSIBLE = 1.05;

  /** The readiness of an order is looked at so often, however old it is. */
  private static final int ORDER_POINTS = 60;

  /** Returns the queries by their names. */
  Map<String, String> of(ScalingTarget target, RateSpans spans) {
    Map<String, String> queries = counts(NEWEST, spanSeconds);
    load.responseTime(spanSeconds).ifPresent(query -> queries.put(SECONDS, query));
    load.serving(spans.seconds())
        .filter(any -> asked.ordered() > 0)
        .ifPresent(
            serving -> {
              queries.put(SERVING, serving);
              queries.put(
                  COMPLETE,
                  "count_over_time((%s >= %d)[%ds:%ds])"
                      .formatted(
                          serving,
                          asked.ordered(),
                          Math.max(1, asked.orderSeconds()),
                          orderStep()));
            });
    if (asked.earlierSeconds() > 0) {
      NomadSeries nomad = new NomadSeries(target);
      String earlier =
          nomad.ofTask(
              MetricNames.ALLOCS_CPU_ALLOCATED,
              then -> "%s offset %ds".formatted(then, asked.earlierSeconds()));
      queries.put(
          REPLACED,
          "count(%1$s unless on (alloc_id) %2$s) / count(%1$s)"
              .formatted(earlier, nomad.ofTask(MetricNames.ALLOCS_CPU_ALLOCATED)));
    }
    if (offsetSeconds > 0) {
      queries.replaceAll((name, query) -> earlier(query, offsetSeconds));
    }
    asked
        .backfill()
        .ifPresent(
            span ->
                counts(BACKFILL, Math.max(span.seconds(), spans.seconds()))
                    .forEach(
                        (name, query) -> queries.put(name, earlier(query, span.ageSeconds()))));
    return queries;
  }

  private Map<String, String> counts(String prefix, int span) {
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(prefix + REQUESTS, load.requestRate(span));
    load.errorRate(span).ifPresent(query -> queries.put(prefix + ERRORS, query));
    if (asked.latencySeconds().isPresent()) {
      load.buckets(span).ifPresent(query -> queries.put(prefix + BUCKETS, query));
      load.nativeSlowShare(span, asked.latencySeconds().getAsDouble())
          .ifPresent(query -> queries.put(prefix + SLOW, query));
    }
    return queries;
  }

  private static String earlier(String query, int seconds) {
    return "last_over_time((%s)[2s:1s] offset %ds)".formatted(query, seconds);
  }

  private int orderStep() {
    return 1 + asked.orderSeconds() / ORDER_POINTS;
  }

  /** Tells whether an answer has requests, and no way to count their errors. */
  static boolean lacksErrors(PrometheusAnswer answer) {
    return answer.whole()
        && answer.value(NEWEST + REQUESTS) >= 0
        && Double.isNaN(answer.value(NEWEST + ERRORS));
  }

  /** Returns the outcomes of an answer; empty if it lacks some requests, or cannot be true. */
  Optional<Outcomes> read(PrometheusAnswer answer) {
    Outcomes.Replicas replicas =
        new Outcomes.Replicas(
            known(answer, SERVING).stream().mapToInt(count -> (int) count).findAny(),
            known(answer, COMPLETE).stream()
                .mapToInt(points -> (int) ((points - 1) * orderStep()))
                .findAny(),
            known(answer, REPLACED));
    Optional<Outcomes> backfill =
        asked.backfill().flatMap(span -> counted(answer, BACKFILL, span.seconds()));
    return counted(answer, NEWEST, spanSeconds)
        .map(
            newest ->
                new Outcomes(
                    spanSeconds,
                    newest.requestsPerSecond(),
                    newest.failedShare(),
                    newest.slowShare(),
                    known(answer, SECONDS),
                    replicas,
                    backfill));
  }

  private Optional<Outcomes> counted(PrometheusAnswer answer, String prefix, int span) {
    double requests = answer.value(prefix + REQUESTS);
    double errors = answer.value(prefix + ERRORS);
    if (!answer.whole() || !(requests >= 0 && errors >= 0 && errors <= IMPOSSIBLE * requests)) {
      return Optional.empty();
    }
    OptionalDouble slow =
        asked.latencySeconds().stream()
            .map(
                seconds ->
                    answer.series(prefix + BUCKETS).isEmpty()
                        ? answer.value(prefix + SLOW)
                        : slowShare(answer.series(prefix + BUCKETS), seconds))
            .filter(share -> share >= 0)
            .findAny();
    return Optional.of(
        new Outcomes(
            span,
            requests,
            requests > 0 ? Math.min(1, errors / requests) : 0,
            slow,
            OptionalDouble.empty(),
            Outcomes.Replicas.UNKNOWN,
            Optional.empty()));
  }

  private static OptionalDouble known(PrometheusAnswer answer, String query) {
    return PrometheusAnswer.finite(answer.series(query)).filter(value -> value >= 0).findFirst();
  }

  /**
   * Returns the share of a classic histogram above a time. Within a bucket a tail falls
   * exponentially; above the last bound all answers count as slow.
   */
  private static double slowShare(List<SampleSeries> buckets, double seconds) {
    TreeMap<Double, Double> within = new TreeMap<>();
    for (SampleSeries bucket : buckets) {
      double units = Double.parseDouble(bucket.label(SourceQueries.UNITS));
      PrometheusAnswer.finite(List.of(bucket))
          .forEach(
              rate ->
                  bound(bucket).ifPresent(bound -> within.merge(bound / units, rate, Math::max)));
    }
    double all = within.getOrDefault(Double.POSITIVE_INFINITY, Double.NaN);
    within.putIfAbsent(0.0, 0.0);
    Map.Entry<Double, Double> lower = within.floorEntry(seconds);
    Map.Entry<Double, Double> upper = within.higherEntry(seconds);
    if (lower == null || upper == null) {
      return Double.NaN;
    }
    double from = Math.max(0, all - lower.getValue());
    double to = Math.max(0, all - upper.getValue());
    double part = (seconds - lower.getKey()) / (upper.getKey() - lower.getKey());
    return all > 0
        ? (to > 0 && from > 0 ? from * Math.pow(to / from, part) : from * (1 - part)) / all
        : all;
  }

  private static OptionalDouble bound(SampleSeries bucket) {
    try {
      return OptionalDouble.of(Double.parseDouble(bucket.label("le").replace("Inf", "Infinity")));
    } catch (NumberFormatException e) {
      return OptionalDouble.empty();
    }
  }
}
