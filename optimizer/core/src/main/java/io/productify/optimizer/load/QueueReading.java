package io.productify.optimizer.load;

import java.util.Optional;

/**
 * The last steps of a queue. A missing sample is {@code NaN}.
 *
 * @param done the items that were finished since the known point before
 * @param backlog the items that are not done, without those of stuck partitions
 * @param stuck the items in partitions that stand still while others move
 * @param doubt why a part of the work may be missing
 */
public record QueueReading(
    TimeGrid grid,
    double[] done,
    double[] backlog,
    double[] stuck,
    Broker broker,
    Optional<String> doubt) {

  /** Returns the stuck items at a time. */
  public double stuckAt(long epochSecond) {
    return stuck[Math.max(0, Math.min(stuck.length - 1, grid.nearestIndex(epochSecond)))];
  }

  public long stuckNow() {
    return Math.round(stuck[stuck.length - 1]);
  }

  /**
   * The limits of a broker.
   *
   * @param partitions 0 if any number of workers can share the queue
   * @param rebalanceSeconds the time for which all workers stop when their number changes
   * @param outlivesWorkers whether the backlog is measured without any worker
   */
  public record Broker(int partitions, int rebalanceSeconds, boolean outlivesWorkers) {

    public int maxWorkers() {
      return partitions > 0 ? partitions : Integer.MAX_VALUE;
    }

    /**
     * Returns the workers that a count is worth. That with the most partitions sets the pace: 7 of
     * 12 do the work of 6.
     */
    public double effective(int workers) {
      return partitions == 0 || workers == 0
          ? workers
          : partitions / Math.ceil((double) partitions / workers);
    }
  }
}
