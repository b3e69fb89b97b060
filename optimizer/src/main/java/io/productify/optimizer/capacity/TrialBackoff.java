package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;

/**
 * The pause after a trial that reached its deadline, as at {@code max} or in a full cluster. Nobody
 * knows whether replicas are short, so nothing is learned, and they go only as far as the load has
 * fallen. That gives the next trial room.
 *
 * @param rate the highest requests per second of one replica that a scale-down may lead to
 */
record TrialBackoff(long sinceEpochSecond, double rate) {

  static final TrialBackoff NONE = new TrialBackoff(0, 0);

  /** Long enough for the ramp to remove most replicas. */
  private static final int SECONDS = 300;

  /**
   * Returns the pause after a trial. Trials in a row keep the first rate, so that a slow fall of
   * the load adds up.
   */
  TrialBackoff after(Trial overdue, long epochSecond) {
    boolean inARow = Math.abs(overdue.sinceEpochSecond() - sinceEpochSecond) <= 2 * SECONDS;
    return new TrialBackoff(epochSecond, Math.max(inARow ? rate : 0, overdue.relievedRate()));
  }

  boolean lasts(long epochSecond) {
    return rate > 0 && Math.abs(epochSecond - sinceEpochSecond) <= SECONDS;
  }

  /** Returns the replicas that stay at a load; 0 after the pause. */
  int replicas(double requestsPerSecond, long epochSecond) {
    return lasts(epochSecond) ? (int) Math.ceil(requestsPerSecond / rate) : 0;
  }

  TrialBackoff exchange(Checkpoint state) {
    return new TrialBackoff(state.whole("since", sinceEpochSecond), state.number("rate", rate));
  }
}
