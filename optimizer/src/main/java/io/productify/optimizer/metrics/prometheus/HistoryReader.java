package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Reads the request rate of days and weeks, in the background. A partial answer is a failure,
 * because a history is kept for an hour.
 *
 * <p>{@code rate} takes a counter that goes back for a restart, and its whole value for new
 * requests. So a rate that jumps while a counter goes back is missing.
 */
final class HistoryReader {

  private static final String RESETS = "resets";
  private static final double JUMP = 1.1;

  private final BackgroundClient background;
  private final SeriesSettings series;
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusMetricsSource.class));

  HistoryReader(BackgroundClient background, SeriesSettings series) {
    this.background = background;
    this.series = series;
  }

  Uni<MetricsWindow> read(ScalingTarget target, TimeGrid grid, RateSpans spans) {
    int span = Math.max(grid.stepSeconds(), spans.seconds());
    int resetSpan = Math.max(grid.stepSeconds() + spans.seconds(), spans.memorySeconds());
    return background
        .run(
            (client, dialect) -> {
              LoadQueries load = LoadQueries.of(series, target, dialect);
              String resets =
                  load.ofCounters(counter -> "sum(%s)".formatted(PromQl.resets(counter, resetSpan)))
                      .map(query -> " or " + PromQl.together(Map.of(RESETS, query)))
                      .orElse("");
              return client.range(load.counterNames(), load.requestRate(span) + resets, grid);
            })
        .map(answer -> new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rates(answer, grid))))
        .onFailure()
        .invoke(this::warn);
  }

  private static double[] rates(PrometheusAnswer answer, TimeGrid grid) {
    List<SampleSeries> resetSeries = answer.series(RESETS);
    double[] resets = SampleSeries.sum(resetSeries, grid);
    double[] rates =
        SampleSeries.sum(
            answer.requireWhole().stream().filter(one -> !resetSeries.contains(one)).toList(),
            grid);
    double last = 0;
    for (int i = 0; i < rates.length; i++) {
      // A sample that is too high shows as a reset only in the step after it.
      boolean reset = resets[i] > 0 || (i + 1 < rates.length && resets[i + 1] > 0);
      if (reset && rates[i] > JUMP * last) {
        rates[i] = Double.NaN;
      }
      last = Double.isNaN(rates[i]) ? last : rates[i];
    }
    return rates;
  }

  /** Logs the failure here, because most callers do not wait for a history. */
  private void warn(Throwable failure) {
    String why = String.valueOf(failure.getMessage());
    log.warn(
        "history " + why, "The long history cannot be read, the last one stays in use: " + why);
  }
}
