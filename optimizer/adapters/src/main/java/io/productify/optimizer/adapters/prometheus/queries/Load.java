package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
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
public final class Load {
  private final ScalingTarget target;
  private final SeriesSettings series;
  private final RateSpans spans;
  private final Map<Dialect, LoadQueries> queries = new ConcurrentHashMap<>(2);

  public Load(ScalingTarget target, SeriesSettings series, RateSpans spans) {
    this.target = target;
    this.series = series;
    this.spans = spans;
  }

  /** Returns the load of an application before anything is known of its series. */
  public static Load assumed(PrometheusSettings settings, ScalingTarget target) {
    return new Load(target, settings.series(), settings.assumedSpans());
  }

  /** Returns a load of the same target; this one if nothing has changed. */
  public Load with(SeriesSettings otherSeries, RateSpans otherSpans) {
    return series.equals(otherSeries) && spans.equals(otherSpans)
        ? this
        : new Load(target, otherSeries, otherSpans);
  }

  public LoadQueries queries(Dialect dialect) {
    return queries.computeIfAbsent(dialect, known -> queries(List.of(this), known));
  }

  /** Returns the queries for loads that differ only in name and namespace. */
  public static LoadQueries queries(List<Load> loads, Dialect dialect) {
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
  public static Uni<List<PrometheusAnswer>> ask(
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

  public ScalingTarget target() {
    return target;
  }

  public SeriesSettings series() {
    return series;
  }

  public RateSpans spans() {
    return spans;
  }

  public String key() {
    return target.loadKey();
  }

  public String app() {
    return target.seriesKey();
  }
}
