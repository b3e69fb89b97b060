package io.productify.optimizer.plan.safety;

import java.util.Optional;

/**
 * The memory of a replica at the lowest and the highest rate of the last day, and the rate that the
 * line through both allows. Immutable.
 *
 * @param replicas the count of the last plan
 * @param changedEpochSecond since when it runs
 */
public record MemoryByRate(Reading low, Reading high, int replicas, long changedEpochSecond) {
  public static final MemoryByRate NONE =
      new MemoryByRate(new Reading(0, 0, 0), new Reading(0, 0, 0), 0, 0);

  /** Memory shows most of a new count after this time. */
  public static final int SETTLING_SECONDS = 180;

  private static final double LIMIT_SHARE = 0.9;

  /** Memory varies by this share of its limit at any rate. */
  private static final double NOISE = 0.02;

  /** A count that has fallen in a dip of the load stays, so it must bear this multiple of it. */
  private static final double LOAD_NOISE = 1.05;

  private static final double SAME_RATE = 1.03;
  private static final int LIFETIME_SECONDS = 86_400;

  /** The share of its limit that a replica uses at a rate. */
  public record Reading(double rate, double share, long epochSecond) {
    private boolean holds(long now) {
      return rate > 0 && Math.abs(now - epochSecond) < LIFETIME_SECONDS;
    }
  }

  /**
   * Adds the reading of a plan, if its count has settled.
   *
   * @param load the mean of the settling time
   * @param share empty if memory or its limit is not measured
   */
  public MemoryByRate after(int running, double load, Optional<Double> share, long epochSecond) {
    long changed = running == replicas || replicas == 0 ? changedEpochSecond : epochSecond;
    boolean settled =
        Math.abs(epochSecond - changed) >= SETTLING_SECONDS || !high.holds(epochSecond);
    if (!settled || share.isEmpty() || running == 0 || !(load > 0)) {
      return new MemoryByRate(low, high, running, changed);
    }
    Reading now = new Reading(load / running, share.get(), epochSecond);
    double lowest = low.holds(epochSecond) ? Math.min(low.rate, now.rate) : now.rate;
    // More memory at a lower rate is that of another release.
    boolean higher =
        now.rate >= high.rate
            || now.share > high.share + (SAME_RATE * now.rate >= high.rate ? 0 : NOISE);
    return new MemoryByRate(
        now.rate <= SAME_RATE * lowest ? new Reading(lowest, now.share, epochSecond) : low,
        higher || !high.holds(epochSecond) ? now : high,
        running,
        changed);
  }

  /** Returns the fewest replicas to which a count may fall at a load; 0 without a reading. */
  public int floor(double load, long epochSecond) {
    if (!high.holds(epochSecond)) {
      return 0;
    }
    double proportional = high.rate * LIMIT_SHARE / high.share;
    double range = high.rate / low.rate;
    if (high.share - low.share > NOISE && range > SAME_RATE) {
      double slope = (high.share - low.share) / (high.rate - low.rate);
      // While memory may still be rising, a step goes only half of the way.
      double way = Math.abs(epochSecond - changedEpochSecond) < 3 * SETTLING_SECONDS ? 0.5 : 1;
      return count(
          load,
          Math.max(low.rate, (high.rate + way * (LIMIT_SHARE - high.share) / slope) / LOAD_NOISE));
    }
    // It may not rise at all, as in a heap that is always full. One replica tells, and then steps
    // as long as the range.
    int known = (int) Math.round(load / high.rate);
    return Math.max(0, Math.min(known - 1, count(load, Math.max(proportional, high.rate * range))));
  }

  private static int count(double load, double rate) {
    return (int) Math.ceil(load / rate);
  }
}
