package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Adds replicas when at least one trigger fires. A higher score adds more replicas. */
final class ScaleUp {

  private ScaleUp() {}

  static Optional<Recommendation> triggered(RuleInput ruleInput) {
    ScaleUpScore score = ScaleUpScore.of(ruleInput);
    if (!score.any()) {
      return Optional.empty();
    }
    Recommendation decided =
        muted(ruleInput, score)
            .or(() -> notSustained(ruleInput, score))
            .orElseGet(() -> bounded(ruleInput, score, score.step(), "load"));
    return Optional.of(decided.needing(stuck(ruleInput).or(decided::nodeNeed)));
  }

  /** A muted trigger cannot scale up alone. */
  private static Optional<Recommendation> muted(RuleInput ruleInput, ScaleUpScore score) {
    if (!score.fired().isEmpty()) {
      return Optional.empty();
    }
    Timers timers = ruleInput.timers();
    String names = ScaleUpScore.names(score.muted());
    if (score.muted().stream().allMatch(trigger -> timers.ineffective(trigger).isPresent())) {
      return Optional.of(
          Recommendation.blocked(Block.INEFFECTIVE, score, "more replicas did not lower " + names));
    }
    return Optional.of(
        score.muted().stream().anyMatch(timers.trials()::containsKey)
                || Emergency.isUnderWay(ruleInput)
            ? Recommendation.blocked(
                Block.LAST_SCALE_UP, score, names + ": the last scale-up has not helped yet")
            : Recommendation.blocked(
                Block.TRIGGER_COOLDOWN, score, "in their own cooldown: " + names));
  }

  /** A short spike does not scale up. Allocations that wait for a node do so at once. */
  private static Optional<Recommendation> notSustained(RuleInput ruleInput, ScaleUpScore score) {
    Duration needed = ruleInput.policy().duration(PolicyField.SCALE_UP_DURATION);
    Duration held = ruleInput.timers().highFor();
    return score.fired().contains(Trigger.PENDING_STUCK) || held.compareTo(needed) >= 0
        ? Optional.empty()
        : Optional.of(
            Recommendation.blocked(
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
  static Recommendation bounded(RuleInput ruleInput, ScaleUpScore score, int wanted, String cause) {
    int max = ruleInput.policy().max();
    int room = max - ruleInput.signals().total();
    String why =
        String.format(
            Locale.ROOT,
            "%s: %s, score %.2f",
            cause,
            ScaleUpScore.names(score.fired()),
            score.value());
    String limit = room < wanted ? ", at the highest count of " + max : "";
    if (room <= 0) {
      return Recommendation.blocked(Block.AT_MAX, score, why + limit).needing(atMax(score, wanted));
    }
    int step = Math.min(wanted, room);
    return Recommendation.change(step, score, why + limit)
        .needing(step == room ? atMax(score, Math.max(1, wanted - step)) : Optional.empty());
  }

  /** Memory alone asks for no node: many runtimes fill it at any load. */
  private static Optional<NodeNeed> atMax(ScaleUpScore score, int replicas) {
    return score.fired().stream().allMatch(Trigger::isMemory)
        ? Optional.empty()
        : Optional.of(new NodeNeed(NodeNeed.Kind.AT_MAX, replicas));
  }

  /** Returns the need for nodes of allocations that have waited for one too long. */
  static Optional<NodeNeed> stuck(RuleInput ruleInput) {
    Signals signals = ruleInput.signals();
    return Trigger.PENDING_STUCK.overage(signals, ruleInput.policy()).isPresent()
        ? Optional.of(
            new NodeNeed(
                NodeNeed.Kind.PENDING_STUCK,
                (int) Math.max(1, Math.ceil(signals.of(Signal.QUEUED).orElse(1)))))
        : Optional.empty();
  }
}
