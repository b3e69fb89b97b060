package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.learn.trial.Trial;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The times that the reactive rules look at.
 *
 * @param highFor how long the load has been high without a break; zero if it is not
 * @param lowFor how long the load has been low without a break; zero if it is not
 * @param sinceUp time since the last change of the count, if it was a scale-up
 * @param sinceDown time since the last change of the count, if it was a scale-down
 * @param muted triggers in their own cooldown
 * @param trials the scale-ups that are not known to have helped, by their trigger
 */
public record Timers(
    Duration highFor,
    Duration lowFor,
    Optional<Duration> sinceUp,
    Optional<Duration> sinceDown,
    Set<Trigger> muted,
    Map<Trigger, TriggerReadings> trials) {

  /** The timers of an application that is seen for the first time. */
  public static final Timers FRESH =
      new Timers(
          Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty(), Set.of(), Map.of());

  public Timers {
    muted = Set.copyOf(muted);
    trials = Map.copyOf(trials);
  }

  /** Returns the scale-up of a trigger if it did not help. */
  Optional<Trial> ineffective(Trigger trigger) {
    return Optional.ofNullable(trials.get(trigger))
        .map(TriggerReadings::trial)
        .filter(Trial::isIneffective);
  }
}
