package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.ScalingTarget;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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
    return queries.computeIfAbsent(dialect, known -> LoadQueries.of(series, target, known));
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

  String app() {
    return target.app();
  }
}
