package io.productify.optimizer.pipeline.nodes;

import java.time.Duration;

/**
 * Rules that keep the demand for nodes from changing too often.
 *
 * @param pendingCycles evaluations in a row that must see a waiting allocation before it counts
 * @param release the signal is lowered when no node was needed for this long
 * @param cooldown the signal is not raised twice within this time, because nodes take time to start
 * @param forget an application that is no longer evaluated counts for this long
 */
public record PoolRules(int pendingCycles, Duration release, Duration cooldown, Duration forget) {

  /** Three evaluations, one minute, five minutes, ten minutes. */
  public static final PoolRules DEFAULT =
      new PoolRules(3, Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(10));

  public PoolRules {
    if (pendingCycles < 1) {
      throw new IllegalArgumentException("pending cycles must be at least 1, was " + pendingCycles);
    }
    requireNotNegative("release", release);
    requireNotNegative("cooldown", cooldown);
    requireNotNegative("forget", forget);
  }

  private static void requireNotNegative(String name, Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException(name + " must be at least 0, was " + duration);
    }
  }
}
