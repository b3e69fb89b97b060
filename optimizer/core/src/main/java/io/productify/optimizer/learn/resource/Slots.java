package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The requests that a model server runs at once. No series has its limit. A peak that is reached
 * again and again and never exceeded is that limit, and any other peak is only a lower bound.
 * Immutable.
 *
 * @param most the highest number that a replica has run; after a backlog, that of the busiest
 *     replica in it
 * @param times how often it was reached, counted up to {@link #TIMES_OF_A_LIMIT}
 */
public record Slots(double most, long times) {

  static final Slots UNKNOWN = new Slots(0, 0);

  /** A steady load repeats its peak a few times by chance. */
  private static final int TIMES_OF_A_LIMIT = 10;

  /**
   * The limit is taken to exceed a lower bound by so many deviations of a Poisson count. The room
   * for a rise may lie in between, or else no replica would get busy enough to show that more fit.
   */
  private static final double BEYOND_A_LOWER_BOUND = 1.25;

  /** Adds the requests of the busiest replica at a point; {@code NaN} changes nothing. */
  Slots after(double running, boolean backlog) {
    if (backlog && running > 0) {
      return new Slots(running, TIMES_OF_A_LIMIT);
    }
    if (running > most) {
      return new Slots(running, 1);
    }
    return running == most ? new Slots(most, Math.min(TIMES_OF_A_LIMIT, times + 1)) : this;
  }

  /** Returns the number from which requests are expected to wait. */
  double limit() {
    return times < TIMES_OF_A_LIMIT ? most + BEYOND_A_LOWER_BOUND * Math.sqrt(most) : most;
  }

  Slots exchange(Checkpoint state) {
    return new Slots(state.number("slots", most), state.whole("slots_reached", times));
  }
}
