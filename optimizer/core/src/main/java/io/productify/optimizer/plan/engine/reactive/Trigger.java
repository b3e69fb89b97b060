package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * Signals that scale up when they exceed their threshold. One of them is enough.
 *
 * <p>The overage is the distance of the value from its threshold, as a share of the distance
 * between threshold and ceiling: 85 % CPU with a threshold of 70 % has an overage of 0.5. The score
 * is the sum of all overages, each with its weight.
 */
public enum Trigger {
  /** Mean CPU use. */
  AVERAGE_CPU(0.30, PolicyField.SCALE_UP_CPU_AVG, "the replicas use much CPU"),
  /** CPU use of the busiest replica. */
  MAX_CPU(0.30, PolicyField.SCALE_UP_CPU_MAX, "a replica is near its CPU limit"),
  /** Mean memory use. */
  AVERAGE_MEMORY(0.30, PolicyField.SCALE_UP_MEM_AVG, "the replicas use much memory"),
  /** Highest memory use of a replica. The weight is lower, because it concerns one replica. */
  MAX_MEMORY(0.25, PolicyField.SCALE_UP_MEM_MAX, "a replica is near its memory limit"),
  /** Throttled CPU periods. A replica at its CPU limit can show a low CPU use. */
  THROTTLE(0.30, PolicyField.SCALE_UP_THROTTLE, "the CPU limit slows the replicas"),
  /** Open connections. The overage is at most 1, so that they never cause an emergency. */
  CONNECTIONS(0.10, PolicyField.SCALE_UP_CONNECTIONS, "many connections are open"),
  /** Requests per second, if a threshold is set. */
  REQUEST_RATE(0.15, PolicyField.SCALE_UP_REQUEST_RATE, "many requests come"),
  /** Mean response time. It includes replicas that warm up, so it counts only without them. */
  RESPONSE_TIME(0.20, PolicyField.SCALE_UP_RESPONSE_MS, "responses are slow"),
  /** Allocations that have waited for a node too long. The overage is always 1. */
  PENDING_STUCK(0.30, PolicyField.PENDING_STUCK_SECONDS, "replicas wait for a node");

  private static final double CEILING_PERCENT = 100;

  private final double weight;
  private final PolicyField threshold;
  private final String meaning;

  Trigger(double weight, PolicyField threshold, String meaning) {
    this.weight = weight;
    this.threshold = threshold;
    this.meaning = meaning;
  }

  /**
   * Returns the overage, above 0; empty if the trigger does not fire, or if its signal or threshold
   * is missing.
   */
  OptionalDouble overage(Signals signals, ReactivePolicy policy) {
    double bound = policy.optional(threshold).orElse(Double.POSITIVE_INFINITY);
    if (!signals.exceeds(signal(policy), bound)
        || (this == RESPONSE_TIME && signals.exceeds(Signal.WARMING_UP, 0))) {
      return OptionalDouble.empty();
    }
    double excess = signals.of(signal(policy)).orElseThrow() - bound;
    return OptionalDouble.of(
        switch (this) {
          case AVERAGE_CPU, MAX_CPU, AVERAGE_MEMORY, MAX_MEMORY, THROTTLE ->
              excess / (CEILING_PERCENT - bound);
          // For values without a natural ceiling the ceiling is twice the threshold.
          case REQUEST_RATE, RESPONSE_TIME -> excess / bound;
          case CONNECTIONS -> Math.min(1, excess / bound);
          case PENDING_STUCK -> 1;
        });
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

  /** Says in words why the trigger fires. */
  public String meaning() {
    return meaning;
  }
}
