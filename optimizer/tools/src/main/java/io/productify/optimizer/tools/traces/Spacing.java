package io.productify.optimizer.tools.traces;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The distances between the times of a series.
 *
 * @param median seconds; the higher one of two
 * @param regularShare share of the distances that are near it
 */
record Spacing(double median, double regularShare) {

  private static final double NEAR = 0.1;

  /** Takes the indexes of a series in the order of time. */
  static Spacing of(Samples samples, int[] indexes) {
    if (indexes.length < 2) {
      return new Spacing(0, 0);
    }
    double[] distances =
        IntStream.range(1, indexes.length)
            .mapToDouble(i -> samples.second(indexes[i]) - samples.second(indexes[i - 1]))
            .toArray();
    Arrays.sort(distances);
    double median = distances[distances.length / 2];
    long regular =
        Arrays.stream(distances).filter(each -> Math.abs(each - median) <= NEAR * median).count();
    return new Spacing(median, (double) regular / distances.length);
  }
}
