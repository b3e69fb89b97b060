package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.BiFunction;

/**
 * Signals that scale up when they exceed their threshold. One of them is enough.
 *
 * <p>The overage is the distance of the value from its threshold, as a share of the distance
 * between threshold and ceiling: 85 % CPU with a threshold of 70 % has an overage of 0.5. The score
 * is the sum of all overages, each with its weight.
 */
public enum Trigger {
  /** Mean CPU use. */
  AVERAGE_CPU(
      0.30,
      (signals, policy) ->
          percent(signals, Signal.AVERAGE_CPU, policy.threshold(PolicyField.SCALE_UP_CPU_AVG))),
  /** CPU use of the busiest replica. */
  MAX_CPU(
      0.30,
      (signals, policy) ->
          percent(signals, Signal.MAX_CPU, policy.threshold(PolicyField.SCALE_UP_CPU_MAX))),
  /** Mean memory use. */
  AVERAGE_MEMORY(
      0.30,
      (signals, policy) ->
          percent(signals, policy.averageMemory(), policy.threshold(PolicyField.SCALE_UP_MEM_AVG))),
  /** Highest memory use of a replica. The weight is lower, because it concerns one replica. */
  MAX_MEMORY(
      0.25,
      (signals, policy) ->
          percent(signals, policy.maxMemory(), policy.threshold(PolicyField.SCALE_UP_MEM_MAX))),
  /** Throttled CPU periods. A replica at its CPU limit can show a low CPU use. */
  THROTTLE(
      0.30,
      (signals, policy) ->
          percent(signals, Signal.THROTTLE, policy.threshold(PolicyField.SCALE_UP_THROTTLE))),
  /** Open connections. The overage is at most 1, so that they never cause an emergency. */
  CONNECTIONS(
      0.10,
      (signals, policy) -> {
        OptionalDouble times =
            timesOver(
                signals, Signal.CONNECTIONS, policy.optional(PolicyField.SCALE_UP_CONNECTIONS));
        return times.isPresent() ? OptionalDouble.of(Math.min(1, times.getAsDouble())) : times;
      }),
  /** Requests per second, if a threshold is set. */
  REQUEST_RATE(
      0.15,
      (signals, policy) ->
          timesOver(
              signals, Signal.REQUEST_RATE, policy.optional(PolicyField.SCALE_UP_REQUEST_RATE))),
  /** Mean response time. It includes replicas that warm up, so it counts only without them. */
  RESPONSE_TIME(
      0.20,
      (signals, policy) ->
          signals.exceeds(Signal.WARMING_UP, 0)
              ? OptionalDouble.empty()
              : timesOver(
                  signals, Signal.RESPONSE_MS, policy.optional(PolicyField.SCALE_UP_RESPONSE_MS))),
  /** Allocations that have waited for a node too long. The overage is always 1. */
  PENDING_STUCK(
      0.30,
      (signals, policy) -> {
        double bound = policy.threshold(PolicyField.PENDING_STUCK_SECONDS);
        return signals.exceeds(Signal.QUEUED_SECONDS, bound)
            ? OptionalDouble.of(1)
            : OptionalDouble.empty();
      });

  private static final double CEILING_PERCENT = 100;

  private final double weight;
  private final BiFunction<Signals, ReactivePolicy, OptionalDouble> overage;

  Trigger(double weight, BiFunction<Signals, ReactivePolicy, OptionalDouble> overage) {
    this.weight = weight;
    this.overage = overage;
  }

  /**
   * Returns the overage, above 0; empty if the trigger does not fire, or if its signal or threshold
   * is missing.
   */
  OptionalDouble overage(Signals signals, ReactivePolicy policy) {
    return overage.apply(signals, policy);
  }

  /** Tells whether the signal exceeds the threshold, or the ceiling of an emergency. */
  boolean fires(Signals signals, ReactivePolicy policy) {
    return overage(signals, policy).isPresent() || Emergency.exceeds(this, signals, policy);
  }

  Signal signal(ReactivePolicy policy) {
    return switch (this) {
      case AVERAGE_CPU -> Signal.AVERAGE_CPU;
      case MAX_CPU -> Signal.MAX_CPU;
      case AVERAGE_MEMORY -> policy.averageMemory();
      case MAX_MEMORY -> policy.maxMemory();
      case THROTTLE -> Signal.THROTTLE;
      case CONNECTIONS -> Signal.CONNECTIONS;
      case REQUEST_RATE -> Signal.REQUEST_RATE;
      case RESPONSE_TIME -> Signal.RESPONSE_MS;
      case PENDING_STUCK -> Signal.QUEUED_SECONDS;
    };
  }

  boolean isMemory() {
    return this == AVERAGE_MEMORY || this == MAX_MEMORY;
  }

  /** Returns the weight of the overage in the score. */
  public double weight() {
    return weight;
  }

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static OptionalDouble percent(Signals signals, Signal signal, double threshold) {
    return signals.exceeds(signal, threshold)
        ? OptionalDouble.of(
            (signals.of(signal).orElseThrow() - threshold) / (CEILING_PERCENT - threshold))
        : OptionalDouble.empty();
  }

  /** For values without a natural ceiling the ceiling is twice the threshold. */
  private static OptionalDouble timesOver(
      Signals signals, Signal signal, OptionalDouble threshold) {
    if (threshold.isEmpty() || !signals.exceeds(signal, threshold.getAsDouble())) {
      return OptionalDouble.empty();
    }
    double bound = threshold.getAsDouble();
    return OptionalDouble.of((signals.of(signal).orElseThrow() - bound) / bound);
  }

  /** Says in words why the trigger fires. */
  public String meaning() {
    return switch (this) {
      case AVERAGE_CPU -> "the replicas use much CPU";
      case MAX_CPU -> "a replica is near its CPU limit";
      case AVERAGE_MEMORY -> "the replicas use much memory";
      case MAX_MEMORY -> "a replica is near its memory limit";
      case THROTTLE -> "the CPU limit slows the replicas";
      case CONNECTIONS -> "many connections are open";
      case REQUEST_RATE -> "many requests come";
      case RESPONSE_TIME -> "responses are slow";
      case PENDING_STUCK -> "replicas wait for a node";
    };
  }
}
