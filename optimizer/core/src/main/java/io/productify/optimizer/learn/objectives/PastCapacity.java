package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.learn.resource.HiddenPool;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.UsageHistory;
import java.util.Optional;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The capacity that a history shows.
 *
 * @param newestReplicas the count at the end of that history
 * @param concurrency the requests that a replica has worked on at once; 0 if it is not known
 * @param saturated whether its busy workers were flat at the peaks, as those of a full pool are
 */
public record PastCapacity(
    LatencyCapacity capacity,
    double newestReplicas,
    UsualHours hours,
    double concurrency,
    boolean saturated) {

  /** The mean count of the last minutes may lag so far behind a scale-up. */
  private static final double LAGGING = 0.75;

  /** Returns the capacity of a history; empty if it shows none. */
  public static Optional<PastCapacity> of(
      UsageHistory history, double serviceLevel, Optional<LatencyObjective> latency) {
    return history
        .column(UsageHistory.Usage.RUNNING)
        .map(MetricsWindow::filled)
        .flatMap(counts ->
            shownBy(history, serviceLevel, latency)
                .map(capacity -> {
                  PastHours past = new PastHours(history, capacity, serviceLevel);
                  return new PastCapacity(
                      capacity,
                      newest(counts),
                      past.hours(),
                      past.concurrency(),
                      HiddenPool.wasSaturated(history));
                }));
  }

  /**
   * A count that has varied may just have gained a replica, which is a large share of a small
   * service.
   */
  private static double newest(double[] counts) {
    return counts[counts.length - 1] + (StatUtils.max(counts) - StatUtils.min(counts) > 1 ? 1 : 0);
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

  /** Returns it with room below a peak at which full replicas may have hidden requests. */
  public PastCapacity withRoom() {
    double rate = capacity.requestsPerSecond();
    double share = HiddenPool.shareOfAHistory(saturated, rate * hours.medianSeconds());
    return share < 1
        ? new PastCapacity(
            new LatencyCapacity(share * rate, capacity.isLimit()),
            newestReplicas,
            hours,
            share * concurrency,
            saturated)
        : this;
  }

  /**
   * Returns the capacity, unless more replicas run than the history has counted: it then has
   * counted something else.
   */
  public Optional<PastCapacity> forRunning(int replicas) {
    return Optional.of(this).filter(any -> newestReplicas >= LAGGING * replicas);
  }
}
