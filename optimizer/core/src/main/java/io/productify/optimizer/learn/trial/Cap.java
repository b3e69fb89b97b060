package io.productify.optimizer.learn.trial;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * A rate of one replica that plans stay below for a time, because a higher one has failed.
 *
 * <p>An overload that ends when replicas come has one of two causes: replicas serve less than
 * before, or a dependency has recovered at that moment. The counters cannot tell which, so the
 * first overload usually sets only a cap that ends by the clock.
 */
public record Cap(double rate, Backoff backoff) {
  public static final Cap NONE = new Cap(0, Backoff.NONE);

  /** The first cap after a shortage holds so long. */
  private static final int FIRST_SECONDS = 600;

  private static final int RETURNED_SECONDS = 2700;

  /** The count reaches a new cap, and its harm shows, within this time. */
  private static final int AT_ONCE_SECONDS = 240;

  /** A harm that returns gives at least this share of its last cap. */
  private static final double SAME_HARM = 0.85;

  /** It then rises by this factor each minute, so that a harm which returns begins small. */
  private static final double LIFT = 1.05;

  private static final int LIFTING_SECONDS = 1200;

  /** Returns a cap that no time lifts, because a measured resource shows whether it still holds. */
  public static Cap lasting(double rate) {
    return rate > 0 ? new Cap(rate, new Backoff(0, Long.MAX_VALUE)) : NONE;
  }

  /** Returns the rate; infinite once it has ended. */
  public double at(long epochSecond) {
    return rate > 0 && backoff.holds(epochSecond) ? rate : Double.POSITIVE_INFINITY;
  }

  /** Returns the cap after a harm. It lasts an hour, and longer if the harm has soon come back. */
  public Cap lowered(double other, long epochSecond) {
    boolean soon = Math.abs(epochSecond - backoff.sinceEpochSecond()) < 2 * backoff.seconds();
    long seconds =
        (soon ? backoff : Backoff.NONE).repeated(epochSecond, Backoff.FIRST_SECONDS).seconds();
    return new Cap(
        Math.min(other, at(epochSecond)),
        backoff.holds(epochSecond) ? backoff : new Backoff(epochSecond, seconds));
  }

  /** Returns the rate of a cap that lifts gradually; infinite once it has ended. */
  public double lifted(long epochSecond) {
    long over = secondsOver(epochSecond);
    return rate > 0 && over < LIFTING_SECONDS
        ? rate * Math.pow(LIFT, Math.max(0, over) / 60.0)
        : Double.POSITIVE_INFINITY;
  }

  public boolean isLifting(long epochSecond) {
    return !backoff.holds(epochSecond) && Double.isFinite(lifted(epochSecond));
  }

  /** Tells whether its failure was the repetition of an earlier one. */
  public boolean hasReturned() {
    return backoff.seconds() >= RETURNED_SECONDS;
  }

  private long secondsOver(long epochSecond) {
    return Math.abs(epochSecond - backoff.sinceEpochSecond()) - backoff.seconds();
  }

  /**
   * Returns the cap after a shortage. That has returned if it has come above the last cap after its
   * hold, with as many answers: within an hour, or within a day if requests have waited. A harm at
   * a lower rate may not come with the rate at all. It begins anew, and lowers a cap only if it
   * follows it at once, or the replicas were full.
   *
   * @param beganEpochSecond when the harm began
   * @param full whether the replicas were seen to be full
   */
  public Cap after(double safe, boolean full, long beganEpochSecond, long epochSecond) {

    long over = secondsOver(epochSecond);
    if (over < 0 && beganEpochSecond - backoff.sinceEpochSecond() < AT_ONCE_SECONDS) {
      return new Cap(Math.min(safe, rate), new Backoff(epochSecond, backoff.seconds()));
    }
    if (rate > 0
        && over >= 0
        && over < Duration.ofHours(full ? 24 : 1).toSeconds()
        && safe > SAME_HARM * rate) {
      return new Cap(
          safe,
          hasReturned()
              ? backoff.doubled(epochSecond, 0)
              : new Backoff(epochSecond, RETURNED_SECONDS));
    }
    return new Cap(
        Double.isFinite(lifted(epochSecond)) && !full
            ? lifted(epochSecond)
            : Math.min(safe, lifted(epochSecond)),
        new Backoff(epochSecond, FIRST_SECONDS));
  }

  public Cap exchange(Checkpoint state) {
    return new Cap(state.number("rate", rate), backoff.exchange(state));
  }
}
