package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Finds the period of counters that rest for whole scrapes and then jump, as those of
 * OpenTelemetry's collector do. It is the shortest span that always holds equally many jumps: 60 s
 * for a flush every minute, and also for one every 20 s that is scraped every 15 s.
 */
public final class FlushPeriod {

  /** Smaller jumps are single requests, such as health checks. */
  static final int LEAST_JUMP = 5;

  /** The share of the spans that must hold the usual number of jumps. */
  private static final double REGULAR = 0.9;

  private FlushPeriod() {}

  /**
   * Returns the period in seconds: 0 if the counters move in each step; empty if they have too few
   * jumps to tell, or irregular ones.
   *
   * @param counters the requests that each replica or proxy has counted
   */
  public static OptionalInt of(List<SampleSeries> counters, TimeGrid grid) {
    List<double[]> jumps = counters.stream().map(counter -> jumps(counter.onto(grid))).toList();
    double meanJump =
        jumps.stream().flatMapToDouble(Arrays::stream).filter(jump -> jump > 0).average().orElse(0);
    int best = 0;
    double highest = 0;
    for (int steps = 1; meanJump >= LEAST_JUMP && 2 * steps < grid.length(); steps++) {
      double regularity = regularity(jumps, steps);
      if (regularity >= REGULAR && (best == 0 || regularity > highest)) {
        best = steps;
        highest = regularity;
      }
      if (best == 1) {
        return OptionalInt.of(0);
      }
    }
    return best == 0 ? OptionalInt.empty() : OptionalInt.of(best * grid.stepSeconds());
  }

  /** Returns the increase of each step, from the first jump to the last. */
  private static double[] jumps(double[] counts) {
    int[] rising =
        IntStream.range(1, counts.length).filter(i -> counts[i] > counts[i - 1]).toArray();
    return rising.length == 0
        ? new double[0]
        : IntStream.rangeClosed(rising[0], rising[rising.length - 1])
            .mapToDouble(i -> counts[i] - counts[i - 1])
            .toArray();
  }

  /**
   * Returns the share of the spans of some steps that hold the most frequent number of jumps, but
   * for none.
   */
  private static double regularity(List<double[]> jumps, int steps) {
    Map<Long, Integer> spans = new HashMap<>();
    for (double[] each : jumps) {
      // Twice the span shows that a pattern repeats.
      for (int from = 0; each.length > 2 * steps && from + steps <= each.length; from++) {
        spans.merge(
            Arrays.stream(each, from, from + steps).filter(jump -> jump > 0).count(),
            1,
            Integer::sum);
      }
    }
    double all = spans.values().stream().mapToInt(Integer::intValue).sum();
    spans.remove(0L);
    return spans.isEmpty() ? 0 : Collections.max(spans.values()) / all;
  }
}
