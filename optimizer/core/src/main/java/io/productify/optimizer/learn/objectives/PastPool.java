package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.learn.pool.ShownCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsWindow;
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
  public ShownCapacity forRunning(int replicas) {
    return newestReplicas >= PastCapacity.LAGGING * replicas ? shown : ShownCapacity.NONE;
  }

  PastPool refinedBy(UsageHistory fine) {
    return new PastPool(shown.refinedBy(fine), newestReplicas);
  }
}
