package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The pace that a worker returns to after a run of slow items. Immutable.
 *
 * @param rate the mean capacity of about the last hour
 * @param concurrency the items that a worker has had in progress while it kept up; 0 if no series
 *     tells them
 */
record WorkerBaseline(double rate, double concurrency) {

  static final WorkerBaseline NONE = new WorkerBaseline(0, 0);

  private static final double MEMORY_SECONDS = 3600;

  /** Learns from some seconds in which workers have kept up. */
  WorkerBaseline after(int seconds, double capacity, double inProgress) {
    double weight =
        inProgress > concurrency && capacity > rate ? 1 : seconds / (seconds + MEMORY_SECONDS);
    return new WorkerBaseline(rate + weight * (capacity - rate), Math.max(concurrency, inProgress));
  }

  /**
   * Returns the rate of a worker at an item's time, by Little's law.
   *
   * @param items those that this time was measured in
   */
  double rateAt(double itemSeconds, double items) {
    return items < WorkerCapacity.MIN_ITEMS
        ? 0
        : Math.min(rate, concurrency / itemSeconds / (1 + 1 / Math.sqrt(items)));
  }

  WorkerBaseline exchange(Checkpoint state) {
    return new WorkerBaseline(state.number("rate", rate), state.number("concurrency", concurrency));
  }
}
