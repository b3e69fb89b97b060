package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Reads the signals of a trigger for the {@link Trial} of its scale-up. Until that has helped, the
 * trigger adds no replica.
 *
 * @param emergency whether an emergency asked for it
 * @param since the values of the signal since the new replicas are warm
 */
public record TriggerReadings(Trial trial, boolean emergency, List<Double> since) {

  /** Changes of a lower request rate are noise, such as health checks. */
  private static final double MIN_REQUESTS_PER_SECOND = 1;

  public TriggerReadings {
    since = List.copyOf(since);
  }

  static TriggerReadings of(Trigger trigger, RuleInput input, ReactiveState.Acted change) {
    double signal = input.signals().of(trigger.signal(input.policy())).orElseThrow();
    return new TriggerReadings(
        new Trial(
            reading(trigger, input.signals(), signal, change.at().getEpochSecond()), change.to()),
        Emergency.overCeiling(input).isPresent(),
        List.of());
  }

  /**
   * Saturated replicas stay at 100 % CPU, and a proxy counts their failed requests too. So for the
   * CPU triggers, the work is the CPU that all replicas use.
   */
  private static Trial.Reading reading(Trigger trigger, Signals signals, double signal, long now) {
    int replicas = Math.max(1, signals.warm());
    double work =
        trigger == Trigger.AVERAGE_CPU || trigger == Trigger.MAX_CPU
            ? signals.of(Signal.AVERAGE_CPU).orElse(1) * replicas
            : Math.max(MIN_REQUESTS_PER_SECOND, signals.of(Signal.REQUEST_RATE).orElse(0));
    return new Trial.Reading(now, replicas, work, signal);
  }

  /** Adds new signals; empty if the trigger may add replicas again. */
  Optional<TriggerReadings> after(
      Trigger trigger, Signals signals, ReactivePolicy policy, Instant time) {
    long now = time.getEpochSecond();
    int warmUp = policy.whole(PolicyField.WARM_UP_SECONDS);
    int patience = warmUp + 2 * Trial.SETTLING_SECONDS;
    boolean open = trial.isOpen();
    if (trial.isForgotten(now, patience) || (open && signals.total() < trial.to())) {
      return Optional.empty();
    }
    if (open && signals.running() < trial.to()) {
      // The time for a node and for the start does not count.
      return with(new Trial(trial.before(), trial.to(), now, now, trial.result()), List.of());
    }
    OptionalDouble value = signals.of(trigger.signal(policy));
    boolean fires = trigger.fires(signals, policy);
    boolean warm = signals.warm() >= trial.to() && now - trial.completeEpochSecond() >= warmUp;
    if (value.isEmpty() || !(open ? warm : fires)) {
      return Optional.of(this);
    }
    List<Double> values =
        open ? Stream.concat(since.stream(), Stream.of(value.getAsDouble())).toList() : List.of();
    Trial.Reading reading =
        reading(
            trigger,
            signals,
            values.stream().mapToDouble(Double::doubleValue).average().orElse(0),
            now);
    Trial judged = trial.after(reading, warmUp, patience);
    boolean lasts =
        judged.isOpen() || (judged.isIneffective() && fires && !judged.isOutgrownBy(reading));
    return lasts ? with(judged, values) : Optional.empty();
  }

  private Optional<TriggerReadings> with(Trial next, List<Double> values) {
    return Optional.of(new TriggerReadings(next, emergency, values));
  }
}
