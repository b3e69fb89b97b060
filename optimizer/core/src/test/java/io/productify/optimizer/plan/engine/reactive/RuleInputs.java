package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Situations for tests that change one value: five replicas between 2 and 10, every signal in the
 * middle of its band, the built-in policy, and all timers long expired.
 */
final class RuleInputs {

  static final Timers LONG_HELD =
      new Timers(
          Duration.ofHours(1),
          Duration.ofHours(1),
          Optional.empty(),
          Optional.empty(),
          Set.of(),
          Map.of());

  private RuleInputs() {}

  static Signals calm(int running) {
    Map<Signal, Double> measured = new EnumMap<>(Signal.class);
    measured.put(Signal.AVERAGE_CPU, 50.0);
    measured.put(Signal.MAX_CPU, 60.0);
    measured.put(Signal.MEASURED, (double) running);
    measured.put(Signal.THROTTLE, 1.0);
    measured.put(Signal.AVERAGE_LIMIT_MEMORY, 60.0);
    measured.put(Signal.MAX_LIMIT_MEMORY, 65.0);
    measured.put(Signal.REQUEST_RATE, 100.0);
    measured.put(Signal.RESPONSE_MS, 300.0);
    measured.put(Signal.FAILED, 0.0);
    measured.put(Signal.REJECTED, 0.0);
    measured.put(Signal.QUEUED, 0.0);
    return new Signals(running, 0, measured, Set.of());
  }

  static Signals calm() {
    return calm(5);
  }

  /** Low load: every condition for a scale-down holds. */
  static Signals idle(int running) {
    return calm(running)
        .with(Signal.AVERAGE_CPU, 10)
        .with(Signal.MAX_CPU, 20)
        .with(Signal.AVERAGE_LIMIT_MEMORY, 20)
        .with(Signal.RESPONSE_MS, 50);
  }

  static Signals without(Signals signals, Signal missing) {
    Map<Signal, Double> rest = new EnumMap<>(Signal.class);
    rest.putAll(signals.measured());
    rest.remove(missing);
    return new Signals(signals.running(), signals.pending(), rest, signals.lost());
  }

  /** A signal that was known a short time ago and is missing now. */
  static Signals losing(Signals signals, Signal lost) {
    Signals rest = without(signals, lost);
    return new Signals(rest.running(), rest.pending(), rest.measured(), Set.of(lost));
  }

  static Signals replicas(Signals signals, int running, int pending) {
    return new Signals(running, pending, signals.measured(), Set.of());
  }

  static ReactivePolicy policy() {
    return ReactivePolicy.standard(2, 10);
  }

  static RuleInput of(Signals signals) {
    return of(signals, policy());
  }

  static RuleInput of(Signals signals, ReactivePolicy policy) {
    return new RuleInput(signals, policy, LONG_HELD);
  }

  static Recommendation recommendation(Signals signals) {
    return ReactiveRules.evaluate(of(signals));
  }

  static Recommendation recommendation(Signals signals, ReactivePolicy policy) {
    return ReactiveRules.evaluate(of(signals, policy));
  }

  static Timers afterUp(int seconds) {
    return new Timers(
        LONG_HELD.highFor(),
        LONG_HELD.lowFor(),
        Optional.of(Duration.ofSeconds(seconds)),
        Optional.empty(),
        Set.of(),
        Map.of());
  }

  static Timers afterDown(int seconds) {
    return new Timers(
        LONG_HELD.highFor(),
        LONG_HELD.lowFor(),
        Optional.empty(),
        Optional.of(Duration.ofSeconds(seconds)),
        Set.of(),
        Map.of());
  }

  static Timers held(int highSeconds, int lowSeconds, Trigger... muted) {
    return new Timers(
        Duration.ofSeconds(highSeconds),
        Duration.ofSeconds(lowSeconds),
        Optional.empty(),
        Optional.empty(),
        Set.of(muted),
        Map.of());
  }
}
