package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import java.time.Duration;

/**
 * A rate of one replica that was beyond the knee. It holds for a time, and is then tried again.
 *
 * @param rate 0 if none is known
 */
record Limit(double rate, long sinceEpochSecond, long holdSeconds) {

  static final Limit NONE = new Limit(0, 0, 0);

  /** A coincidence holds for ten minutes, and a limit that was found four times for a day. */
  static final int BACKOFF = 8;

  boolean isKnown() {
    return rate > 0;
  }

  boolean holds(long epochSecond) {
    return Math.abs(epochSecond - sinceEpochSecond) < holdSeconds;
  }

  Limit foundAgain(double harmfulRate, long epochSecond) {
    double lowest = isKnown() ? Math.min(rate, harmfulRate) : harmfulRate;
    return holds(epochSecond)
        ? new Limit(lowest, sinceEpochSecond, holdSeconds)
        : new Limit(
            lowest,
            epochSecond,
            Math.max(
                Trial.DEADLINE_SECONDS,
                Math.min(Duration.ofDays(1).toSeconds(), BACKOFF * holdSeconds)));
  }

  /** Returns the limit after a second shortage, which counts also while the first holds. */
  Limit confirmed(double harmfulRate, long epochSecond) {
    return new Limit(0, 0, Math.max(Trial.DEADLINE_SECONDS, holdSeconds))
        .foundAgain(harmfulRate, epochSecond);
  }

  Limit exchange(Checkpoint state) {
    return new Limit(
        state.number("rate", rate),
        state.whole("since", sinceEpochSecond),
        state.whole("hold_seconds", holdSeconds));
  }
}
