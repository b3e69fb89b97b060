package io.productify.optimizer.load.source;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The series of a convention whose load is a queue.
 *
 * @param done counters of finished items, which add up
 * @param isOffset whether there is one offset instead: several exporters may repeat it, and it
 *     never begins again at 0
 * @param partitionLabels labels that tell apart the parts of the queue, each of which has one
 *     worker at most
 * @param rebalanceSeconds the time for which all workers stop when their number changes
 * @param outlivesWorkers whether the backlog is measured without any worker
 */
public record QueueSeries(
    List<Selector> done,
    boolean isOffset,
    Selector backlog,
    InProgress inProgress,
    List<String> partitionLabels,
    int rebalanceSeconds,
    boolean outlivesWorkers) {

  /**
   * The series that shows the items which workers hold, if the backlog leaves them out.
   *
   * @param unacknowledged gauge of the items that the offset has passed
   * @param started counter of the items that workers have begun
   * @param active gauge of the items of each worker, which names no queue
   * @param workerLabels labels that name a worker, in that gauge and in the first counter of
   *     finished items
   */
  public record InProgress(
      Optional<Selector> unacknowledged,
      Optional<Selector> started,
      Optional<Selector> active,
      List<String> workerLabels) {

    public InProgress {
      if (Stream.of(unacknowledged, started, active).filter(Optional::isPresent).count() > 1) {
        throw new IllegalArgumentException(
            "unacknowledged, started and active count the same items: keep one of them");
      }
      if (active.isPresent() == workerLabels.isEmpty()) {
        throw new IllegalArgumentException("active and worker_labels need each other");
      }
    }
  }

  public QueueSeries {
    if (done.isEmpty() || (isOffset && done.size() > 1)) {
      throw new IllegalArgumentException("a queue needs either counters in done, or one offset");
    }
    if (!isOffset && (inProgress.unacknowledged().isPresent() || !partitionLabels.isEmpty())) {
      throw new IllegalArgumentException("unacknowledged and partition_labels need an offset");
    }
    if (isOffset && inProgress.started().or(inProgress::active).isPresent()) {
      throw new IllegalArgumentException(
          "started and active need counters in done; an offset has unacknowledged");
    }
    if (rebalanceSeconds < 0 || rebalanceSeconds > 600) {
      throw new IllegalArgumentException(
          "rebalance_seconds must be 0 to 600, was " + rebalanceSeconds);
    }
  }
}
