package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.Vectors;
import java.util.function.Function;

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
 * @param pattern known in advance: one value for each index of the view
 */
record TrailingMean(
    String name, Forecast.Cycle cycle, int points, Function<LoadView, double[]> pattern)
    implements Member {

  /** Returns a trailing mean without a pattern. */
  static TrailingMean of(String name, int points) {
    return new TrailingMean(name, Forecast.Cycle.NONE, points, LoadView::noPattern);
  }

  @Override
  public double[][] forecasts(LoadView view, Origins origins) {
    double[] known = pattern.apply(view);
    double[] levels = new double[origins.count()];
    for (int row = 0; points > 0 && row < levels.length; row++) {
      int origin = origins.first() + row;
      boolean unchanged = row > 0 && Double.isNaN(view.scaled()[origin] - known[origin]);
      levels[row] = unchanged ? levels[row - 1] : level(view.scaled(), known, origin);
    }
    double[][] forecasts = origins.due(known);
    for (double[] atHorizon : forecasts) {
      Vectors.add(atHorizon, 1, levels);
    }
    return forecasts;
  }

  /** Returns the mean of the newest differences up to a point; {@code NaN} without any. */
  private double level(double[] load, double[] known, int origin) {
    double sum = 0;
    int count = 0;
    for (int i = origin; i >= 0 && count < points; i--) {
      double difference = load[i] - known[i];
      if (!Double.isNaN(difference)) {
        sum += difference;
        count++;
      }
    }
    return sum / count;
  }
}
