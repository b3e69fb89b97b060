package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Rules that ignore cooldowns and do not wait for the load to last. */
final class Emergency {

  private static final double CPU_PERCENT = 95;
  private static final double MEMORY_PERCENT = 92;
  private static final int STEP = 3;

  private Emergency() {}

  /** A cluster that rejects allocations needs nodes, not more allocations. */
  static Optional<Recommendation> clusterFull(RuleInput ruleInput) {
    double rejected = ruleInput.signals().of(Signal.REJECTED).orElse(0);
    if (rejected <= 0) {
      return Optional.empty();
    }
    int replicas = (int) Math.ceil(rejected);
    String text = "the cluster is full: %d allocations rejected".formatted(replicas);
    return Optional.of(
        Recommendation.blocked(Block.CLUSTER_FULL, ScaleUpScore.of(ruleInput), text)
            .needing(Optional.of(new NodeNeed(NodeNeed.Kind.REJECTED, replicas))));
  }

  static boolean exceeds(Trigger trigger, Signals signals, ReactivePolicy policy) {
    return switch (trigger) {
      case MAX_CPU -> signals.exceeds(Signal.MAX_CPU, CPU_PERCENT);
      case MAX_MEMORY -> signals.exceeds(policy.maxMemory(), MEMORY_PERCENT);
      default -> false;
    };
  }

  /** Tells whether the replicas of an emergency wait for a node, start or warm up. */
  static boolean isUnderWay(RuleInput ruleInput) {
    return ruleInput.timers().trials().values().stream()
        .filter(TriggerReadings::emergency)
        .map(TriggerReadings::trial)
        .anyMatch(last -> last.isOpen() && ruleInput.signals().warm() < last.to());
  }

  /** One emergency follows another only after the replicas of the first have helped. */
  static Optional<Recommendation> overCeiling(RuleInput ruleInput) {
    Signals signals = ruleInput.signals();
    Map<Trigger, TriggerReadings> trials = ruleInput.timers().trials();
    Set<Trigger> over = EnumSet.allOf(Trigger.class);
    over.removeIf(trigger -> !exceeds(trigger, signals, ruleInput.policy()));
    trials.forEach((trigger, readings) -> {
      if (readings.emergency() || readings.trial().isIneffective()) {
        over.remove(trigger);
      }
    });
    if (over.isEmpty() || isUnderWay(ruleInput)) {
      return Optional.empty();
    }
    // These triggers count here even during their own cooldown.
    double score = Math.max(ScaleUpScore.of(ruleInput).value(), ScaleUpScore.STRONG);
    return Optional.of(
        ScaleUp.bounded(ruleInput, new ScaleUpScore(score, over, Set.of()), STEP, "emergency"));
  }
}
