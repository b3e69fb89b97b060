package io.productify.optimizer.forecast.accuracy;

import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * Chooses the quantile to ask for, so that the wanted share of the steps lies under the upper band.
 * Each step above the band moves it up; each step under the band moves it down, by a ninth of that
 * if 90 % are wanted. Not thread-safe.
 *
 * <p>This is adaptive conformal inference (Gibbs and Candès 2021) on the normal scale. There, a
 * move changes the width of the band about equally at every level; on the scale of quantiles, a
 * move from 0.98 up would be half of the way to infinity. In the long run, the band has the wanted
 * coverage for any load, as long as the quantile stays within its limits.
 */
final class QuantileCalibrator {

  private static final double LOWEST = 0.5;
  private static final double HIGHEST = 0.999;

  /**
   * On public traces, 0.01 recovers too slowly after idle days, and 0.03 moves the band when
   * nothing is wrong.
   */
  private static final double GAIN = 0.02;

  private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);
  private static final double HIGHEST_DEVIATIONS = NORMAL.inverseCumulativeProbability(HIGHEST);

  private double shift;

  /** Learns whether a step was under its band, which was to hold with probability wanted. */
  void add(boolean held, double wanted) {
    double deviations = NORMAL.inverseCumulativeProbability(wanted);
    double moved = shift + GAIN * ((held ? 0 : 1) - (1 - wanted));
    shift = Math.max(-deviations, Math.min(HIGHEST_DEVIATIONS - deviations, moved));
  }

  /**
   * Returns the quantile to ask for.
   *
   * @param wanted at least 0.5, below 1
   * @return 0.5 to 0.999, or up to {@code wanted} if that is higher
   */
  double quantile(double wanted) {
    double moved =
        NORMAL.cumulativeProbability(NORMAL.inverseCumulativeProbability(wanted) + shift);
    return Math.max(LOWEST, Math.min(Math.max(HIGHEST, wanted), moved));
  }
}
