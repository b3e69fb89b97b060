package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The lowest rate of one replica that was beyond the knee. It holds for a time, and is then tried
 * again.
 *
 * @param rate infinite if none is known
 * @param unloadedSeconds the unloaded response time of the replicas that had it
 */
record Limit(double rate, double unloadedSeconds, Backoff backoff) {

  static final Limit NONE = new Limit(Double.POSITIVE_INFINITY, 0, Backoff.NONE);

  boolean isKnown() {
    return Double.isFinite(rate);
  }

  /** Returns the limit after a rate beyond the knee. A much higher or lower one repeats nothing. */
  Limit found(Sample beyond, double seconds) {
    double step = 1 + CapacityModel.STEP;
    Backoff earlier = beyond.rate() * step > rate ? backoff : Backoff.NONE;
    return beyond.rate() > step * rate
        ? this
        : new Limit(
            Math.min(rate, beyond.rate()),
            seconds,
            earlier.repeated(beyond.endEpochSecond(), Trial.DEADLINE_SECONDS));
  }

  /** Returns the limit after a healthy rate, which must exceed it by a step while it holds. */
  Limit served(double healthyRate, long epochSecond) {
    double margin = backoff.holds(epochSecond) ? 1 + CapacityModel.STEP : CapacityModel.SAME;
    return healthyRate > margin * rate ? NONE : this;
  }

  /** A limit says nothing about replicas that are much faster or slower. */
  Limit at(double seconds) {
    return Math.min(seconds / unloadedSeconds, unloadedSeconds / seconds) > Trial.RELIEVED
        ? this
        : NONE;
  }

  Limit exchange(Checkpoint state) {
    double saved = state.number("rate", isKnown() ? rate : 0);
    Limit read =
        new Limit(
            saved, state.number("unloaded_seconds", unloadedSeconds), backoff.exchange(state));
    return saved > 0 ? read : NONE;
  }
}
