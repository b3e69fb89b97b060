package io.productify.optimizer.engine.reactive;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The reactive rules in order of priority: the first rule that applies decides. Any trigger scales
 * up quickly. A scale-down is slow and needs every condition. In doubt the count stays or rises.
 */
public final class ReactiveRules {

  private static final List<Function<RuleInput, Optional<Recommendation>>> IN_ORDER =
      List.of(
          Guards::incoherent,
          Guards::disabled,
          Guards::stopped,
          Guards::crashLoop,
          Emergency::clusterFull,
          Emergency::overCeiling,
          ScaleDown::waitingInVain,
          Cooldown::afterUp,
          Cooldown::afterDown,
          ScaleUp::triggered,
          ScaleDown::idle);

  private ReactiveRules() {}

  /** Returns the decision of the rules. */
  public static Recommendation evaluate(RuleInput ruleInput) {
    return IN_ORDER.stream()
        .map(rule -> rule.apply(ruleInput))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow();
  }

  /** Tells whether any trigger asks for replicas, so that the load counts as high. */
  public static boolean upConditionsMet(Signals signals, ReactivePolicy policy) {
    return ScaleUpScore.of(new RuleInput(signals, policy, Timers.FRESH)).any();
  }

  /** Tells whether every condition for a scale-down holds, so that the load counts as low. */
  public static boolean downConditionsMet(Signals signals, ReactivePolicy policy) {
    return DownCondition.firstUnmet(signals, policy).isEmpty();
  }

  /**
   * Returns the lowest count to which another engine may scale down. The load need not have been
   * low for any time, but the remaining replicas must be able to take it over.
   *
   * @return the current total if no replica may be removed
   */
  public static int lowestSafeCount(RuleInput ruleInput) {
    return ScaleDownFloor.of(ruleInput);
  }

  /** Returns the need of replicas that have waited for a node too long, also during a cooldown. */
  public static Optional<NodeNeed> stuck(RuleInput ruleInput) {
    return ScaleUp.stuck(ruleInput);
  }
}
