package io.productify.control;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The lowest counts of the next day. They apply only while there is no plan.
 *
 * @param start the beginning of the first step
 * @param stepSeconds length of a step, at least 1
 * @param counts one for each step
 */
public record Floors(Instant start, int stepSeconds, List<Integer> counts) {

  public Floors {
    counts = List.copyOf(counts);
    if (stepSeconds < 1) {
      throw new IllegalArgumentException("stepSeconds must be at least 1, was " + stepSeconds);
    }
  }

  /** Returns the floor at a time; 0 before the first step and after the last. */
  public int at(Instant time) {
    long step = Math.floorDiv(Duration.between(start, time).toSeconds(), stepSeconds);
    return step >= 0 && step < counts.size() ? counts.get((int) step) : 0;
  }
}
