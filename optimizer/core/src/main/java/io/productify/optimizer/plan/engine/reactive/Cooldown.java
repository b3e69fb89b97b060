package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Duration;
import java.util.Optional;

/** Rules that keep the count for a while after each change. */
final class Cooldown {

  private Cooldown() {}

  static Optional<Recommendation> afterUp(RuleInput ruleInput) {
    Duration cooldown = ruleInput.policy().duration(PolicyField.COOLDOWN_AFTER_UP);
    return ruleInput
        .timers()
        .sinceUp()
        .filter(since -> since.compareTo(cooldown) < 0)
        .map(since -> blocked(ruleInput, Block.COOLDOWN_UP, text(since, cooldown) + "added"));
  }

  static Optional<Recommendation> afterDown(RuleInput ruleInput) {
    Duration cooldown = ruleInput.policy().duration(PolicyField.COOLDOWN_AFTER_DOWN);
    return ruleInput
        .timers()
        .sinceDown()
        .filter(since -> since.compareTo(cooldown) < 0)
        .map(since -> blocked(ruleInput, Block.COOLDOWN_DOWN, text(since, cooldown) + "removed"));
  }

  private static String text(Duration since, Duration cooldown) {
    return "cooldown: %d of %d s since replicas were "
        .formatted(since.toSeconds(), cooldown.toSeconds());
  }

  /** The need for nodes stays during a cooldown, because nodes take time to start, too. */
  private static Recommendation blocked(RuleInput ruleInput, Block block, String text) {
    return Recommendation.blocked(block, ScaleUpScore.of(ruleInput), text)
        .needing(ScaleUp.stuck(ruleInput));
  }
}
