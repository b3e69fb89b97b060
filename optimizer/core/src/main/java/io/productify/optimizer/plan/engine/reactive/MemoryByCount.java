package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The mean memory of warm replicas, at the last two counts. Memory that is the same at both, as the
 * heap of a JVM is, will not rise with a removal. Immutable.
 *
 * @param before the last reading at another count than the newest
 */
public record MemoryByCount(Optional<Reading> before, Optional<Reading> newest) {

  public static final MemoryByCount UNKNOWN = new MemoryByCount(Optional.empty(), Optional.empty());

  public record Reading(int replicas, double percent) {}

  /** Saves both readings, or returns the saved ones. */
  public MemoryByCount exchange(Checkpoint state) {
    List<Reading> both =
        state
            .rows(
                "readings",
                2,
                Stream.concat(before.stream(), newest.stream())
                    .map(one -> new double[] {one.replicas, one.percent}))
            .map(row -> new Reading((int) row[0], row[1]))
            .toList();
    return both.size() == 2
        ? new MemoryByCount(Optional.of(both.get(0)), Optional.of(both.get(1)))
        : this;
  }

  MemoryByCount after(Signals signals, ReactivePolicy policy) {
    return reading(signals, policy)
        .map(now -> new MemoryByCount(atAnotherCount(now), Optional.of(now)))
        .orElse(this);
  }

  /**
   * Tells whether memory has changed by less than half of what sharing it would give. Memory that
   * asks for replicas has a trial of its own.
   */
  boolean isFixed(Signals signals, ReactivePolicy policy) {
    double threshold = policy.threshold(PolicyField.SCALE_UP_MEM_AVG);
    return reading(signals, policy)
        .flatMap(now ->
            atAnotherCount(now)
                .filter(other -> {
                  double shared = other.percent * other.replicas / now.replicas;
                  return Math.max(now.percent, other.percent) <= threshold
                      && 2 * Math.abs(now.percent - other.percent)
                          < Math.abs(shared - other.percent);
                }))
        .isPresent();
  }

  private Optional<Reading> atAnotherCount(Reading now) {
    return newest.filter(last -> last.replicas != now.replicas).or(() -> before);
  }

  private static Optional<Reading> reading(Signals signals, ReactivePolicy policy) {
    return signals.of(policy.averageMemory()).stream()
        .filter(any -> signals.warm() > 0 && signals.warm() == signals.total())
        .mapToObj(percent -> new Reading(signals.warm(), percent))
        .findAny();
  }
}
