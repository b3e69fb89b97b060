package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The lowest count to which another engine may scale down, judged by the current signals. */
final class ScaleDownFloor {

  /** If one of these rules answers, no replica is removed. */
  private static final List<Function<RuleInput, Optional<Recommendation>>> PREVENT_REMOVAL =
      List.of(
          Guards::incoherent,
          Guards::disabled,
          Guards::stopped,
          Guards::crashLoop,
          Emergency::clusterFull,
          Emergency::overCeiling,
          Cooldown::afterUp,
          ScaleDown::memoryTooFull,
          ScaleDown::responsesTooSlow);

  private ScaleDownFloor() {}

  static int of(RuleInput ruleInput) {
    boolean keepsAll =
        ScaleUpScore.of(ruleInput).any()
            // This must come before the other rules, which need the signals that it checks.
            || DownCondition.forbidsRemoval(ruleInput.signals(), ruleInput.policy())
            || PREVENT_REMOVAL.stream().anyMatch(rule -> rule.apply(ruleInput).isPresent());
    return keepsAll ? ruleInput.signals().total() : fewest(ruleInput);
  }

  /** Returns the fewest replicas whose mean CPU use stays below the bound for removals. */
  private static int fewest(RuleInput ruleInput) {
    Signals signals = ruleInput.signals();
    ReactivePolicy policy = ruleInput.policy();
    double load = signals.of(Signal.AVERAGE_CPU).orElseThrow() * signals.running();
    double bound = ScaleDown.MARGIN * policy.threshold(PolicyField.SCALE_UP_CPU_AVG);
    int kept = (int) Math.floor(load / bound) + 1;
    return Math.min(signals.total(), Math.max(policy.min(), kept));
  }
}
