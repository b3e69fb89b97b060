package io.productify.optimizer.plan.engine.reactive;

import java.util.Locale;

/**
 * Replicas that an application needs and that the cluster has no room for.
 *
 * @param kind why there is no room
 * @param replicas how many replicas, at least 1
 */
public record NodeNeed(Kind kind, int replicas) {

  /** Reason why the cluster cannot run more replicas. */
  public enum Kind {
    /** The cluster rejected allocations. */
    REJECTED,
    /** Allocations have waited for a node too long. */
    PENDING_STUCK,
    /** The plans need more room before a new node could start. */
    FORECAST,
    /** The count has reached the highest count, or is about to. */
    AT_MAX
  }

  public NodeNeed {
    if (replicas < 1) {
      throw new IllegalArgumentException("replicas must be at least 1, was " + replicas);
    }
  }

  /** Returns the need in words: {@code rejected: 3 replicas}. */
  public String text() {
    String why = kind.name().toLowerCase(Locale.ROOT);
    return "%s: %d %s".formatted(why, replicas, replicas == 1 ? "replica" : "replicas");
  }
}
