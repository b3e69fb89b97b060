package io.productify.optimizer.view.serving;

import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Decision;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The window of model servers, as the means of a few steps. An unknown one is {@code NaN}.
 *
 * @param grid the end of each step
 * @param seconds the mean time to the first token
 * @param waiting the requests that wait at all replicas
 */
public record FirstTokens(
    ModelCapacity capacity,
    double limitSeconds,
    TimeGrid grid,
    double[] seconds,
    double[] waiting) {

  /** A small plot shows no more. */
  private static final int MOST_STEPS = 120;

  static Optional<FirstTokens> of(Decision decision) {
    return decision
        .model()
        .map(capacity -> {
          MetricsWindow window =
              decision.load().orElseThrow().lesson().need().modelSeries().orElseThrow();
          TimeGrid all = window.grid();
          int width = (all.length() + MOST_STEPS - 1) / MOST_STEPS;
          int steps = all.length() / width;
          int stepSeconds = width * all.stepSeconds();
          return new FirstTokens(
              capacity,
              decision.parameters().latency().orElseThrow().seconds(),
              new TimeGrid(all.endEpochSecond() - (steps - 1L) * stepSeconds, stepSeconds, steps),
              means(window, Series.RESPONSE_TIME, width),
              means(window, Series.WAITING_REQUESTS, width));
        });
  }

  private static double[] means(MetricsWindow window, Series series, int width) {
    double[] all = window.column(series).orElseGet(window.grid()::missing);
    return IntStream.iterate(all.length % width, from -> from < all.length, from -> from + width)
        .mapToDouble(from ->
            Arrays.stream(all, from, from + width)
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN))
        .toArray();
  }
}
