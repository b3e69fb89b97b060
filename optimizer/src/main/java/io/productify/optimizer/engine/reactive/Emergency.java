package io.productify.optimizer.engine.reactive;

import io.productify.optimizer.metrics.Signal;
import java.util.EnumSet;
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

  static Optional<Recommendation> overCeiling(RuleInput ruleInput) {
    Set<Trigger> over = EnumSet.noneOf(Trigger.class);
    Signals signals = ruleInput.signals();
    if (signals.exceeds(Signal.MAX_CPU, CPU_PERCENT)) {
      over.add(Trigger.MAX_CPU);
    }
    if (signals.exceeds(ruleInput.policy().maxMemory(), MEMORY_PERCENT)) {
      over.add(Trigger.MAX_MEMORY);
    }
    if (over.isEmpty()) {
      return Optional.empty();
    }
    // These triggers count here even during their own cooldown.
    double score = Math.max(ScaleUpScore.of(ruleInput).value(), ScaleUpScore.STRONG);
    return Optional.of(
        ScaleUp.bounded(ruleInput, new ScaleUpScore(score, over, Set.of()), STEP, "emergency"));
  }
}
