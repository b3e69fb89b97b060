package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.ScalingTarget;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The load of an application, and the ranges of its rates. It keeps its queries, which every plan
 * needs. Thread-safe.
 */
final class Load {
  private final ScalingTarget target;
  private final SeriesSettings series;
  private final RateSpans spans;
  private final Map<Dialect, LoadQueries> queries = new ConcurrentHashMap<>(2);

  Load(ScalingTarget target, SeriesSettings series, RateSpans spans) {
    this.target = target;
    this.series = series;
    this.spans = spans;
  }

  /** Returns a load of the same target; this one if nothing has changed. */
  Load with(SeriesSettings otherSeries, RateSpans otherSpans) {
    return series.equals(otherSeries) && spans.equals(otherSpans)
        ? this
        : new Load(target, otherSeries, otherSpans);
  }

  LoadQueries queries(Dialect dialect) {
    return queries.computeIfAbsent(dialect, known -> queries(List.of(this), known));
  }

  /** Returns the queries for loads that differ only in name and namespace. */
  static LoadQueries queries(List<Load> loads, Dialect dialect) {
    Load first = loads.get(0);
    return LoadQueries.of(
        first.series,
        loads.stream().map(Load::target).toList(),
        new CounterRates(dialect, first.spans));
  }

  /**
   * Returns the answer of each of such loads to some named queries.
   *
   * @param send takes the names of the metrics, and the queries
   */
  static Uni<List<PrometheusAnswer>> ask(
      List<Load> loads,
      Dialect dialect,
      Function<LoadQueries, Map<String, String>> write,
      BiFunction<List<String>, Map<String, String>, Uni<PrometheusAnswer>> send) {
    List<String> asked = loads.get(0).queries(dialect).counterNames();
    return ListQuery.send(
        loads,
        part -> {
          LoadQueries queries = queries(part, dialect);
          return new ListQuery<>(
              write.apply(queries),
              answer ->
                  queries
                      .members()
                      .map(members -> members.split(queries.named(answer)))
                      .orElseGet(() -> List.of(answer)));
        },
        named -> send.apply(asked, named));
  }

  ScalingTarget target() {
    return target;
  }

  SeriesSettings series() {
    return series;
  }

  RateSpans spans() {
    return spans;
  }

  String key() {
    return target.loadKey();
  }

  String app() {
    return target.app();
  }
}
