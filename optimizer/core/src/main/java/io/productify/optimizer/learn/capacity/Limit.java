package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The lowest rate of one replica that was beyond the knee. It holds for a time, and is then tried
 * again.
 *
 * @param rate infinite if none is known
 * @param throughput the good answers per second that the replica gave at that rate
 * @param unloadedSeconds the unloaded response time of the replicas that had it
 */
record Limit(double rate, double throughput, double unloadedSeconds, Backoff backoff) {

  static final Limit NONE =
      new Limit(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, 0, Backoff.NONE);

  /** No count returns within this time to a rate that has done harm. */
  static final int FIRST_HOLD_SECONDS = 3600;

  /** For this time no higher rate is tried at all. */
  private static final int FRESH_SECONDS = 1800;

  /** Two rates within this factor are the same limit. */
  private static final double SAME_LIMIT = 1.1;

  /** No probe of a limit goes this far beyond it. */
  private static final double OTHER_LIMIT = 1.35;

  /** Replicas whose unloaded times differ by more than this factor are of another kind. */
  static final double SAME_SPEED = 1.25;

  boolean isKnown() {
    return Double.isFinite(rate);
  }

  /** Returns a limit that was just found. */
  static Limit of(double rate, double throughput, double unloadedSeconds, long epochSecond) {
    return new Limit(
        rate, throughput, unloadedSeconds, new Backoff(epochSecond, FIRST_HOLD_SECONDS));
  }

  /** Returns the lower of two limits. The same limit holds longer each time that it is found. */
  Limit and(Limit found) {
    long now = found.backoff.sinceEpochSecond();
    if (found.throughput > SAME_LIMIT * throughput && backoff.holds(now)) {
      return this;
    }
    return found.throughput * SAME_LIMIT < throughput || found.throughput > OTHER_LIMIT * throughput
        ? found
        : new Limit(
            Math.min(rate, found.rate),
            Math.min(throughput, found.throughput),
            found.unloadedSeconds,
            new Backoff(now, backoff.repeated(now, FIRST_HOLD_SECONDS).seconds()));
  }

  /** Returns the rate that the answers of full replicas show to be safe, while it holds; else 0. */
  double safeRate(long epochSecond) {
    return backoff.holds(epochSecond) && throughput < rate
        ? ProvenRate.SAFE_UTILIZATION * throughput
        : 0;
  }

  boolean isFresh(long epochSecond) {
    return isKnown() && Math.abs(epochSecond - backoff.sinceEpochSecond()) < FRESH_SECONDS;
  }

  /** A replica that serves more well than it could at this limit is no longer the same. */
  Limit served(double healthyRate, long epochSecond) {
    double margin = isFresh(epochSecond) ? SAME_LIMIT : ProvenRate.SAME_RATE;
    return healthyRate > margin * throughput ? NONE : this;
  }

  /** A limit says nothing about replicas that are much faster. */
  Limit at(double seconds) {
    return unloadedSeconds / seconds < SAME_SPEED ? this : NONE;
  }

  /**
   * Returns the highest rate that may be tried: well below a rate that still holds, and at most a
   * little beyond the throughput. After the hold each proof moves that bound, because the noise of
   * a service may be larger than one step.
   */
  double reach(double proven, long epochSecond) {
    double held = backoff.holds(epochSecond) ? rate : Double.POSITIVE_INFINITY;
    double below = Math.max((proven + held) / 2, held / SAME_LIMIT);
    double shown = backoff.holds(epochSecond) ? throughput : Math.max(throughput, proven);
    return isFresh(epochSecond) ? proven : Math.max(proven, Math.min(below, SAME_LIMIT * shown));
  }

  /** Returns it for an hour at which the same replicas usually take a multiple of the time. */
  Limit slowerBy(double factor) {
    return new Limit(rate, throughput, factor * unloadedSeconds, backoff);
  }

  Limit exchange(Checkpoint state) {
    double saved = state.number("rate", isKnown() ? rate : 0);
    Limit read =
        new Limit(
            saved,
            state.number("throughput", isKnown() ? throughput : saved),
            state.number("unloaded_seconds", unloadedSeconds),
            backoff.exchange(state));
    return saved > 0 ? read : NONE;
  }
}
