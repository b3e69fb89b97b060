package io.productify.optimizer.plan.engine.reactive;

import java.util.Optional;

/**
 * The input of the reactive rules for one request.
 *
 * @param signals current measurements of the application
 * @param policy scaling policy of the application
 * @param timers last change, and how long the load has been high or low
 * @param target the last target; empty at first and while a change is on its way
 */
public record RuleInput(
    Signals signals, ReactivePolicy policy, Timers timers, Optional<Integer> target) {

  /** A situation without a last target. */
  public RuleInput(Signals signals, ReactivePolicy policy, Timers timers) {
    this(signals, policy, timers, Optional.empty());
  }

  /** Returns the answer of the rules. */
  public Recommendation recommendation() {
    return ReactiveRules.evaluate(this);
  }
}
