package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;

/**
 * The share of requests that is bad at any load, such as by a bug. While it is above the allowed
 * share, it is followed within minutes. Immutable.
 *
 * @param requests recent requests, in which earlier ones count less
 * @param bad the bad ones among them
 * @param heldUntilEpochSecond the end of the verdict of a trial in vain; 0 without one
 * @param triedShare the bad share that more replicas did not lower
 * @param triedFailedShare the part of it that was errors
 */
record Background(
    double requests,
    double bad,
    long heldUntilEpochSecond,
    double triedShare,
    double triedFailedShare) {

  static final Background NONE = new Background(0, 0, 0, 0, 0);

  private static final double USUAL_HALF_LIFE_SECONDS = 6 * 3600;
  private static final double HIGH_HALF_LIFE_SECONDS = 300;

  /** A harm that lasts is tried again after this time, which costs a few minutes of replicas. */
  private static final int HELD_SECONDS = 3600;

  /** A harm beyond this multiple of the tried one is another failure. */
  private static final double SAME_FAILURE = 2;

  /** Returns the background that a trial in vain has shown. */
  static Background shownBy(Sample sample, Objective objective) {
    return new Background(
        sample.requests(),
        sample.requests() * sample.badShare(objective),
        sample.endEpochSecond() + HELD_SECONDS,
        sample.badShare(objective),
        sample.failedShare());
  }

  double share() {
    return requests > 0 ? bad / requests : 0;
  }

  /** Tells whether it alone breaks the promise, so that no lack of replicas can be seen in it. */
  boolean isHigh(Objective objective) {
    return heldUntilEpochSecond > 0 && share() > objective.allowed();
  }

  /** Tells whether the harm of a sample is the one that more replicas did not help against. */
  boolean wasTried(Sample sample, Objective objective) {
    return wasTried(sample.failedShare(), objective)
        && sample.badShare(objective) <= SAME_FAILURE * triedShare;
  }

  /**
   * Does the same for errors alone. Half as many good answers as in the trial are another failure
   * too.
   */
  boolean wasTried(double failedShare, Objective objective) {
    double excess = failedShare - objective.allowed();
    return isHigh(objective)
        && excess <= SAME_FAILURE * triedFailedShare
        && SAME_FAILURE * (1 - excess) >= 1 - triedFailedShare;
  }

  /**
   * Drops a verdict whose time is over, or that lies in the future because the clock was set back.
   */
  Background at(long epochSecond) {
    long left = heldUntilEpochSecond - epochSecond;
    return heldUntilEpochSecond > 0 && (left <= 0 || left > 2 * HELD_SECONDS) ? NONE : this;
  }

  /** Adds a sample in which no replica was lacking. */
  Background after(Sample sample, Objective objective) {
    boolean high = isHigh(objective);
    double kept =
        Math.pow(0.5, sample.seconds() / (high ? HIGH_HALF_LIFE_SECONDS : USUAL_HALF_LIFE_SECONDS));
    // Only a trial can show a high background.
    double share =
        high
            ? Math.min(sample.badShare(objective), SAME_FAILURE * triedShare)
            : Math.min(sample.badShare(objective), objective.allowed() + 1 / sample.requests());
    Background next =
        new Background(
            kept * requests + sample.requests(),
            kept * bad + sample.requests() * share,
            heldUntilEpochSecond,
            triedShare,
            triedFailedShare);
    // The rest of a failure that has ended would hide a lack of replicas for hours.
    return high && !next.isHigh(objective) ? NONE : next;
  }

  Background exchange(Checkpoint state) {
    return new Background(
        state.number("requests", requests),
        state.number("bad", bad),
        state.whole("held_until", heldUntilEpochSecond),
        state.number("tried_share", triedShare),
        state.number("tried_failed_share", triedFailedShare));
  }
}
