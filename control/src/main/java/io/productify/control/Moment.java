package io.productify.control;

import java.time.Duration;
import java.time.Instant;

/**
 * The same moment on two clocks.
 *
 * @param nanos monotonic clock in nanoseconds, for ages
 * @param time calendar time, for floors and messages
 */
public record Moment(long nanos, Instant time) {

  /** Returns the moment of a caller that has only the calendar time. */
  public static Moment of(Instant time) {
    return new Moment(Duration.between(Instant.EPOCH, time).toNanos(), time);
  }

  /** Returns the time since {@code sinceNanos}, at least zero. */
  public Duration since(long sinceNanos) {
    return Duration.ofNanos(Math.max(0, nanos - sinceNanos));
  }
}
