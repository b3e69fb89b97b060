package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import java.util.Arrays;
import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * The distribution of the forecast errors (actual minus forecast) at each replayed horizon, on the
 * scale.
 *
 * <p>Two rules keep the upper quantile from being too low. It uses only the errors of samples above
 * zero. And errors h steps ahead overlap, so that n of them are worth n / h independent ones: the
 * quantile is taken at {@code p (1 + h / n)} instead of p.
 *
 * @param horizons replayed horizons, steps, ascending
 * @param scenarios equally likely errors, {@code [horizon][scenario]}, ascending
 * @param upper quantiles of the error at {@link #LEVELS}, {@code [horizon][level]}
 * @param meanAbsoluteErrors errors of the median, requests per second; {@code NaN} if there were
 *     too few
 */
record ResidualDistribution(
    int[] horizons, double[][] scenarios, double[][] upper, double[] meanAbsoluteErrors) {

  /** Probabilities of the stored quantiles; others are interpolated. */
  static final double[] LEVELS = {
    0.5, 0.55, 0.6, 0.65, 0.7, 0.75, 0.8, 0.85, 0.875, 0.9, 0.925, 0.95, 0.975, 0.99, 0.995, 0.999
  };

  /** Largest probability of a quantile, because a Gaussian distribution has no upper end. */
  private static final double HIGHEST_LEVEL = 0.9999;

  private static final double[] MEDIAN = {0.5};

  /** With fewer samples above zero, the errors of all samples are used. */
  private static final int FEWEST_ERRORS = 8;

  /** With this many errors, the model's Gaussian distribution is no longer used. */
  private static final int ENOUGH_ERRORS = 50;

  private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);

  /**
   * Returns the errors of the combined forecast in a replay.
   *
   * @param deviations the model's own standard error at each replayed horizon, on the scale
   */
  static ResidualDistribution of(Replay replay, EnsembleWeights blend, double[] deviations) {
    int[] horizons = replay.horizons();
    double[][] scenarios = new double[horizons.length][];
    double[][] upper = new double[horizons.length][];
    double[] meanAbsoluteErrors = new double[horizons.length];
    for (int h = 0; h < horizons.length; h++) {
      double[] combined = replay.combined(blend.weights()[h], h);
      double[] errors = errors(replay, h, combined, Double.NEGATIVE_INFINITY);
      double[] aboveZero = errors(replay, h, combined, 0);
      // Sorting takes most of the time here, and sorted errors are not sorted again.
      Arrays.sort(errors);
      boolean useAll = aboveZero.length < FEWEST_ERRORS || aboveZero.length == errors.length;
      scenarios[h] = scenarios(limited(errors, replay, h), deviations[h]);
      upper[h] =
          quantiles(
              useAll ? errors : aboveZero,
              deviations[h],
              forOverlapping(horizons[h], errors.length));
      double median = quantiles(errors, deviations[h], MEDIAN)[0];
      meanAbsoluteErrors[h] = meanAbsoluteError(replay, h, combined, median);
    }
    return new ResidualDistribution(horizons, scenarios, upper, meanAbsoluteErrors);
  }

  /** Returns the known errors of samples above a limit, on the scale. */
  private static double[] errors(Replay replay, int horizon, double[] combined, double limit) {
    double[] errors = new double[combined.length];
    int known = 0;
    for (int origin = 0; origin < combined.length; origin++) {
      double actual = replay.actual(origin, horizon);
      if (actual > limit && Double.isFinite(actual - combined[origin])) {
        errors[known++] = actual - combined[origin];
      }
    }
    return Arrays.copyOf(errors, known);
  }

  /**
   * Limits the outliers among sorted errors, which would distort a scenario for as long as they are
   * in the window.
   */
  private static double[] limited(double[] errors, Replay replay, int horizon) {
    double largest = replay.largestError(horizon);
    if (errors.length == 0 || Math.max(-errors[0], errors[errors.length - 1]) <= largest) {
      return errors;
    }
    double bound = Math.max(largest, replay.recurringChange(horizon));
    return Arrays.stream(errors).map(error -> Math.max(-bound, Math.min(bound, error))).toArray();
  }

  private static double[] forOverlapping(int horizonSteps, int errors) {
    double independent = Math.max(1, (double) errors / horizonSteps);
    return Arrays.stream(LEVELS)
        .map(level -> Math.min(HIGHEST_LEVEL, level * (1 + 1 / independent)))
        .toArray();
  }

  /**
   * Returns the mean absolute error of the median, requests per second.
   *
   * @param combined forecast for each origin, on the scale
   * @param median of the errors of that forecast, on the scale
   */
  private static double meanAbsoluteError(
      Replay replay, int horizon, double[] combined, double median) {
    double sum = 0;
    int count = 0;
    for (int origin = combined.length - 1; origin >= 0; origin--) {
      double actual = replay.rate(replay.actual(origin, horizon));
      double error = Math.abs(actual - replay.rate(combined[origin] + median));
      if (Double.isFinite(error)) {
        sum += error;
        count++;
      }
    }
    return count < FEWEST_ERRORS ? Double.NaN : sum / count;
  }

  /** Returns the errors of the scenarios at a horizon. */
  double[] scenariosAt(int horizonSteps) {
    double[] errors = new double[scenarios[0].length];
    Arrays.setAll(errors, k -> Replay.interpolate(horizons, horizonSteps, h -> scenarios[h][k]));
    return errors;
  }

  /** Returns the quantile of the error at a horizon. */
  double upperAt(int horizonSteps, double probability) {
    return Replay.interpolate(horizons, horizonSteps, h -> level(upper[h], probability));
  }

  /**
   * Returns the mean absolute error of the median at a horizon, requests per second; {@code NaN}
   * after the longest replayed horizon, because errors grow with the horizon.
   */
  double meanAbsoluteErrorAt(int horizonSteps) {
    return horizonSteps > horizons[horizons.length - 1]
        ? Double.NaN
        : Replay.interpolate(horizons, horizonSteps, h -> meanAbsoluteErrors[h]);
  }

  private static double level(double[] quantiles, double probability) {
    int above = 0;
    while (above < LEVELS.length - 1 && LEVELS[above] < probability) {
      above++;
    }
    if (above == 0 || LEVELS[above] <= probability) {
      return quantiles[above];
    }
    double share = (probability - LEVELS[above - 1]) / (LEVELS[above] - LEVELS[above - 1]);
    return quantiles[above - 1] + share * (quantiles[above] - quantiles[above - 1]);
  }

  /**
   * Returns quantiles of the errors at one horizon. With fewer than {@value #ENOUGH_ERRORS} errors
   * they are blended with those of the model's Gaussian distribution.
   *
   * @param errors actual minus forecast, on the scale; sorted by this method
   * @param gaussianDeviation the model's own standard error, on the scale
   * @param probabilities of the quantiles
   */
  static double[] quantiles(double[] errors, double gaussianDeviation, double[] probabilities) {
    Arrays.sort(errors);
    double trust = trust(errors);
    double[] quantiles = new double[probabilities.length];
    for (int k = 0; k < quantiles.length; k++) {
      double gaussian =
          trust < 1 ? gaussianDeviation * NORMAL.inverseCumulativeProbability(probabilities[k]) : 0;
      double empirical = errors.length == 0 ? 0 : quantile(errors, probabilities[k]);
      quantiles[k] = trust * empirical + (1 - trust) * gaussian;
    }
    return quantiles;
  }

  /**
   * Returns the scenarios of one horizon, ascending. The errors are cut into parts of equal
   * probability, and each scenario is the mean of its part, so that rare large errors count fully.
   * Blended with the model's Gaussian distribution like {@link #quantiles}.
   *
   * @param errors actual minus forecast, on the scale; sorted by this method
   * @param gaussianDeviation the model's own standard error, on the scale
   */
  static double[] scenarios(double[] errors, double gaussianDeviation) {
    Arrays.sort(errors);
    double trust = trust(errors);
    double[] scenarios = new double[Forecast.SCENARIOS];
    for (int k = 0; k < scenarios.length; k++) {
      double gaussian = trust < 1 ? gaussianDeviation * gaussianMean(k) : 0;
      scenarios[k] = trust * partMean(errors, k) + (1 - trust) * gaussian;
    }
    return scenarios;
  }

  /** Sums differences from the part's first error, so that the mean of equal errors is exact. */
  private static double partMean(double[] sorted, int part) {
    if (sorted.length == 0) {
      return 0;
    }
    double size = (double) sorted.length / Forecast.SCENARIOS;
    double from = part * size;
    double to = Math.min(sorted.length, from + size);
    double least = sorted[(int) from];
    double sum = 0;
    double most = least;
    for (int i = (int) from; i < to; i++) {
      sum += (sorted[i] - least) * (Math.min(to, i + 1) - Math.max(from, i));
      most = sorted[i];
    }
    return Math.min(most, least + sum / size);
  }

  /** The mean of a standard normal variable between two quantiles: density difference over mass. */
  private static double gaussianMean(int part) {
    double from = density((double) part / Forecast.SCENARIOS);
    double to = density((part + 1.0) / Forecast.SCENARIOS);
    return (from - to) * Forecast.SCENARIOS;
  }

  private static double density(double probability) {
    return probability <= 0 || probability >= 1
        ? 0
        : NORMAL.density(NORMAL.inverseCumulativeProbability(probability));
  }

  private static double trust(double[] errors) {
    return Math.min(1, (double) errors.length / ENOUGH_ERRORS);
  }

  /**
   * Interpolation between order statistics at {@code p (n + 1)} (Hyndman and Fan 1996, type 6): for
   * exchangeable errors the next one is below it with probability p, which type 7 does not give.
   */
  private static double quantile(double[] sorted, double probability) {
    double position = probability * (sorted.length + 1) - 1;
    if (position <= 0) {
      return sorted[0];
    }
    if (position >= sorted.length - 1) {
      return sorted[sorted.length - 1];
    }
    int below = (int) position;
    return sorted[below] + (position - below) * (sorted[below + 1] - sorted[below]);
  }
}
