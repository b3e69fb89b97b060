package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Current measurements of an application. A missing signal is unknown, not zero.
 *
 * @param running replicas running, at least 0
 * @param pending replicas requested and not running yet, at least 0
 * @param measured value of each known signal, finite and at least 0
 * @param lost signals that were known a short time ago and are missing or incomplete now
 * @param memoryIsFixed whether memory is known not to follow the count, and so blocks no removal
 */
public record Signals(
    int running,
    int pending,
    Map<Signal, Double> measured,
    Set<Signal> lost,
    boolean memoryIsFixed) {

  public Signals(int running, int pending, Map<Signal, Double> measured, Set<Signal> lost) {
    this(running, pending, measured, lost, false);
  }

  public Signals {
    if (running < 0 || pending < 0) {
      throw new IllegalArgumentException(
          "replicas must be at least 0, were running %d, pending %d".formatted(running, pending));
    }
    measured.forEach(Signals::requireAmount);
    measured = Map.copyOf(measured);
    lost = Set.copyOf(lost);
  }

  private static void requireAmount(Signal signal, double value) {
    if (!(value >= 0) || Double.isInfinite(value)) {
      throw new IllegalArgumentException(
          signal.label() + " must be finite and at least 0, was " + value);
    }
  }

  /** Returns the value of a signal; empty if it is unknown. */
  public OptionalDouble of(Signal signal) {
    Double value = measured.get(signal);
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  /** Tells whether a signal is known and exceeds a bound. */
  public boolean exceeds(Signal signal, double bound) {
    return of(signal).stream().anyMatch(value -> value > bound);
  }

  /** Returns the number of running and pending replicas. */
  public int total() {
    return Math.addExact(running, pending);
  }

  /** Returns the number of running replicas that are past their warm-up. */
  int warm() {
    return (int) Math.max(0, running - of(Signal.WARMING_UP).orElse(0));
  }

  /** Returns these signals with one value changed. */
  public Signals with(Signal signal, double value) {
    Map<Signal, Double> changed = new EnumMap<>(Signal.class);
    changed.putAll(measured);
    changed.put(signal, value);
    return new Signals(running, pending, changed, lost, memoryIsFixed);
  }
}
