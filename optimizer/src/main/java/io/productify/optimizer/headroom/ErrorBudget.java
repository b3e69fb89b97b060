package io.productify.optimizer.headroom;

/**
 * The load of the last 30 days, and the part of it that replicas had the capacity to serve, in
 * slots of six hours. Not thread-safe.
 */
final class ErrorBudget {

  private static final int SLOT_SECONDS = 6 * 3600;
  private static final int SLOTS_PER_DAY = 4;
  private static final int MOST_DAYS = 30;

  private final float[] load = new float[MOST_DAYS * SLOTS_PER_DAY];
  private final float[] unserved = new float[load.length];

  /** The part of the unserved requests that more headroom would have served. */
  private final float[] avoidable = new float[load.length];

  private long newest = Long.MIN_VALUE;
  private long newPeakSlot = Long.MIN_VALUE;
  private double allRequests;
  private double allMissed;

  /**
   * Adds a step.
   *
   * @param requests requests of the step
   * @param missed requests for which no replica had capacity
   * @param atFault the part of them that an allowed count could have served
   */
  void add(long epochSecond, double requests, double missed, double atFault) {
    long slot = Math.floorDiv(epochSecond, SLOT_SECONDS);
    if (newest == Long.MIN_VALUE) {
      newest = slot;
    }
    for (long next = Math.max(newest + 1, slot - load.length + 1); next <= slot; next++) {
      load[index(next)] = 0;
      unserved[index(next)] = 0;
      avoidable[index(next)] = 0;
    }
    newest = Math.max(newest, slot);
    allRequests += requests;
    allMissed += missed;
    load[index(newest)] += (float) requests;
    unserved[index(newest)] += (float) missed;
    avoidable[index(newest)] += (float) atFault;
  }

  /**
   * Saves the slots, or takes over the saved ones. The two counts of all requests stay, because
   * they belong to this instance.
   */
  void exchange(Checkpoint state) {
    newest = state.whole(newest);
    newPeakSlot = state.whole(newPeakSlot);
    state.all(load);
    state.all(unserved);
    state.all(avoidable);
  }

  /** Notes that the newest step missed a load above all earlier ones. */
  void missedNewPeak() {
    newPeakSlot = newest;
  }

  /** Tells whether a load above all earlier ones was missed in the last days. */
  boolean hasMissedNewPeak(int windowDays) {
    return newPeakSlot + (long) windowDays * SLOTS_PER_DAY > newest;
  }

  private int index(long slot) {
    return (int) Math.floorMod(slot, (long) load.length);
  }

  /**
   * Returns the share of the error budget that was used for want of headroom, 0 for none, 1 for all
   * of it. The days that are not known yet count as if they had used their part.
   *
   * @param serviceLevel percent
   */
  double used(double serviceLevel, int windowDays) {
    double requests = 0;
    double missed = 0;
    int known = 0;
    for (int back = 0; back < windowDays * SLOTS_PER_DAY && newest != Long.MIN_VALUE; back++) {
      requests += load[index(newest - back)];
      missed += avoidable[index(newest - back)];
      known += load[index(newest - back)] > 0 ? 1 : 0;
    }
    double share = (double) known / (windowDays * SLOTS_PER_DAY);
    return requests > 0 ? 1 - share + share * missed / requests / (1 - serviceLevel / 100) : 1;
  }

  /**
   * Returns the promise with what was kept of it.
   *
   * @param serviceLevel percent
   * @param learning whether less than two days of load are known
   */
  SloStatus slo(double serviceLevel, int windowDays, boolean learning) {
    double requests = 0;
    double missed = 0;
    for (int back = 0; back < windowDays * SLOTS_PER_DAY && newest != Long.MIN_VALUE; back++) {
      requests += load[index(newest - back)];
      missed += unserved[index(newest - back)];
    }
    double share = requests > 0 ? missed / requests : 0;
    return new SloStatus(
        serviceLevel,
        windowDays,
        100 * (1 - share),
        1 - share / (1 - serviceLevel / 100),
        learning,
        allRequests,
        allMissed);
  }

  /**
   * Returns the unserved share of each day (UTC) up to a moment; {@code NaN} for a day without
   * load.
   */
  double[] unservedByDay(int days, long epochSecond) {
    double[] shares = new double[days];
    long today = Math.floorDiv(epochSecond, SLOT_SECONDS * SLOTS_PER_DAY);
    for (int day = 0; day < days; day++) {
      long first = (today + 1 - days + day) * SLOTS_PER_DAY;
      double requests = 0;
      double missed = 0;
      for (long slot = first; slot < first + SLOTS_PER_DAY && slot <= newest; slot++) {
        requests += load[index(slot)];
        missed += unserved[index(slot)];
      }
      shares[day] = missed / requests;
    }
    return shares;
  }
}
