package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.policy.Limits;

/**
 * The answer without a plan: the current count within the limits, or one replica if there is load
 * and none runs. Its cases are in {@code docs/contract/fallback-cases.json}.
 */
public final class FallbackPolicy {

  private FallbackPolicy() {}

  /**
   * Returns the safe count.
   *
   * @param currentReplicas running replicas
   * @param demandPresent whether there is load
   */
  public static int count(int currentReplicas, boolean demandPresent, Limits limits) {
    int wanted = currentReplicas == 0 && demandPresent ? 1 : currentReplicas;
    return limits.clamp(wanted);
  }
}
