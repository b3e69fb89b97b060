package io.productify.optimizer.learn.headroom;

import static io.productify.optimizer.forecast.LocalCalendar.DAY_SECONDS;

/**
 * Forecasts of a recorded load at each of its points, from the points before it alone. They are
 * cheap enough for weeks of load: the weighted mean of the newest values, and of yesterday and last
 * week moved to today's level. A simple method with a smaller error has more weight.
 *
 * <p>All values are square roots of rates.
 */
final class PastForecasts {

  private static final int METHODS = 4;
  private static final int NEWEST = 5;

  private static final int WEEK = 7;
  private static final double ERROR_WEIGHT = 0.005;

  private final double[] roots;
  private final int day;
  private final double[][] residuals;

  /**
   * @param rates requests per second, {@code NaN} where missing
   * @param horizon steps ahead to forecast, at least 1
   */
  PastForecasts(double[] rates, int stepSeconds, int horizon) {
    this.roots = new double[rates.length];
    for (int i = 0; i < roots.length; i++) {
      roots[i] = Math.sqrt(Math.max(0, rates[i]));
    }
    this.day = DAY_SECONDS / stepSeconds;
    this.residuals = new double[horizon][METHODS];
  }

  /**
   * Returns the forecasts that are made at a point, requests per second. To be called for every
   * point in order, because the errors of the methods are learned on the way.
   */
  double[] at(int point) {
    double[] medians = new double[residuals.length];
    for (int ahead = 1; ahead <= medians.length; ahead++) {
      double[] known = residuals[ahead - 1];
      double sum = 0;
      double total = 0;
      for (int method = 0; method < METHODS; method++) {
        learn(known, method, point, ahead);
        double forecast = forecast(method, point, ahead);
        double square = (known[method] + 1e-9) * (known[method] + 1e-9);
        double weight = 1 / (square * square * square);
        if (Double.isFinite(forecast)) {
          sum += weight * forecast;
          total += weight;
        }
      }
      double root = total > 0 ? Math.max(0, sum / total) : 0;
      medians[ahead - 1] = root * root;
    }
    return medians;
  }

  private void learn(double[] known, int method, int point, int ahead) {
    double error = Math.abs(forecast(method, point - ahead, ahead) - roots[point]);
    if (Double.isFinite(error)) {
      known[method] += known[method] == 0 ? error : ERROR_WEIGHT * (error - known[method]);
    }
  }

  private double forecast(int method, int from, int ahead) {
    return switch (method) {
      case 0 -> mean(from, 0, 1);
      case 1 -> mean(from, 0, NEWEST);
      case 2 -> shifted(from, ahead, day);
      default -> shifted(from, ahead, WEEK * day);
    };
  }

  private double shifted(int from, int ahead, int period) {
    return root(from + ahead - period) + mean(from, period, NEWEST);
  }

  /** Returns the mean of the newest values, or of their differences to those a period earlier. */
  private double mean(int from, int period, int points) {
    double sum = 0;
    for (int i = 0; i < points; i++) {
      sum += root(from - i) - (period == 0 ? 0 : root(from - i - period));
    }
    return sum / points;
  }

  private double root(int index) {
    return index >= 0 && index < roots.length ? roots[index] : Double.NaN;
  }
}
