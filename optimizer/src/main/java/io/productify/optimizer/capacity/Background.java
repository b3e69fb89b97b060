package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;

/**
 * The share of requests that is bad at any load, such as by a bug. While it is above the allowed
 * share, it is followed within minutes. Immutable.
 *
 * @param requests recent requests, in which earlier ones count less
 * @param bad the bad ones among them
 * @param heldUntilEpochSecond until when all harm counts as background, after a trial in vain
 */
record Background(double requests, double bad, long heldUntilEpochSecond) {

  static final Background NONE = new Background(0, 0, 0);

  private static final double USUAL_HALF_LIFE_SECONDS = 6 * 3600;
  private static final double HIGH_HALF_LIFE_SECONDS = 300;
  private static final int HELD_SECONDS = 1800;

  /** Returns the background that a trial in vain has shown. */
  static Background shownBy(Sample sample, Objective objective) {
    return new Background(
        sample.requests(),
        sample.requests() * sample.badShare(objective),
        sample.endEpochSecond() + HELD_SECONDS);
  }

  double share() {
    return requests > 0 ? bad / requests : 0;
  }

  /** Tells whether it alone breaks the promise, so that no lack of replicas can be seen in it. */
  boolean isHigh(Objective objective) {
    return heldUntilEpochSecond > 0 && share() > objective.allowed();
  }

  boolean isHeld(Sample sample, Objective objective) {
    return isHigh(objective) && sample.endEpochSecond() < heldUntilEpochSecond;
  }

  /** Adds a sample in which no replica was lacking. */
  Background after(Sample sample, Objective objective) {
    boolean high = isHigh(objective);
    double kept =
        Math.pow(0.5, sample.seconds() / (high ? HIGH_HALF_LIFE_SECONDS : USUAL_HALF_LIFE_SECONDS));
    // Only a trial can show a high background.
    double share =
        high
            ? sample.badShare(objective)
            : Math.min(sample.badShare(objective), objective.allowed() + 1 / sample.requests());
    Background next =
        new Background(
            kept * requests + sample.requests(),
            kept * bad + sample.requests() * share,
            heldUntilEpochSecond);
    // The rest of a failure that has ended would hide a lack of replicas for hours.
    return high && !next.isHigh(objective) ? NONE : next;
  }

  Background exchange(Checkpoint state) {
    return new Background(
        state.number(requests), state.number(bad), state.whole(heldUntilEpochSecond));
  }
}
