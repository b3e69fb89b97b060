package io.productify.optimizer.forecast.trees;

import java.util.Arrays;

/** Statistics of the values up to each point of a series. No value may be missing. */
final class Trailing {
  private Trailing() {}

  /** Returns the mean of the last points. */
  static double[] mean(double[] values, int points) {
    double[] means = new double[values.length];
    double sum = 0;
    for (int i = 0; i < means.length; i++) {
      sum += values[i] - (i < points ? 0 : values[i - points]);
      means[i] = sum / Math.min(points, i + 1);
    }
    return means;
  }

  /**
   * Returns the exponential mean of the points that are whole periods apart. It begins as a plain
   * mean.
   *
   * @param memory the newest point has the weight 1 / memory
   */
  static double[] fading(double[] values, int period, double memory) {
    double[] means = values.clone();
    double least = 1 / memory;
    int settled = (int) (period * (memory - 1));
    for (int i = period; i < means.length; i++) {
      double weight = i < settled ? 1.0 / (Math.floorDiv(i, period) + 1) : least;
      means[i] = weight * values[i] + (1 - weight) * means[i - period];
    }
    return means;
  }

  /**
   * Returns the median of the last points, whose number is odd. The first value stands for those
   * before it.
   */
  static double[] median(double[] values, int points) {
    double[] medians = new double[values.length];
    double[] sorted = new double[points];
    Arrays.fill(sorted, values[0]);
    for (int i = 0; i < medians.length; i++) {
      int from = below(sorted, values[Math.max(0, i - points)]);
      int to = below(sorted, values[i]);
      if (to > from) {
        to--;
        System.arraycopy(sorted, from + 1, sorted, from, to - from);
      } else {
        System.arraycopy(sorted, to, sorted, to + 1, from - to);
      }
      sorted[to] = values[i];
      medians[i] = sorted[points / 2];
    }
    return medians;
  }

  /** Counts the smaller values, by a binary search whose steps the processor need not guess. */
  private static int below(double[] sorted, double value) {
    int first = 0;
    for (int rest = sorted.length; rest > 1; rest -= rest / 2) {
      first += sorted[first + rest / 2] < value ? rest / 2 : 0;
    }
    return sorted[first] < value ? first + 1 : first;
  }
}
