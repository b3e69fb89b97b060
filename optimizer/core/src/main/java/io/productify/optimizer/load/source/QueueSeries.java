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
 * @param arrivals counter of the items that have come, however they leave
 * @param outlivesWorkers whether the backlog is measured without any worker
 * @param drops whether a length limit or a time to live may remove items
 * @param stream series that exists if a queue keeps its finished items, and so has no backlog
 * @param setup the settings of the broker or exporter that give these series, for an operator
 */
public record QueueSeries(
    List<Selector> done,
    boolean isOffset,
    Selector backlog,
    InProgress inProgress,
    Partitioning partitioning,
    Optional<Selector> arrivals,
    Optional<Misfiling> misfiling,
    boolean outlivesWorkers,
    boolean drops,
    Optional<Selector> stream,
    String setup) {

  /**
   * The parts of a queue, each of which has one consumer at most.
   *
   * @param labels tell them apart; none if any number of workers can share the queue
   * @param rebalanceSeconds the time for which all workers stop when their number changes
   * @param consumers gauge of the consumers of all workers
   */
  public record Partitioning(
      List<String> labels, int rebalanceSeconds, Optional<Selector> consumers) {

    public Partitioning {
      if (rebalanceSeconds < 0 || rebalanceSeconds > 600) {
        throw new IllegalArgumentException(
            "rebalance_seconds must be 0 to 600, was " + rebalanceSeconds);
      }
      if (consumers.isPresent() && labels.isEmpty()) {
        throw new IllegalArgumentException("consumers needs partition_labels");
      }
    }
  }

  /**
   * The way in which an exporter counts a finished item whose queue it does not know.
   *
   * @param queue the name under which it does
   * @param kindLabel label with the kind of an item, there and in the arrivals
   */
  public record Misfiling(String queue, String kindLabel) {}

  /**
   * The series that shows the items which workers hold, if the backlog leaves them out.
   *
   * @param unacknowledged gauge of the items that the offset has passed
   * @param started counter of the items that workers have begun
   * @param active gauge of the items of each worker, which names no queue
   * @param workerLabels labels that name a worker, in that gauge and in the first counter of
   *     finished items
   * @param held gauge of the items that workers have got, if the backlog includes them
   */
  public record InProgress(
      Optional<Selector> unacknowledged,
      Optional<Selector> started,
      Optional<Selector> active,
      List<String> workerLabels,
      Optional<Selector> held) {

    public InProgress {
      if (Stream.of(unacknowledged, started, active, held).filter(Optional::isPresent).count()
          > 1) {
        throw new IllegalArgumentException(
            "unacknowledged, started, active and held count the same items: keep one of them");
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
    if (!isOffset
        && (inProgress.unacknowledged().isPresent() || !partitioning.labels().isEmpty())) {
      throw new IllegalArgumentException("unacknowledged and partition_labels need an offset");
    }
    if (isOffset && inProgress.started().or(inProgress::active).isPresent()) {
      throw new IllegalArgumentException(
          "started and active need counters in done; an offset has unacknowledged");
    }
    if (isOffset && arrivals.isPresent()) {
      throw new IllegalArgumentException("arrivals needs counters in done");
    }
    if (misfiling.isPresent() && (arrivals.isEmpty() || inProgress.active().isEmpty())) {
      throw new IllegalArgumentException("default_queue needs arrivals and active");
    }
  }
}
