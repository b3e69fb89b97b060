package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Cap;

/**
 * The consequences of overloads at an allowed rate. Immutable.
 *
 * @param cap holds plans below the suspected rate for a time
 * @param timeMatters whether slower responses have overloaded replicas whose measured resources had
 *     room
 */
record Failures(Suspicion suspicion, Cap cap, Limit limit, boolean timeMatters) {
  static final Failures NONE = new Failures(Suspicion.NONE, Cap.NONE, Limit.NONE, false);

  /** Tells whether a failure is the second: near the suspected rate, or on the way back to it. */
  boolean isRepeatedAt(double rate) {
    return suspicion.isOpen()
        && !suspicion.atAnyRate()
        && (Suspicion.SAME_CAUSE * rate > suspicion.rate()
            || (cap.rate() > 0 && rate > AllowedLoad.STEP * cap.rate()));
  }

  /** Tells whether something that is not measured may fill first. */
  boolean suggestAHiddenLimit() {
    return suspicion.isOpen() || limit.isKnown();
  }

  Failures with(Suspicion other, Cap next) {
    return new Failures(other, next, limit, timeMatters);
  }

  Failures with(Cap other) {
    return with(suspicion, other);
  }

  Failures with(Limit other) {
    return new Failures(suspicion, cap, other, timeMatters);
  }

  Failures afterSlowResponses() {
    return new Failures(suspicion, cap, limit, true);
  }

  Failures exchange(Checkpoint state) {
    return new Failures(
        suspicion.exchange(state.part("bottleneck")),
        cap.exchange(state.part("cap")),
        limit.exchange(state.part("failed")),
        state.flag("time_matters", timeMatters));
  }
}
