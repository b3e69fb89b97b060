package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.forecast.LoadWindow;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Forecasts to make or to learn from.
 *
 * @param origins the newest point that each forecast knows
 * @param horizons steps from there to the point that it predicts
 */
record Rows(int[] origins, int[] horizons) {

  /** Its multiples spread evenly between 0 and 1 and never repeat, without random numbers. */
  static final double GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

  /** Returns all horizons of the first origin, then those of the next one, and so on. */
  static Rows every(int first, int count, int[] horizons) {
    Rows rows = new Rows(new int[count * horizons.length], new int[count * horizons.length]);
    Arrays.setAll(rows.origins, row -> first + row / horizons.length);
    Arrays.setAll(rows.horizons, row -> horizons[row % horizons.length]);
    return rows;
  }

  /**
   * Draws origins in proportion to their weights.
   *
   * @param sample each number gives other rows
   * @param horizonOf gives the horizon for the number of a draw
   */
  static Rows drawn(double[] weights, int most, int sample, IntUnaryOperator horizonOf) {
    int count = Math.min(most, weights.length);
    Rows rows = new Rows(new int[count], new int[count]);
    double weightOfARow = Arrays.stream(weights).sum() / count;
    int origin = 0;
    double passed = weights[0];
    for (int row = 0; row < count; row++) {
      int draw = sample * most + row;
      double position = (row + draw * GOLDEN_RATIO % 1) * weightOfARow;
      while (passed < position && origin < weights.length - 1) {
        passed += weights[++origin];
      }
      rows.origins[row] = origin;
      rows.horizons[row] = horizonOf.applyAsInt(draw);
    }
    return rows;
  }

  /** Returns the rows whose origin and outcome both have a sample. */
  Rows knownIn(LoadWindow history) {
    double[] rates = history.requestsPerSecond();
    int[] known =
        IntStream.range(0, origins.length)
            .filter(row -> origins[row] + horizons[row] < rates.length)
            .filter(
                row -> Double.isFinite(rates[origins[row]] + rates[origins[row] + horizons[row]]))
            .toArray();
    return new Rows(
        Arrays.stream(known).map(row -> origins[row]).toArray(),
        Arrays.stream(known).map(row -> horizons[row]).toArray());
  }
}
