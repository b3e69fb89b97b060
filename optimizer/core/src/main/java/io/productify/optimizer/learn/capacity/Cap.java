package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;

/** A rate of one replica that plans stay below for a time, because a higher one has done harm. */
public record Cap(double rate, Backoff backoff) {
  public static final Cap NONE = new Cap(0, Backoff.NONE);

  /** Returns the rate; infinite once it has ended. */
  public double at(long epochSecond) {
    return rate > 0 && backoff.holds(epochSecond) ? rate : Double.POSITIVE_INFINITY;
  }

  /** Returns the cap after a harm. It lasts an hour, and longer if the harm has soon come back. */
  public Cap lowered(double other, long epochSecond) {
    boolean soon = Math.abs(epochSecond - backoff.sinceEpochSecond()) < 2 * backoff.seconds();
    long seconds =
        (soon ? backoff : Backoff.NONE).repeated(epochSecond, Limit.FIRST_HOLD_SECONDS).seconds();
    return new Cap(
        Math.min(other, at(epochSecond)),
        backoff.holds(epochSecond) ? backoff : new Backoff(epochSecond, seconds));
  }

  public Cap exchange(Checkpoint state) {
    return new Cap(state.number("rate", rate), backoff.exchange(state));
  }
}
