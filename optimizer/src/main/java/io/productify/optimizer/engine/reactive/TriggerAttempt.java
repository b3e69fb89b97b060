package io.productify.optimizer.engine.reactive;

import io.productify.optimizer.engine.policy.PolicyField;
import io.productify.optimizer.metrics.Signal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * A scale-up while a trigger fired, until it is known to have helped. It helped if the warm
 * replicas have lowered the trigger's signal, or do more work. Until then the trigger adds no
 * replica.
 *
 * @param before the signal before the scale-up
 * @param emergency whether an emergency asked for it
 * @param since the values of the signal since the new replicas are warm
 */
public record TriggerAttempt(
    ScaleUpAttempt scaleUp, double before, boolean emergency, List<Double> since) {

  /** Time in which warm replicas must help. */
  private static final int PATIENCE_SECONDS = 120;

  /** Changes of a lower request rate are noise, such as health checks. */
  private static final double FEWEST_REQUESTS_PER_SECOND = 1;

  public TriggerAttempt {
    since = List.copyOf(since);
  }

  static TriggerAttempt of(Trigger trigger, RuleInput input, ReactiveState.Acted change) {
    Signals signals = input.signals();
    return new TriggerAttempt(
        new ScaleUpAttempt(
            Math.max(1, signals.warm()),
            change.to(),
            throughput(trigger, signals),
            change.at().getEpochSecond()),
        signals.of(trigger.signal(input.policy())).orElseThrow(),
        Emergency.overCeiling(input).isPresent(),
        List.of());
  }

  /**
   * Saturated replicas stay at 100 % CPU, and a proxy counts their failed requests too. So for the
   * CPU triggers, the work is the CPU that all replicas use.
   */
  private static double throughput(Trigger trigger, Signals signals) {
    return trigger == Trigger.AVERAGE_CPU || trigger == Trigger.MAX_CPU
        ? signals.of(Signal.AVERAGE_CPU).orElse(1) * Math.max(1, signals.warm())
        : Math.max(FEWEST_REQUESTS_PER_SECOND, signals.of(Signal.REQUEST_RATE).orElse(0));
  }

  /** Returns this attempt after new signals; empty if the trigger may add replicas again. */
  Optional<TriggerAttempt> after(
      Trigger trigger, Signals signals, ReactivePolicy policy, Instant time) {
    long now = time.getEpochSecond();
    int warmUp = policy.whole(PolicyField.WARM_UP_SECONDS);
    int patience = warmUp + PATIENCE_SECONDS;
    boolean open = scaleUp.isOpen();
    if (!scaleUp.matters(now, patience) || (open && signals.total() < scaleUp.to())) {
      return Optional.empty();
    }
    if (open && signals.running() < scaleUp.to()) {
      // The time for a node and for the start does not count.
      return with(
          new ScaleUpAttempt(scaleUp.from(), scaleUp.to(), scaleUp.throughput(), now), List.of());
    }
    OptionalDouble value = signals.of(trigger.signal(policy));
    boolean fires = trigger.fires(signals, policy);
    boolean warm = signals.warm() >= scaleUp.to() && now - scaleUp.completeEpochSecond() >= warmUp;
    if (value.isEmpty() || !(open ? warm : fires)) {
      return Optional.of(this);
    }
    ScaleUpAttempt next =
        new ScaleUpAttempt(signals.warm(), signals.total(), throughput(trigger, signals), now);
    ScaleUpAttempt judged = scaleUp.then(next, warmUp, patience);
    List<Double> values =
        open ? Stream.concat(since.stream(), Stream.of(value.getAsDouble())).toList() : List.of();
    boolean helped = judged.equals(next) || isLowered(values) || (judged.isIneffective() && !fires);
    return helped ? Optional.empty() : with(judged, values);
  }

  /** A load that is shared falls by {@code 1 - from / to}. Half of that is enough. */
  private boolean isLowered(List<Double> values) {
    double enough = before * (1 + (double) scaleUp.from() / scaleUp.to()) / 2;
    return values.stream().mapToDouble(Double::doubleValue).average().orElse(before) <= enough;
  }

  private Optional<TriggerAttempt> with(ScaleUpAttempt other, List<Double> values) {
    return Optional.of(new TriggerAttempt(other, before, emergency, values));
  }
}
