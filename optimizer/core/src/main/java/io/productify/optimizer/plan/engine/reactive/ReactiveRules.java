package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The reactive rules in order of priority: the first rule that applies decides. Any trigger scales
 * up quickly. A scale-down is slow and needs every condition. In doubt the count stays or rises.
 */
public final class ReactiveRules {

  private interface Rule extends Function<RuleInput, Optional<Recommendation>> {}

  /** These come first, and also keep another engine from removing replicas. */
  private static final List<Rule> GUARDS =
      List.of(
          Guards::incoherent,
          Guards::disabled,
          Guards::stopped,
          Guards::crashLoop,
          Emergency::clusterFull,
          Emergency::overCeiling);

  private static final List<Rule> AFTER_GUARDS =
      List.of(
          ScaleDown::waitingInVain,
          Cooldown::afterUp,
          Cooldown::afterDown,
          ScaleDown::addedInVain,
          ScaleUp::triggered,
          ScaleDown::idle);

  private static final List<Rule> PREVENT_REMOVAL =
      List.of(Cooldown::afterUp, ScaleDown::memoryTooFull, ScaleDown::responsesTooSlow);

  private ReactiveRules() {}

  /** Returns the decision of the rules. */
  public static Recommendation evaluate(RuleInput ruleInput) {
    return first(GUARDS, ruleInput).or(() -> first(AFTER_GUARDS, ruleInput)).orElseThrow();
  }

  private static Optional<Recommendation> first(List<Rule> rules, RuleInput ruleInput) {
    return rules.stream().map(rule -> rule.apply(ruleInput)).flatMap(Optional::stream).findFirst();
  }

  /** Tells whether a trigger that may help asks for replicas, so that the load counts as high. */
  static boolean upConditionsMet(Signals signals, ReactivePolicy policy, Timers timers) {
    return Arrays.stream(Trigger.values())
        .anyMatch(trigger ->
            timers.ineffective(trigger).isEmpty() && trigger.overage(signals, policy).isPresent());
  }

  /**
   * Returns the lowest count to which another engine may scale down. The load need not have been
   * low for any time, but the remaining replicas must be able to take it over.
   *
   * @return the current total if no replica may be removed
   */
  public static int lowestSafeCount(RuleInput ruleInput) {
    Signals signals = ruleInput.signals();
    ReactivePolicy policy = ruleInput.policy();
    if (ScaleUpScore.of(ruleInput).any()
        // This must come before the other rules, which need the signals that it checks.
        || DownCondition.forbidsRemoval(signals, policy)
        || first(GUARDS, ruleInput).or(() -> first(PREVENT_REMOVAL, ruleInput)).isPresent()) {
      return signals.total();
    }
    // The fewest replicas whose mean CPU use stays below the bound for removals.
    double load = signals.of(Signal.AVERAGE_CPU).orElseThrow() * signals.running();
    double bound = ScaleDown.MARGIN * policy.threshold(PolicyField.SCALE_UP_CPU_AVG);
    return Math.min(signals.total(), Math.max(policy.min(), (int) Math.floor(load / bound) + 1));
  }

  /**
   * Returns all that prevents a scale-down even if the CPU is idle. While replicas warm up, it is
   * not known.
   *
   * @param planned whether another engine plans the scale-down
   */
  public static List<Recommendation> scaleDownBlockers(RuleInput ruleInput, boolean planned) {
    Signals signals = ruleInput.signals();
    if (signals.warm() < signals.running()) {
      return List.of();
    }
    Signals idle = signals;
    for (Signal cpu : List.of(Signal.AVERAGE_CPU, Signal.MAX_CPU)) {
      idle = signals.of(cpu).isPresent() ? idle.with(cpu, 0) : idle;
    }
    List<Recommendation> blockers = new ArrayList<>();
    Guards.incoherent(ruleInput).or(() -> Guards.disabled(ruleInput)).ifPresent(blockers::add);
    Set<DownCondition> others = EnumSet.of(DownCondition.ABOVE_THE_LOWEST);
    if (planned && signals.of(ruleInput.policy().averageMemory()).isPresent()) {
      others.add(DownCondition.AVERAGE_MEMORY_LOW);
      ScaleDown.memoryTooFull(ruleInput).ifPresent(blockers::add);
    }
    if (planned && signals.of(Signal.RESPONSE_MS).isPresent()) {
      others.add(DownCondition.RESPONSES_FAST);
      ScaleDown.responsesTooSlow(ruleInput).ifPresent(blockers::add);
    }
    blockers.addAll(DownCondition.unmetBut(others, idle, ruleInput.policy()));
    return blockers.stream().distinct().toList();
  }

  /** Returns the need of replicas that have waited for a node too long, also during a cooldown. */
  public static Optional<NodeNeed> stuck(RuleInput ruleInput) {
    return ScaleUp.stuck(ruleInput);
  }
}
