package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.learn.pool.ShownCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.UsageHistory;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * What a history shows of replicas that count their own requests.
 *
 * @param newestReplicas the count at the end of that history
 */
public record PastPool(ShownCapacity shown, double newestReplicas) {
  /**
   * A question for such a history.
   *
   * @param running the replicas now. Plans may add others before the answer comes
   */
  public record Query(
      ScalingTarget target, double serviceLevel, Optional<LatencyObjective> latency, int running) {}

  public static PastPool of(
      UsageHistory history, double serviceLevel, Optional<LatencyObjective> latency) {
    double[] counts = MetricsWindow.filled(history.points(UsageHistory.Usage.RUNNING));
    IntPredicate fast =
        latency.isPresent()
            ? new PastAnswers(history, serviceLevel, latency, Slowness.FACTOR)::isGood
            : any -> true;
    return new PastPool(ShownCapacity.of(history, fast), counts[counts.length - 1]);
  }

  /**
   * Returns it, unless more replicas run than the history has counted: it then has counted
   * something else.
   */
  Optional<ShownCapacity> forRunning(int replicas) {
    return Optional.of(shown)
        .filter(
            any -> shown.peaks().isEmpty() || newestReplicas >= PastCapacity.LAGGING * replicas);
  }

  PastPool refinedBy(UsageHistory fine) {
    return new PastPool(shown.refinedBy(fine), newestReplicas);
  }
}
