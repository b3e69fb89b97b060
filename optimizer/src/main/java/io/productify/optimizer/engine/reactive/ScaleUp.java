package io.productify.optimizer.engine.reactive;

import io.productify.optimizer.engine.policy.PolicyField;
import io.productify.optimizer.metrics.Signal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Adds replicas when at least one trigger fires. A higher score adds more replicas. */
final class ScaleUp {

  private ScaleUp() {}

  static Optional<Verdict> triggered(Situation situation) {
    ScaleUpScore score = ScaleUpScore.of(situation);
    if (!score.any()) {
      return Optional.empty();
    }
    Verdict decided =
        muted(score)
            .or(() -> notSustained(situation, score))
            .orElseGet(() -> bounded(situation, score, score.step(), "load"));
    return Optional.of(decided.needing(stuck(situation).or(decided::nodeNeed)));
  }

  /** A trigger in its own cooldown cannot scale up alone. */
  private static Optional<Verdict> muted(ScaleUpScore score) {
    return score.fired().isEmpty()
        ? Optional.of(
            Verdict.blocked(
                Block.TRIGGER_COOLDOWN,
                score,
                "in their own cooldown: " + ScaleUpScore.names(score.muted())))
        : Optional.empty();
  }

  /** A short spike does not scale up. Allocations that wait for a node do so at once. */
  private static Optional<Verdict> notSustained(Situation situation, ScaleUpScore score) {
    Duration needed = situation.policy().duration(PolicyField.SCALE_UP_DURATION);
    Duration held = situation.timers().highFor();
    return score.fired().contains(Trigger.PENDING_STUCK) || held.compareTo(needed) >= 0
        ? Optional.empty()
        : Optional.of(
            Verdict.blocked(
                Block.UP_NOT_SUSTAINED,
                score,
                "%s for %d s, need %d s"
                    .formatted(
                        ScaleUpScore.names(score.fired()), held.toSeconds(), needed.toSeconds())));
  }

  /**
   * Adds replicas up to the highest count. The replicas that do not fit need more nodes.
   *
   * @param wanted replicas to add, at least 1
   * @param cause why, one word for the reason
   */
  static Verdict bounded(Situation situation, ScaleUpScore score, int wanted, String cause) {
    int max = situation.policy().max();
    int room = max - situation.signals().total();
    String why =
        String.format(
            Locale.ROOT,
            "%s: %s, score %.2f",
            cause,
            ScaleUpScore.names(score.fired()),
            score.value());
    String limit = room < wanted ? ", at the highest count of " + max : "";
    if (room <= 0) {
      return Verdict.blocked(Block.AT_MAX, score, why + limit).needing(atMax(wanted));
    }
    int step = Math.min(wanted, room);
    return Verdict.change(step, score, why + limit)
        .needing(step == room ? atMax(Math.max(1, wanted - step)) : Optional.empty());
  }

  private static Optional<NodeNeed> atMax(int replicas) {
    return Optional.of(new NodeNeed(NodeNeed.Kind.AT_MAX, replicas));
  }

  /** Returns the need for nodes of allocations that have waited for one too long. */
  static Optional<NodeNeed> stuck(Situation situation) {
    Signals signals = situation.signals();
    return Trigger.PENDING_STUCK.overage(signals, situation.policy()).isPresent()
        ? Optional.of(
            new NodeNeed(
                NodeNeed.Kind.PENDING_STUCK,
                (int) Math.max(1, Math.ceil(signals.of(Signal.QUEUED).orElse(1)))))
        : Optional.empty();
  }
}
