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
      int free = Arrays.binarySearch(sorted, values[Math.max(0, i - points)]);
      for (; free > 0 && sorted[free - 1] > values[i]; free--) {
        sorted[free] = sorted[free - 1];
      }
      for (; free < points - 1 && sorted[free + 1] < values[i]; free++) {
        sorted[free] = sorted[free + 1];
      }
      sorted[free] = values[i];
      medians[i] = sorted[points / 2];
    }
    return medians;
  }
}
