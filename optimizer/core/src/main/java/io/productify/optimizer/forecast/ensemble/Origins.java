package io.productify.optimizer.forecast.ensemble;

import java.util.Arrays;

/**
 * The points from which a model forecasts (origins), and its horizons. The forecast from origin i
 * uses the points 0 to i of the window; at horizon h it predicts point i + h.
 *
 * @param first index of the first origin in the window
 * @param count consecutive origins, at least 0
 * @param horizons steps ahead, ascending, the first at least 1
 */
record Origins(int first, int count, int[] horizons) {

  /** Returns the last point as the only origin, with every step as a horizon. */
  static Origins last(int windowLength, int horizonSteps) {
    int[] every = new int[horizonSteps];
    for (int h = 0; h < horizonSteps; h++) {
      every[h] = h + 1;
    }
    return new Origins(windowLength - 1, 1, every);
  }

  /** Returns the longest horizon, steps. */
  int longest() {
    return horizons[horizons.length - 1];
  }

  /** Returns the values at the predicted points, {@code [horizon][origin]}. */
  double[][] due(double[] values) {
    double[][] due = new double[horizons.length][];
    for (int h = 0; h < due.length; h++) {
      due[h] = Arrays.copyOfRange(values, first + horizons[h], first + horizons[h] + count);
    }
    return due;
  }
}
