package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.Vectors;
import java.util.Arrays;

/**
 * Forecasts that the load stays at its recent mean, on top of a known pattern.
 *
 * <p>With x the pattern and z the load on the scale, the forecast from i at h is {@code x[i + h] +
 * mean(z[j] - x[j])} over the newest {@code points} points j up to i that are not missing in
 * either. One point without a pattern is persistence. The load of the day before as the pattern
 * gives yesterday's shape at today's level. With 0 points the forecast is the pattern itself
 * (seasonal naive).
 *
 * @param name of the model
 * @param cycle that the pattern follows
 * @param points that the mean is taken of; 0 for the pattern itself
 * @param pattern known in advance
 */
record TrailingMean(String name, Forecast.Cycle cycle, int points, Pattern pattern)
    implements Member {

  /** A value for each index of a view. A forecast from the last point reads only a few of them. */
  @FunctionalInterface
  interface Pattern {
    double at(LoadView view, int index);
  }

  /** Returns a trailing mean without a pattern. */
  static TrailingMean of(String name, int points) {
    return new TrailingMean(name, Forecast.Cycle.NONE, points, (view, index) -> 0);
  }

  @Override
  public double[][] forecasts(LoadView view, Origins origins) {
    double[] known = new double[origins.count() + origins.longest()];
    Arrays.setAll(known, row -> pattern.at(view, origins.first() + row));
    double[] levels = new double[origins.count()];
    for (int row = 0; points > 0 && row < levels.length; row++) {
      boolean unchanged =
          row > 0 && Double.isNaN(view.scaled()[origins.first() + row] - known[row]);
      levels[row] = unchanged ? levels[row - 1] : level(view, known, origins.first(), row);
    }
    double[][] forecasts = new Origins(0, origins.count(), origins.horizons()).due(known);
    for (double[] atHorizon : forecasts) {
      Vectors.add(atHorizon, 1, levels);
    }
    return forecasts;
  }

  /**
   * Returns the mean of the newest differences up to an origin; {@code NaN} without any.
   *
   * @param known the pattern from the first origin on
   */
  private double level(LoadView view, double[] known, int first, int row) {
    double sum = 0;
    int count = 0;
    for (int i = first + row; i >= 0 && count < points; i--) {
      double difference = view.scaled()[i] - (i < first ? pattern.at(view, i) : known[i - first]);
      if (!Double.isNaN(difference)) {
        sum += difference;
        count++;
      }
    }
    return sum / count;
  }
}
