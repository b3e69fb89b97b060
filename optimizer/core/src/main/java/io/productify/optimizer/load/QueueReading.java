package io.productify.optimizer.load;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The last steps of a queue. A missing sample is {@code NaN}.
 *
 * @param partitions at least one; a queue that any number of workers can share is a single one
 * @param consumers the members of the consumer group, if they have not changed lately; else 0
 * @param doubt why a part of the work may be missing
 * @param remarks what an operator should know of the series
 * @param unreadEpochSecond the newest point that is still being read in the background; else 0
 */
public record QueueReading(
    TimeGrid grid,
    List<Partition> partitions,
    Broker broker,
    int consumers,
    Optional<String> doubt,
    List<String> remarks,
    long unreadEpochSecond) {

  /** The members of a group count once they have been the same for this time. */
  public static final int STEADY_SECONDS = 120;

  /**
   * A part of a queue whose items are taken in their order.
   *
   * @param done the items that were finished since the known point before
   * @param backlog the items that are not done
   * @param held those of them that are out of the line, and may be prefetched or due later
   * @param arrived the items that the broker has counted since the known point before
   */
  public record Partition(
      String topic, double[] done, double[] backlog, double[] held, double[] arrived) {}

  /**
   * The ways of a broker.
   *
   * @param partitions those of the largest topic; 0 if any number of workers can share the queue
   * @param rebalanceSeconds the time for which all workers stop when their number changes
   * @param outlivesWorkers whether the backlog is measured without any worker
   * @param drops whether a length limit or a time to live may remove items
   * @param hidesReserved whether the backlog lacks items that workers have taken and not begun
   * @param mayCountArrivals whether it has a counter of arrivals, which may not be scraped
   * @param setup the settings that give its series, for an operator
   */
  public record Broker(
      int partitions,
      int rebalanceSeconds,
      boolean outlivesWorkers,
      boolean drops,
      boolean hidesReserved,
      boolean mayCountArrivals,
      String setup) {}

  /** Tells whether finished items are counted at present. */
  public boolean countsDone() {
    return has(Partition::done);
  }

  /** Tells whether the broker counts the arrivals at present. */
  public boolean countsArrivals() {
    return has(Partition::arrived);
  }

  /** Tells whether a column has a value at one of the last two samples of the backlog. */
  private boolean has(Function<Partition, double[]> column) {
    return partitions.stream()
        .anyMatch(partition ->
            IntStream.iterate(grid.length() - 1, point -> point >= 0, point -> point - 1)
                .filter(point -> partition.backlog()[point] >= 0)
                .limit(2)
                .anyMatch(point -> Double.isFinite(column.apply(partition)[point])));
  }
}
