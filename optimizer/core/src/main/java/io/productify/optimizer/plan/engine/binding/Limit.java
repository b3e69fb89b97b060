package io.productify.optimizer.plan.engine.binding;

import java.util.Locale;

/** The limits on a plan. */
public enum Limit {
  /** Lowest allowed count. */
  MIN,
  /** Highest allowed count. */
  MAX,
  /** Maximum number of replicas added in one step. */
  RAMP_UP,
  /** Maximum number of replicas removed in one step. */
  RAMP_DOWN,
  /** Cost budget over the horizon. */
  BUDGET,
  /** Minimum count in the last step, so that a plan does not end with too few replicas. */
  TERMINAL;

  /** Returns the name in the explanation. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
