package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.UsageHistory;
import java.util.Optional;

/**
 * The capacity that a history shows.
 *
 * @param newestReplicas the count at the end of that history
 */
public record PastCapacity(LatencyCapacity capacity, double newestReplicas) {

  /** The mean count of the last minutes may lag so far behind a scale-up. */
  static final double LAGGING = 0.75;

  /** Returns the capacity of a history; empty if it shows none. */
  public static Optional<PastCapacity> of(
      UsageHistory history, double serviceLevel, Optional<LatencyObjective> latency) {
    return history
        .column(UsageHistory.Usage.RUNNING)
        .map(MetricsWindow::filled)
        .flatMap(
            counts ->
                shownBy(history, serviceLevel, latency)
                    .map(capacity -> new PastCapacity(capacity, counts[counts.length - 1])));
  }

  private static Optional<LatencyCapacity> shownBy(
      UsageHistory history, double serviceLevel, Optional<LatencyObjective> latency) {
    if (!history.has(UsageHistory.Usage.FAILED_SHARE)) {
      return new PastWork(history).capacity();
    }
    return latency.isPresent()
        ? LatencyCapacity.of(history, serviceLevel, latency).capacity()
        : LatencyCapacity.belowKnee(history, serviceLevel);
  }

  /**
   * Returns the capacity, unless more replicas run than the history has counted: it then has
   * counted something else.
   */
  public Optional<LatencyCapacity> forRunning(int replicas) {
    return Optional.of(capacity).filter(any -> newestReplicas >= LAGGING * replicas);
  }
}
