package io.productify.optimizer.plan.engine.reactive;

import java.util.Optional;
import java.util.Set;

/**
 * The answer of the reactive rules.
 *
 * @param change replicas to add; below 0 replicas to remove
 * @param blockedBy the rule that prevented a change; empty if none did
 * @param score strength of the scale-up signal, 0 to 1; also set when nothing changes, for tuning
 * @param fired the triggers that ask for replicas
 * @param text the reason, one sentence for an operator
 * @param nodeNeed replicas that need more nodes, if there are any
 */
public record Recommendation(
    int change,
    Optional<Block> blockedBy,
    double score,
    Set<Trigger> fired,
    String text,
    Optional<NodeNeed> nodeNeed) {

  public Recommendation {
    fired = Set.copyOf(fired);
  }

  static Recommendation blocked(Block block, String text) {
    return blocked(block, ScaleUpScore.NONE, text);
  }

  static Recommendation blocked(Block block, ScaleUpScore score, String text) {
    return new Recommendation(
        0, Optional.of(block), score.value(), score.fired(), text, Optional.empty());
  }

  static Recommendation change(int change, ScaleUpScore score, String text) {
    return new Recommendation(
        change, Optional.empty(), score.value(), score.fired(), text, Optional.empty());
  }

  Recommendation needing(Optional<NodeNeed> need) {
    return new Recommendation(change, blockedBy, score, fired, text, need);
  }
}
