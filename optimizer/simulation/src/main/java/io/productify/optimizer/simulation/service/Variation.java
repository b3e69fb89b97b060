package io.productify.optimizer.simulation.service;

import java.util.SplittableRandom;

/**
 * A factor with the median 1 that drifts, spikes and follows the day. It depends only on a seed and
 * the time, so all runs of a world have the same course, whenever they begin.
 *
 * @param logDeviation the standard deviation of the logarithm of its drift
 * @param driftSeconds the time after which the drift has another value
 * @param spike the factor during a spike
 * @param byDay the factor at 14:00, divided by that at 02:00
 */
public record Variation(
    double logDeviation, int driftSeconds, double spikesADay, double spike, double byDay) {

  public static final Variation NONE = drifting(0, 60);

  private static final int DAY_SECONDS = 86_400;
  private static final int MEAN_SPIKE_SECONDS = 120;
  private static final int LONGEST_SPIKE_MINUTES = 15;

  public static Variation drifting(double logDeviation, int seconds) {
    return new Variation(logDeviation, seconds, 0, 1, 1);
  }

  public Variation spiking(double timesADay, double factor) {
    return new Variation(logDeviation, driftSeconds, timesADay, factor, byDay);
  }

  public Variation higherByDay(double factor) {
    return new Variation(logDeviation, driftSeconds, spikesADay, spike, factor);
  }

  double at(long seed, long epochSecond) {
    if (equals(NONE)) {
      return 1;
    }
    long knot = epochSecond / driftSeconds;
    double angle = Math.PI / 2 * Math.floorMod(epochSecond, driftSeconds) / driftSeconds;
    double drift =
        StrictMath.cos(angle) * normal(seed, knot) + StrictMath.sin(angle) * normal(seed, knot + 1);
    double day =
        StrictMath.cos(
            2 * Math.PI * Math.floorMod(epochSecond - 14 * 3600, DAY_SECONDS) / DAY_SECONDS);
    return StrictMath.exp(logDeviation * drift)
        * StrictMath.pow(byDay, day / 2)
        * (spikes(~seed, epochSecond) ? spike : 1);
  }

  private boolean spikes(long seed, long epochSecond) {
    for (int ago = 0; ago < LONGEST_SPIKE_MINUTES; ago++) {
      long minute = epochSecond / 60 - ago;
      SplittableRandom random = random(seed, minute);
      if (random.nextDouble() < spikesADay * 60 / DAY_SECONDS
          && epochSecond - 60 * minute
              < -MEAN_SPIKE_SECONDS * StrictMath.log(random.nextDouble())) {
        return true;
      }
    }
    return false;
  }

  /** The JDK's own normal draws differ between its versions. */
  private static double normal(long seed, long index) {
    SplittableRandom random = random(seed, index);
    return Math.sqrt(-2 * StrictMath.log(1 - random.nextDouble()))
        * StrictMath.cos(2 * Math.PI * random.nextDouble());
  }

  private static SplittableRandom random(long seed, long index) {
    return new SplittableRandom(new SplittableRandom(seed).nextLong() + index);
  }
}
