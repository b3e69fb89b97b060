package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.Recommendation.blocked;

import java.util.Optional;

/** Rules for applications that must not be scaled, regardless of their signals. */
final class Guards {

  private Guards() {}

  /** A policy that contradicts itself changes nothing. */
  static Optional<Recommendation> incoherent(RuleInput ruleInput) {
    return ruleInput
        .policy()
        .incoherence()
        .map(why -> blocked(Block.INCOHERENT_POLICY, "the policy contradicts itself: " + why));
  }

  static Optional<Recommendation> disabled(RuleInput ruleInput) {
    return ruleInput.policy().enabled()
        ? Optional.empty()
        : Optional.of(blocked(Block.DISABLED, "scaling is switched off"));
  }

  static Optional<Recommendation> stopped(RuleInput ruleInput) {
    return ruleInput.signals().total() == 0
        ? Optional.of(blocked(Block.STOPPED, "stopped: 0 running, 0 desired"))
        : Optional.empty();
  }

  /** Replicas that crash on startup are no reason to start more of them. */
  static Optional<Recommendation> crashLoop(RuleInput ruleInput) {
    Signals signals = ruleInput.signals();
    return signals.running() == 0 && signals.pending() > 0
        ? Optional.of(
            blocked(
                Block.CRASH_LOOP, "crash loop: 0 running, %d desired".formatted(signals.total())))
        : Optional.empty();
  }
}
