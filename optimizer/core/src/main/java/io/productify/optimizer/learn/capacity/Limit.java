package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.Work;
import java.time.Duration;

/**
 * A rate of one replica that was too much, although it was allowed. No time ends it. Immutable.
 *
 * @param rate 0 if none is known
 * @param request the usual work of a request when it was found
 * @param severe whether requests have both waited and failed
 * @param share the part of an earlier proof that it has left; 1 if its rate was never served well
 * @param epochSecond when it was found
 */
record Limit(double rate, Work request, boolean severe, double share, long epochSecond) {
  static final Limit NONE = new Limit(0, Work.UNKNOWN, false, 1, 0);

  /** Work or sizes that differ by more than this factor are those of another release. */
  static final double SAME_SPEED = 1.25;

  boolean isKnown() {
    return rate > 0;
  }

  /**
   * Tells whether the same trouble at a far lower rate would show that the rate was not its cause.
   */
  boolean isInDoubt(long now) {
    return share < 1 && Math.abs(now - epochSecond) < Duration.ofHours(1).toSeconds();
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
        state.number("rate", rate),
        request.exchange(state),
        state.flag("severe", severe),
        state.number("share", share),
        state.whole("since", epochSecond));
  }
}
