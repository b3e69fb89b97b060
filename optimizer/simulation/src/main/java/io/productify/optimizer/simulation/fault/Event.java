package io.productify.optimizer.simulation.fault;

import io.productify.control.Durations;

/**
 * A fault at a time: {@code FAILING_DEPENDENCY.of(0.5).at("26h").lasting("90s")}.
 *
 * @param second its beginning, since the optimizer took over
 */
public record Event(Fault fault, double amount, long second, long lengthSeconds) {

  /** The length of an event without an end. */
  public static final long LASTING = Long.MAX_VALUE / 4;

  public Event {
    if (!(amount >= 0) || Double.isInfinite(amount)) {
      throw new IllegalArgumentException(
          "the amount of %s must be at least 0 and finite, was %s".formatted(fault, amount));
    }
  }

  /** Returns the seconds of a time such as {@code 2h30m}. */
  public static long seconds(String time) {
    return Durations.parse(time)
        .orElseThrow(
            () -> new IllegalArgumentException("a time must be such as 90s or 2h30m, was " + time))
        .toSeconds();
  }

  public Event at(String time) {
    return new Event(fault, amount, seconds(time), lengthSeconds);
  }

  public Event lasting(String length) {
    return new Event(fault, amount, second, seconds(length));
  }

  public boolean lasts() {
    return lengthSeconds == LASTING;
  }

  public long endSecond() {
    return second + lengthSeconds;
  }
}
