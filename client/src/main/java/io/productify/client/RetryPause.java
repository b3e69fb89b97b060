package io.productify.client;

import io.productify.control.Moment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The pause before something that has failed is tried again. There is none after the first failure,
 * which is often a lost race. From the second on it is 20 s, and doubles up to two minutes.
 *
 * @param failures those in a row
 * @param sinceNanos the time of the last one
 */
public record RetryPause(int failures, long sinceNanos) {

  public static final RetryPause NONE = new RetryPause(0, 0);

  private static final Duration SHORTEST = Duration.ofSeconds(20);
  private static final Duration LONGEST = Duration.ofMinutes(2);
  private static final int MOST_DOUBLINGS = 3;

  /** Returns the pause after one more failure. */
  public RetryPause after(Moment failed) {
    return new RetryPause(failures + 1, failed.nanos());
  }

  /** Tells whether the failure has come back. */
  public boolean lasts() {
    return failures > 1;
  }

  public boolean isOver(Moment now) {
    if (!lasts()) {
      return true;
    }
    Duration length = SHORTEST.multipliedBy(1L << Math.min(failures - 2, MOST_DOUBLINGS));
    return now.since(sinceNanos).compareTo(Collections.min(List.of(length, LONGEST))) >= 0;
  }
}
