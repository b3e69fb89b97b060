package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.metrics.simulated.ReplicaKind;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The simulated service of a replay: how its replicas take load, and what happens to them.
 *
 * @param latencySeconds answers that take longer are bad; by default those of the kind
 * @param releases by their time
 * @param guess what the optimizer first believes a replica to serve, as a share of its throughput;
 *     empty if it begins with the running replicas, or does not learn
 */
public record Service(
    ReplicaKind kind,
    OptionalDouble latencySeconds,
    List<Release> releases,
    List<Failure> failures,
    boolean learned,
    OptionalDouble guess) {

  /** Ideal replicas whose capacity is typed, and nothing happens to them. */
  public static final Service IDEAL =
      new Service(
          ReplicaKind.IDEAL,
          OptionalDouble.empty(),
          List.of(),
          List.of(),
          false,
          OptionalDouble.empty());

  /**
   * A release.
   *
   * @param second since the first step that is played
   * @param speed its throughput divided by that of the first release, above 0
   */
  public record Release(long second, double speed) {}

  /**
   * A failure of a dependency.
   *
   * @param second since the first step that is played
   * @param share of the requests that it fails
   */
  public record Failure(long second, long lengthSeconds, double share) {}

  /** Tells whether requests are counted with their errors, unlike in a recorded load. */
  public boolean isCounted() {
    return !equals(IDEAL);
  }
}
