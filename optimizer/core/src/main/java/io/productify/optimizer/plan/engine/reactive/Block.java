package io.productify.optimizer.plan.engine.reactive;

import java.util.Locale;

/** Rule that prevented a change of the count. */
public enum Block {
  /** The policy contradicts itself. */
  INCOHERENT_POLICY,
  /** The policy is switched off. */
  DISABLED,
  /** No replica runs and none is desired. */
  STOPPED,
  /** Replicas are desired, but none stays up. */
  CRASH_LOOP,
  /** The cluster rejects allocations. */
  CLUSTER_FULL,
  /** Cooldown after a scale-up. */
  COOLDOWN_UP,
  /** Cooldown after a scale-down. */
  COOLDOWN_DOWN,
  /** Every trigger that fires is in its own cooldown. */
  TRIGGER_COOLDOWN,
  /** The replicas of the last scale-up have not shown yet that they help. */
  LAST_SCALE_UP,
  /** More replicas did not lower the signals of the triggers that fire. */
  INEFFECTIVE,
  /** The load has not been high for long enough. */
  UP_NOT_SUSTAINED,
  /** The count is the highest allowed. */
  AT_MAX,
  /** A signal that a scale-down needs is missing. */
  MISSING_SIGNAL,
  /** The load has not been low for long enough. */
  DOWN_NOT_SUSTAINED,
  /** The remaining replicas would use too much CPU. */
  SIMULATION_CPU,
  /** The replicas use too much memory for a scale-down. */
  SIMULATION_MEMORY,
  /** The responses are too slow for a scale-down. */
  SIMULATION_RESPONSE;

  /** Tells whether the application must not be scaled, regardless of its signals. */
  public boolean isGuard() {
    return switch (this) {
      case INCOHERENT_POLICY, DISABLED, STOPPED, CRASH_LOOP, CLUSTER_FULL -> true;
      default -> false;
    };
  }

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
