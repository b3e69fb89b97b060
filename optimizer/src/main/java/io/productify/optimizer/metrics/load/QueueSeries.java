package io.productify.optimizer.metrics.load;

import java.util.List;
import java.util.Optional;

/**
 * The series of a convention whose load is a queue.
 *
 * @param done counters of finished items, which add up
 * @param isOffset whether there is one offset instead: several exporters may repeat it, and it
 *     never begins again at 0
 * @param unacknowledged gauge of the items that the offset has passed and the backlog leaves out,
 *     though they are not done
 * @param partitionLabels labels that tell apart the parts of the queue, each of which has one
 *     worker at most
 * @param rebalanceSeconds the time for which all workers stop when their number changes
 * @param outlivesWorkers whether the backlog is measured without any worker
 */
public record QueueSeries(
    List<Selector> done,
    boolean isOffset,
    Selector backlog,
    Optional<Selector> unacknowledged,
    List<String> partitionLabels,
    int rebalanceSeconds,
    boolean outlivesWorkers) {

  public QueueSeries {
    if (done.isEmpty() || (isOffset && done.size() > 1)) {
      throw new IllegalArgumentException("a queue needs either counters in done, or one offset");
    }
    if (!isOffset && (unacknowledged.isPresent() || !partitionLabels.isEmpty())) {
      throw new IllegalArgumentException("unacknowledged and partition_labels need an offset");
    }
    if (rebalanceSeconds < 0 || rebalanceSeconds > 600) {
      throw new IllegalArgumentException(
          "rebalance_seconds must be 0 to 600, was " + rebalanceSeconds);
    }
  }
}
