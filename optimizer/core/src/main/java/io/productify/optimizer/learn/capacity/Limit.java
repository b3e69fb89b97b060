package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.Work;

/**
 * A rate of one replica that was too much, although it was allowed. No time ends it. Immutable.
 *
 * @param rate 0 if none is known
 * @param request the usual work of a request when it was found
 * @param severe whether requests have both waited and failed
 */
record Limit(double rate, Work request, boolean severe) {
  static final Limit NONE = new Limit(0, Work.UNKNOWN, false);

  /** Work or sizes that differ by more than this factor are those of another release. */
  static final double SAME_SPEED = 1.25;

  boolean isKnown() {
    return rate > 0;
  }

  /** A replica that serves clearly more well is no longer the same. */
  Limit afterServing(double healthyRate) {
    return healthyRate > AllowedLoad.STEP * rate ? NONE : this;
  }

  /** A limit says nothing about larger replicas, or about requests that take far less work. */
  Limit at(Work now) {
    return request.ratios(now).anyMatch(ratio -> ratio >= SAME_SPEED) ? NONE : this;
  }

  Limit exchange(Checkpoint state) {
    return new Limit(
        state.number("rate", rate), request.exchange(state), state.flag("severe", severe));
  }
}
