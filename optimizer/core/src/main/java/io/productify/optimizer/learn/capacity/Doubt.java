package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * A shortage at a rate that had been served well. A dependency may have recovered just as the
 * replicas of its trial came, so the capacity falls only if their removal brings the harm back.
 *
 * @param provenRate the proven rate before it; 0 without a doubt
 * @param epochSecond the end of its last trial
 */
record Doubt(Sample harm, double provenRate, long epochSecond) {

  static final Doubt NONE = new Doubt(Sample.NONE, 0, 0);

  boolean isOpen() {
    return provenRate > 0;
  }

  /** Tells whether the replicas of its trial still stay. */
  boolean holds(long now) {
    return isOpen() && Math.abs(now - epochSecond) < Trial.DEADLINE_SECONDS / 2;
  }

  boolean isOverdue(long now) {
    return isOpen() && Math.abs(now - epochSecond) > Duration.ofHours(1).toSeconds();
  }

  Doubt renewed(long now) {
    return new Doubt(harm, provenRate, now);
  }

  /** Tells whether a window has served the harmful rate well. */
  boolean isRefutedBy(Sample healthy) {
    return isOpen() && CapacityModel.SAME * healthy.rate() >= harm.rate();
  }

  /** Tells whether a harm at a lower rate is no milder, so that neither has come from the rate. */
  boolean isRepeatedBy(Sample other, Objective objective) {
    return isOpen() && !new Knee(other, objective).isClearlyPassed(harm);
  }

  Doubt exchange(Checkpoint state) {
    return new Doubt(
        harm.exchange(state, "harm"),
        state.number("proven_rate", provenRate),
        state.whole("since", epochSecond));
  }
}
