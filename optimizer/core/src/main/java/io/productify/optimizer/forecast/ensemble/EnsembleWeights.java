package io.productify.optimizer.forecast.ensemble;

import java.util.Arrays;

/**
 * The weight of each member at each horizon. A weight is a negative power of the member's mean
 * absolute error in a {@link Replay}.
 *
 * <pre>
 *   weight(member, h) ~ votes(member) * error(member, h)^-POWER
 * </pre>
 *
 * <p>Weights that are fitted, by stacking or by exponentiated gradient, follow the noise.
 *
 * @param horizons replayed horizons, steps, ascending
 * @param weights {@code [horizon][member]}, each row adding up to 1, or zeros if no member could be
 *     judged
 */
record EnsembleWeights(int[] horizons, double[][] weights) {

  /** Of the powers from 4 to 12, this has the best mean and worst case on nine public traces. */
  static final double POWER = 6;

  /** Errors below this share of the load's level count as equal. */
  private static final double NEGLIGIBLE = 1e-9;

  /**
   * Returns the weights of all members.
   *
   * @param level of the load, on the scale
   */
  static EnsembleWeights weighted(Replay replay, double level) {
    double negligible = Math.max(Double.MIN_NORMAL, NEGLIGIBLE * level);
    double[][] errors = replay.meanErrors();
    double[][] weights = new double[errors.length][];
    for (int h = 0; h < weights.length; h++) {
      double[] found = weights(replay, errors[h], negligible);
      boolean judged = Arrays.stream(found).anyMatch(weight -> weight > 0);
      weights[h] = judged || h == 0 ? found : weights[h - 1];
    }
    return new EnsembleWeights(replay.horizons(), weights);
  }

  private static double[] weights(Replay replay, double[] errors, double negligible) {
    double least = Arrays.stream(errors).filter(Double::isFinite).min().orElse(Double.NaN);
    double[] weights = new double[errors.length];
    double total = 0;
    for (int member = 0; member < errors.length; member++) {
      if (Double.isFinite(errors[member])) {
        double ratio = (least + negligible) / (errors[member] + negligible);
        weights[member] = replay.votes(member) * Math.pow(Math.max(NEGLIGIBLE, ratio), POWER);
        total += weights[member];
      }
    }
    for (int member = 0; member < weights.length; member++) {
      weights[member] = total > 0 ? weights[member] / total : 0;
    }
    return weights;
  }

  /** Returns weights that are all on the best member of each horizon. */
  EnsembleWeights best() {
    double[][] best = new double[weights.length][];
    for (int h = 0; h < best.length; h++) {
      int first = 0;
      for (int member = 1; member < weights[h].length; member++) {
        first = weights[h][member] > weights[h][first] ? member : first;
      }
      best[h] = all(first);
    }
    return new EnsembleWeights(horizons, best);
  }

  /** Returns weights that are all on one member. */
  EnsembleWeights only(int member) {
    double[][] only = new double[weights.length][];
    Arrays.fill(only, all(member));
    return new EnsembleWeights(horizons, only);
  }

  private double[] all(int member) {
    double[] row = new double[weights[0].length];
    row[member] = 1;
    return row;
  }

  /**
   * Returns the weights at a horizon. They are interpolated between the replayed horizons, and stay
   * the same after the last one.
   */
  double[] at(int horizonSteps) {
    double[] atHorizon = new double[weights[0].length];
    Arrays.setAll(
        atHorizon, member -> Replay.interpolate(horizons, horizonSteps, h -> weights[h][member]));
    return atHorizon;
  }

  /**
   * Returns the weighted mean of the members' forecasts, without missing ones. If all remaining
   * weights are zero, it is the plain mean; without any forecast it is {@code NaN}.
   */
  static double combine(double[] weights, double[] forecasts) {
    double sum = 0;
    double total = 0;
    double plain = 0;
    int known = 0;
    for (int member = 0; member < weights.length; member++) {
      if (Double.isFinite(forecasts[member])) {
        sum += weights[member] * forecasts[member];
        total += weights[member];
        plain += forecasts[member];
        known++;
      }
    }
    return total > 0 ? sum / total : plain / known;
  }
}
