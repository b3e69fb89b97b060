package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.engine.policy.Limits;

/**
 * The current replicas, and how much their number may change.
 *
 * @param running replicas running now, at least 0; may lie outside the limits
 * @param pending replicas requested and not running yet, at least 0
 * @param limits allowed counts
 * @param ramp largest change in one step
 */
public record Fleet(int running, int pending, Limits limits, Ramp ramp) {

  public Fleet {
    if (running < 0 || pending < 0) {
      throw new IllegalArgumentException(
          "replicas must be at least 0, were running %d, pending %d".formatted(running, pending));
    }
  }

  /** Returns the first count of a plan: the allowed count nearest to the running replicas. */
  public int start() {
    return limits.clamp(running);
  }

  /**
   * Returns how much the pending replicas will raise the count above the start, within the limits.
   */
  public int arriving() {
    return Math.max(0, limits.clamp(withPending()) - start());
  }

  /** Returns the running and pending replicas, without those above the highest count. */
  public int withPending() {
    long all = Math.min(limits.ceiling(), (long) running + pending);
    return (int) Math.max(running, all);
  }

  /** Returns the highest count that the ramp and the limits allow now. */
  public int highestNext() {
    return Math.max(withPending(), limits.clamp(running + ramp.maxUp()));
  }

  /** Returns these replicas with a minimum of at least 1. */
  public Fleet withAtLeastOne() {
    return new Fleet(
        running,
        pending,
        limits.min() > 0 ? limits : new Limits(limits.clamp(1), limits.max()),
        ramp);
  }
}
