package io.productify.control;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The lowest counts of the next day. They apply only while no plan follows the load.
 *
 * @param start the beginning of the first step
 * @param stepSeconds length of a step, at least 1
 * @param counts one for each step
 * @param withoutLoad whether their plan was made while the load could not be read
 */
public record Floors(Instant start, int stepSeconds, List<Integer> counts, boolean withoutLoad) {

  /** Creates the floors of a plan that had all it needs. */
  public Floors(Instant start, int stepSeconds, List<Integer> counts) {
    this(start, stepSeconds, counts, false);
  }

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
