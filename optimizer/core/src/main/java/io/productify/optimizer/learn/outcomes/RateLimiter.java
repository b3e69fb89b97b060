package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;

/**
 * A rate limiter that a verdict has found. Immutable.
 *
 * @param epochSecond time of the verdict; 0 if there is none
 * @param refused its refusals per second
 * @param load the load beside them
 */
record RateLimiter(long epochSecond, UsualLevel refused, UsualLevel load) {

  static final RateLimiter NONE = new RateLimiter(0, UsualLevel.NONE, UsualLevel.NONE);

  boolean isKnown() {
    return epochSecond > 0;
  }

  /**
   * Tells whether the refusals of an interval are its usual ones. A few may be a share of the load
   * rather than a rate.
   */
  boolean explains(Interval now) {
    double growth =
        now.load() > load.mean() && refused.mean() < RefusalEpisode.NOTABLE * load.mean()
            ? now.load() / load.mean()
            : 1;
    // Series that end without a stale marker repeat all their requests, which the load does not.
    double repeated = now.load() > 0 ? Math.max(1, now.requests() / now.load()) : 1;
    return now.refused() <= repeated * growth * (refused.mean() + refused.tolerance(now.seconds()));
  }

  /**
   * Follows an interval; while replicas are full only downwards, so that their refusals do not
   * creep in.
   */
  RateLimiter after(Interval now, boolean full, double memorySeconds) {
    boolean fallen = now.refused() < refused.mean() - refused.tolerance(now.seconds());
    return isKnown() && (fallen || !full)
        ? new RateLimiter(
            epochSecond,
            refused.after(now.refused(), now.seconds(), memorySeconds),
            load.after(now.load(), now.seconds(), memorySeconds))
        : this;
  }

  /**
   * Adds the refusals that a new verdict has found to be its own, and by how much they have varied.
   */
  RateLimiter with(RefusalEpisode.Mean more, double deviation, long verdictEpochSecond) {
    return new RateLimiter(
        verdictEpochSecond,
        new UsualLevel(
            refused.mean() + more.refused(),
            Math.max(deviation, refused.deviation()),
            more.seconds()),
        new UsualLevel(more.load(), 0, more.seconds()));
  }

  RateLimiter exchange(Checkpoint state) {
    return new RateLimiter(
        state.whole("at", epochSecond),
        refused.exchange(state.part("refused")),
        load.exchange(state.part("load")));
  }
}
