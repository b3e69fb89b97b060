package io.productify.optimizer.forecast.sarimax;

import java.util.Arrays;

/**
 * A series and its regressors, each divided by the root mean square of its changes, so that a fit
 * does not depend on their units.
 *
 * @param centred the scaled series minus its first observation if the model has differences, since
 *     the level then does not matter; else the scaled series. {@code NaN} where missing
 * @param unit that the series was divided by
 * @param columns scaled regressors
 * @param columnUnits unit that each regressor was divided by; infinite for a constant one
 */
record ScaledSeries(double[] centred, double unit, double[][] columns, double[] columnUnits) {

  /** Unit of a series that never changes, as a share of its level. */
  private static final double SHARE_OF_LEVEL = 1e-3;

  static ScaledSeries of(SarimaxOrder order, double[] y, double[][] columns) {
    boolean differences = order.differencingStates() > 0;
    double unit = unit(y, y.length, true);
    if (!(unit > 0)) {
      unit = 1;
    }
    double[] units = new double[columns.length];
    double[][] scaled = new double[columns.length][];
    for (int j = 0; j < columns.length; j++) {
      double own = unit(columns[j], y.length, !differences);
      units[j] = own > 0 ? own : Double.POSITIVE_INFINITY;
      scaled[j] = scaled(columns[j], y.length, 0, units[j]);
    }
    double centre =
        differences ? Arrays.stream(y).filter(Double::isFinite).findFirst().orElse(0) : 0;
    double[] centred = scaled(y, y.length, centre, unit);
    return new ScaledSeries(centred, unit, scaled, units);
  }

  private static double unit(double[] values, int length, boolean elseLevel) {
    double largest = 0;
    double changes = 0;
    int count = 0;
    double last = Double.NaN;
    for (int t = 0; t < length; t++) {
      double value = values[t];
      if (!Double.isFinite(value)) {
        continue;
      }
      largest = Math.max(largest, Math.abs(value));
      if (!Double.isNaN(last)) {

        double change = value - last;
        changes += change * change;
        count++;
      }
      last = value;
    }
    double unit = count == 0 ? 0 : Math.sqrt(changes / count);
    if (unit > 1e-12 * largest) {
      return unit;
    }
    return elseLevel ? SHARE_OF_LEVEL * largest : 0;
  }

  private static double[] scaled(double[] values, int length, double centre, double unit) {
    double[] result = new double[length];
    for (int t = 0; t < length; t++) {
      result[t] = Double.isFinite(values[t]) ? (values[t] - centre) / unit : Double.NaN;
    }
    return result;
  }
}
