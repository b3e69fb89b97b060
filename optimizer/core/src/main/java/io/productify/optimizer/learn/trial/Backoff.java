package io.productify.optimizer.learn.trial;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/** The time for which a finding holds before it is tried again. It grows with each repetition. */
public record Backoff(long sinceEpochSecond, long seconds) {

  public static final Backoff NONE = new Backoff(0, 0);

  /** The first wait after a scale-up that did not help. */
  public static final int FIRST_SECONDS = 3600;

  /** Each repetition multiplies the wait by eight, up to a day. */
  private static final int FACTOR = 8;

  private static final long LONGEST_SECONDS = Duration.ofDays(1).toSeconds();

  public boolean isLongest() {
    return seconds >= LONGEST_SECONDS;
  }

  /** It ends also if the clock is set back. */
  public boolean holds(long epochSecond) {
    return Math.abs(epochSecond - sinceEpochSecond) < seconds;
  }

  /** Returns the backoff after the same finding. One that still holds stays as it is. */
  public Backoff repeated(long epochSecond, long firstSeconds) {
    return repeated(epochSecond, firstSeconds, FACTOR);
  }

  /** Does the same for a finding that is likely to end: its wait only doubles. */
  public Backoff doubled(long epochSecond, long firstSeconds) {
    return repeated(epochSecond, firstSeconds, 2);
  }

  private Backoff repeated(long epochSecond, long firstSeconds, int factor) {
    long longer = Math.min(LONGEST_SECONDS, factor * seconds);
    return holds(epochSecond) ? this : new Backoff(epochSecond, Math.max(firstSeconds, longer));
  }

  public Backoff exchange(Checkpoint state) {
    return new Backoff(
        state.whole("since", sinceEpochSecond), state.whole("hold_seconds", seconds));
  }
}
