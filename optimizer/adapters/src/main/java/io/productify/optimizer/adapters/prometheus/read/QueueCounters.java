package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.load.TimeGrid;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;

/**
 * The increases of some counters or offsets of a queue in each step; {@code NaN} where none has
 * one.
 *
 * @param first the first values of those that begin
 * @param fell the points at which one went back
 */
record QueueCounters(double[] increases, double[] first, BitSet fell) {

  /** A series is continued over a gap of this length. */
  static final int MEMORY_SECONDS = 300;

  /**
   * Adds up counters, of which several scrapes may bring a copy each. One that falls below half has
   * begun again at 0; a smaller fall is that of a sum which has lost a series.
   */
  static QueueCounters of(List<SampleSeries> counters, List<String> copyLabels, TimeGrid grid) {
    QueueCounters sum = none(grid);
    withoutCopies(counters, copyLabels)
        .forEach(values ->
            sum.add(
                values, grid, (before, now) -> now < before / 2 ? now : Math.max(0, now - before)));
    return sum;
  }

  /** Returns the moves of an offset. One that goes back tells no work. */
  static double[] movesOf(double[] offset, TimeGrid grid) {
    QueueCounters moves = none(grid);
    moves.add(offset, grid, (before, now) -> Math.max(0, now - before));
    return moves.increases;
  }

  private static QueueCounters none(TimeGrid grid) {
    return new QueueCounters(grid.missing(), new double[grid.length()], new BitSet());
  }

  /** Returns each counter once, with the highest of its copies. */
  static Collection<double[]> withoutCopies(List<SampleSeries> counters, List<String> copyLabels) {
    Map<Map<String, String>, double[]> once = new LinkedHashMap<>();
    for (SampleSeries counter : counters) {
      Map<String, String> labels = new HashMap<>(counter.labels());
      copyLabels.forEach(labels::remove);
      once.merge(
          labels, counter.values(), (one, other) -> SampleSeries.merged(one, other, Math::max));
    }
    return once.values();
  }

  /** The increase over a gap is spread evenly. */
  private void add(double[] values, TimeGrid grid, DoubleBinaryOperator increase) {
    int longest = Math.max(1, MEMORY_SECONDS / grid.stepSeconds());
    int known = -1;
    for (int point = 0; point < values.length; point++) {
      if (values[point] >= 0) {
        if (known >= 0 && point - known <= longest) {
          double each = increase.applyAsDouble(values[known], values[point]) / (point - known);
          for (int step = known + 1; step <= point; step++) {
            increases[step] = each + (increases[step] > 0 ? increases[step] : 0);
            fell.set(step, fell.get(step) || values[point] < values[known]);
          }
        } else {
          first[point] += values[point];
        }
        known = point;
      }
    }
  }

  /**
   * Returns the increases of counters of finished items, with the first values of those that begin.
   * A first value above the items that there were is from earlier times, and so it only explains
   * those that are missing.
   */
  double[] withFirstValues(double[] backlog, double[] arrived) {
    double[] done = increases.clone();
    for (int point = 1; point < done.length; point++) {
      double counted = done[point] > 0 ? done[point] : 0;
      double open = backlog[point - 1] + (arrived[point] > 0 ? arrived[point] : 0);
      double begun =
          first[point] <= open
              ? first[point]
              : Math.min(first[point], open - counted - backlog[point]);
      done[point] = begun > 0 ? counted + begun : done[point];
    }
    return done;
  }

  /** Returns the increases, without the points at which a counter went back. */
  double[] whileRising() {
    double[] rising = increases.clone();
    fell.stream().forEach(point -> rising[point] = Double.NaN);
    return rising;
  }
}
