package io.productify.optimizer.plan.engine.reactive;

import java.util.EnumSet;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Strength of the scale-up signal: the weighted sum of all triggers that fire.
 *
 * <pre>
 *   score = min(1, BASE + sum of weight * (value - threshold) / (ceiling - threshold))
 * </pre>
 *
 * @param value 0 if no trigger counts, else 0.30 to 1
 * @param fired triggers that fire and count
 * @param muted triggers that fire and do not count: in their own cooldown, or until their last
 *     scale-up has helped
 */
record ScaleUpScore(double value, Set<Trigger> fired, Set<Trigger> muted) {

  /** No trigger fires. */
  static final ScaleUpScore NONE = new ScaleUpScore(0, Set.of(), Set.of());

  /** The score of a trigger that is only just above its threshold: worth one replica. */
  private static final double BASE = 0.30;

  /** From this score on, two replicas are added. */
  private static final double MODERATE = 0.45;

  /** From this score on, three replicas are added. */
  static final double STRONG = 0.75;

  /** A sum of weights that should be 0.45 can be slightly less as a double. */
  private static final double ROUNDING = 1e-9;

  static ScaleUpScore of(RuleInput ruleInput) {
    Set<Trigger> fired = EnumSet.noneOf(Trigger.class);
    Set<Trigger> muted = EnumSet.noneOf(Trigger.class);
    double sum = 0;
    for (Trigger trigger : Trigger.values()) {
      OptionalDouble overage = trigger.overage(ruleInput.signals(), ruleInput.policy());
      if (overage.isPresent() && isMuted(trigger, ruleInput)) {
        muted.add(trigger);
      } else if (overage.isPresent()) {
        fired.add(trigger);
        sum += overage.getAsDouble() * trigger.weight();
      }
    }
    return new ScaleUpScore(fired.isEmpty() ? 0 : Math.min(1, BASE + sum), fired, muted);
  }

  /** Waiting allocations have no cooldown: no other trigger reports them. */
  private static boolean isMuted(Trigger trigger, RuleInput ruleInput) {
    Timers timers = ruleInput.timers();
    return timers.trials().containsKey(trigger)
        || Emergency.isUnderWay(ruleInput)
        || (trigger != Trigger.PENDING_STUCK && timers.muted().contains(trigger));
  }

  /** Tells whether any trigger fires, muted or not. */
  boolean any() {
    return !fired.isEmpty() || !muted.isEmpty();
  }

  /** Returns how many replicas the score asks for. */
  int step() {
    return value + ROUNDING >= STRONG ? 3 : value + ROUNDING >= MODERATE ? 2 : 1;
  }

  static String names(Set<Trigger> triggers) {
    return triggers.stream().sorted().map(Trigger::label).collect(Collectors.joining(", "));
  }
}
