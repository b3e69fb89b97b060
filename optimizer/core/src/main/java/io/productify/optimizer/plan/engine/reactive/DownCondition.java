package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.BiFunction;

/** Conditions for a scale-down. All must hold, and a condition with a missing signal does not. */
enum DownCondition {
  /** It comes first, because these replicas give no signal. */
  NOTHING_WARMS_UP((signals, policy) ->
      signals.warm() < signals.running()
          ? Optional.of(
              unmet(
                  "%d of %d replicas warm up"
                      .formatted(signals.running() - signals.warm(), signals.running())))
          : Optional.empty()),
  AVERAGE_CPU_LOW((signals, policy) ->
      below(signals, Signal.AVERAGE_CPU, policy.threshold(PolicyField.SCALE_DOWN_CPU))),
  /** The mean can hide one busy replica. */
  NO_REPLICA_HOT((signals, policy) ->
      below(signals, Signal.MAX_CPU, policy.threshold(PolicyField.SCALE_UP_CPU_MAX))),
  /** A replica without measurements may be the busy one. */
  EVERY_REPLICA_MEASURED((signals, policy) -> {
    OptionalDouble measured = signals.of(Signal.MEASURED);
    if (measured.isEmpty()) {
      return Optional.of(missing(Signal.MEASURED));
    }
    return measured.getAsDouble() < signals.running()
        ? Optional.of(
            blocked(
                "only %.0f of %d replicas are measured"
                    .formatted(measured.getAsDouble(), signals.running())))
        : Optional.empty();
  }),
  AVERAGE_MEMORY_LOW((signals, policy) ->
      signals.memoryIsFixed()
          ? Optional.empty()
          : below(signals, policy.averageMemory(), policy.threshold(PolicyField.SCALE_DOWN_MEM))),
  /** Only if a threshold for connections is set, for scaling up or down. */
  CONNECTIONS_FEW((signals, policy) -> {
    OptionalDouble down = policy.optional(PolicyField.SCALE_DOWN_CONNECTIONS);
    OptionalDouble up = policy.optional(PolicyField.SCALE_UP_CONNECTIONS);
    return below(signals, Signal.CONNECTIONS, down.isPresent() ? down : up);
  }),
  /** Only with traffic: without requests there is no response time. */
  RESPONSES_FAST((signals, policy) ->
      traffic(signals)
          ? below(signals, Signal.RESPONSE_MS, policy.threshold(PolicyField.SCALE_DOWN_RESPONSE_MS))
          : Optional.empty()),
  /** Only if the request rate can scale up: then it must be known and below that threshold. */
  REQUEST_RATE_LOW((signals, policy) ->
      below(signals, Signal.REQUEST_RATE, policy.optional(PolicyField.SCALE_UP_REQUEST_RATE))),
  ABOVE_THE_LOWEST((signals, policy) ->
      signals.running() > policy.min()
          ? Optional.empty()
          : Optional.of(unmet("at the lowest count of " + policy.min()))),
  NOTHING_PENDING((signals, policy) ->
      signals.pending() == 0 && !signals.exceeds(Signal.QUEUED, 0)
          ? Optional.empty()
          : Optional.of(unmet("replicas are still starting"))),
  /** A signal that was lost may be high now. */
  NOTHING_LOST((signals, policy) ->
      signals.lost().stream()
          .filter(lost -> policy.uses(lost) || signals.of(lost).isPresent())
          .sorted()
          .findFirst()
          .map(lost ->
              signals.of(lost).isPresent()
                  ? blocked(lost.label() + " is known only partly")
                  : missing(lost))),
  NOTHING_FAILED((signals, policy) -> {
    OptionalDouble failed = signals.of(Signal.FAILED);
    if (failed.isEmpty()) {
      return Optional.of(missing(Signal.FAILED));
    }
    return failed.getAsDouble() > 0
        ? Optional.of(unmet("allocations failed recently"))
        : Optional.empty();
  });

  /** Conditions that only a scale-down for low load needs. Every scale-down needs the others. */
  private static final Set<DownCondition> IDLE =
      EnumSet.of(AVERAGE_CPU_LOW, AVERAGE_MEMORY_LOW, RESPONSES_FAST);

  private final BiFunction<Signals, ReactivePolicy, Optional<Recommendation>> check;

  DownCondition(BiFunction<Signals, ReactivePolicy, Optional<Recommendation>> check) {
    this.check = check;
  }

  /** Tells whether no replica may be removed, even if another engine plans it. */
  static boolean forbidsRemoval(Signals signals, ReactivePolicy policy) {
    return Arrays.stream(values())
        .anyMatch(condition ->
            condition
                .check
                .apply(signals, policy)
                .filter(unmet -> unmet.blockedBy().isPresent() || !IDLE.contains(condition))
                .isPresent());
  }

  /**
   * Tells whether the running replicas are idle, regardless of their number and of those that wait.
   */
  static boolean runningOnesIdle(Signals signals, ReactivePolicy policy) {
    return EnumSet.complementOf(EnumSet.of(ABOVE_THE_LOWEST, NOTHING_PENDING)).stream()
        .allMatch(condition -> condition.check.apply(signals, policy).isEmpty());
  }

  /** Returns the answers of all conditions that do not hold, except some. */
  static List<Recommendation> unmetBut(
      Set<DownCondition> others, Signals signals, ReactivePolicy policy) {
    return Arrays.stream(values())
        .filter(condition -> !others.contains(condition))
        .flatMap(condition -> condition.check.apply(signals, policy).stream())
        .toList();
  }

  /** Returns the answer for the first condition that does not hold; empty if all hold. */
  static Optional<Recommendation> firstUnmet(Signals signals, ReactivePolicy policy) {
    return Arrays.stream(values())
        .map(condition -> condition.check.apply(signals, policy))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Recommendation unmet(String why) {
    return Recommendation.change(0, ScaleUpScore.NONE, "nothing to do: " + why);
  }

  private static Recommendation missing(Signal signal) {
    return blocked("there is no " + signal.label());
  }

  private static Recommendation blocked(String why) {
    return Recommendation.blocked(Block.MISSING_SIGNAL, ScaleUpScore.NONE, why + ": no removal");
  }

  /** Tells whether the application is known to serve requests. */
  private static boolean traffic(Signals signals) {
    return signals.of(Signal.RESPONSE_MS).isPresent() || signals.exceeds(Signal.REQUEST_RATE, 0);
  }

  /** Without a bound the condition holds. */
  private static Optional<Recommendation> below(
      Signals signals, Signal signal, OptionalDouble bound) {
    return bound.isPresent() ? below(signals, signal, bound.getAsDouble()) : Optional.empty();
  }

  private static Optional<Recommendation> below(Signals signals, Signal signal, double bound) {
    OptionalDouble value = signals.of(signal);
    if (value.isEmpty()) {
      return Optional.of(missing(signal));
    }
    return value.getAsDouble() < bound
        ? Optional.empty()
        : Optional.of(
            unmet(
                String.format(
                    Locale.ROOT,
                    "%s %.1f is not below %.1f",
                    signal.label(),
                    value.getAsDouble(),
                    bound)));
  }
}
