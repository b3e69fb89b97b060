package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.Increase;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The queries for the outcomes of an application's requests, and the reading of their answer. They
 * go with the other queries of the present.
 *
 * @param ageSeconds time since the end of the window, at which they end too
 * @param offsetSeconds how late samples may come
 */
public record OutcomeQueries(
    SourceQueries load, Outcomes.Query asked, int ageSeconds, int offsetSeconds) {

  /** The prefixes of the names of the two spans. */
  private static final String NEWEST = "outcome_";

  public static final String NEWEST_REQUESTS = NEWEST + EndingQueries.REQUESTS;

  private static final String BACKFILL = "backfill_";

  private static final String SERVING = "outcome_serving";
  private static final String COMPLETE = "outcome_complete";
  private static final String REPLACED = "outcome_replaced";

  /** The readiness of an order is looked at so often, however old it is. */
  private static final int ORDER_POINTS = 60;

  /** Returns all queries by their names. */
  public Map<String, String> of() {
    Map<String, String> queries = unshared();
    queries.putAll(ofNewest());
    queries.putAll(ofCallers(any -> true));
    return queries;
  }

  /** Returns those that are about an order, a release or a gap of this application. */
  public Map<String, String> unshared() {
    Map<String, String> queries = withOffset(replicas());
    asked
        .backfill()
        .ifPresent(span ->
            backfill(rangeOf(span))
                .forEach((name, query) -> queries.put(name, earlier(query, span.ageSeconds()))));
    return queries;
  }

  /** Returns those of the newest span, as the load's own series count it. */
  public Map<String, String> ofNewest() {
    Map<String, String> queries = withOffset(slowQueries(NEWEST, spanSeconds()));
    queries.putAll(
        new EndingQueries(load, NEWEST)
            .of(this::increase, (each, gauge) -> newest(each).ofGauge(gauge)));
    return queries;
  }

  /** Returns that of the newest span at some callers. */
  public Map<String, String> ofCallers(Predicate<LoadSource.Convention> wanted) {
    return new EndingQueries(load, NEWEST).ofCallers(this::increase, wanted);
  }

  private String increase(SourceSeries series, Selector counter) {
    return newest(series)
        .ofCounter(
            counter, load.withAllRequests(new Selector(counter.metric(), series.matchers())));
  }

  private Increase newest(SourceSeries series) {
    return new Increase(countedSeconds(), ageSeconds, load.rates(), series.grouping());
  }

  private RateSpans spans() {
    return load.rates().spans();
  }

  private Map<String, String> withOffset(Map<String, String> queries) {
    Map<String, String> moved = new LinkedHashMap<>(queries);
    if (offsetSeconds > 0) {
      moved.replaceAll((name, query) -> earlier(query, offsetSeconds));
    }
    return moved;
  }

  private int spanSeconds() {
    return Math.max(asked.seconds(), spans().seconds());
  }

  public int countedSeconds() {
    int interval = spans().intervalSeconds();
    return (asked.seconds() + interval - 1) / interval * interval;
  }

  private int rangeOf(Outcomes.Span span) {
    return Math.max(span.seconds(), spans().seconds());
  }

  /** An earlier span has all its samples, and replicas that have ended in it. */
  private Map<String, String> backfill(int range) {
    EndingQueries endings = new EndingQueries(load, BACKFILL);
    BiFunction<SourceSeries, Selector, String> increase =
        (each, counter) -> "(%s) * %d".formatted(load.rates().of(counter, range), range);
    Map<String, String> queries =
        endings.of(
            increase, (each, gauge) -> "delta(%s[%ds])".formatted(PromQl.selector(gauge), range));
    queries.putAll(endings.ofCallers(increase, any -> true));
    queries.putAll(slowQueries(BACKFILL, range));
    return queries;
  }

  private Optional<SlowShareQueries> slow(String prefix) {
    return asked.latencySeconds().stream()
        .mapToObj(seconds -> new SlowShareQueries(load, prefix, seconds))
        .findAny();
  }

  private Map<String, String> slowQueries(String prefix, int range) {
    return slow(prefix)
        .map(queries -> queries.of(range, range + spans().seconds()))
        .orElse(Map.of());
  }

  private Map<String, String> replicas() {
    Map<String, String> queries = new LinkedHashMap<>();
    Optional.of(load)
        .filter(any -> asked.ordered() > 0)
        .flatMap(SourceQueries::serving)
        .ifPresent(serving -> {
          queries.put(SERVING, serving);
          queries.put(
              COMPLETE,
              "count_over_time((%s >= %d)[%ds:%ds])"
                  .formatted(
                      serving, asked.ordered(), Math.max(1, asked.orderSeconds()), orderStep()));
        });
    if (asked.earlierSeconds() > 0) {
      NomadSeries nomad = new NomadSeries(load.target());
      String earlier =
          nomad.ofTask(
              MetricNames.ALLOCS_CPU_ALLOCATED,
              then -> "%s offset %ds".formatted(then, asked.earlierSeconds()));
      queries.put(
          REPLACED,
          "count(%1$s unless on (alloc_id) %2$s) / count(%1$s)"
              .formatted(earlier, nomad.ofTask(MetricNames.ALLOCS_CPU_ALLOCATED)));
    }
    return queries;
  }

  private static String earlier(String query, int seconds) {
    return "last_over_time((%s)[2s:1s] offset %ds)".formatted(query, seconds);
  }

  private int orderStep() {
    return 1 + asked.orderSeconds() / ORDER_POINTS;
  }

  /** Returns the outcomes of an answer; empty if it lacks some requests, or cannot be true. */
  public Optional<Outcomes> read(PrometheusAnswer answer) {
    Outcomes.Replicas replicas =
        new Outcomes.Replicas(
            known(answer, SERVING).stream().mapToInt(count -> (int) count).findAny(),
            known(answer, COMPLETE).stream()
                .mapToInt(points -> (int) ((points - 1) * orderStep()))
                .findAny(),
            known(answer, REPLACED));
    Optional<Outcomes> backfill =
        asked
            .backfill()
            .flatMap(span ->
                new EndingQueries(load, BACKFILL)
                    .read(answer, rangeOf(span))
                    .map(rates ->
                        new Outcomes(
                            span.seconds(),
                            rates,
                            slow(BACKFILL).flatMap(queries -> queries.read(answer)),
                            Outcomes.Replicas.UNKNOWN,
                            Optional.empty())));
    return new EndingQueries(load, NEWEST)
        .read(answer, countedSeconds())
        .map(rates ->
            new Outcomes(
                spanSeconds(),
                rates,
                slow(NEWEST).flatMap(queries -> queries.read(answer)),
                replicas,
                backfill));
  }

  private static OptionalDouble known(PrometheusAnswer answer, String query) {
    return PrometheusAnswer.finite(answer.series(query)).filter(value -> value >= 0).findFirst();
  }
}
