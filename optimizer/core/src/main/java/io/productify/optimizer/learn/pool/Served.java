package io.productify.optimizer.learn.pool;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The work of one replica.
 *
 * @param rate its good answers per second
 * @param workers its busy workers: by Little's law, the rate times the mean response time
 */
public record Served(double rate, double workers) {
  public static final Served NONE = new Served(0, 0);

  /**
   * Returns the rate that this shows for requests of a mean time. Slower ones need more workers.
   * Faster ones prove nothing, because something else than the pool may be full.
   */
  double rateAt(double seconds) {
    return Math.min(rate, workers / seconds);
  }

  public Served exchange(Checkpoint state) {
    return new Served(state.number("rate", rate), state.number("workers", workers));
  }
}
