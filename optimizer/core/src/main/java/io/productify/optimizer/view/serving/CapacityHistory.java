package io.productify.optimizer.view.serving;

import io.productify.optimizer.forecast.LocalCalendar;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The capacity of a replica before it became slower or got another size. Any other change of the
 * capacity only corrects an estimate, and so holds for the past too.
 *
 * @param changes those of the last day, oldest first
 */
record CapacityHistory(List<Change> changes) {

  static final CapacityHistory NONE = new CapacityHistory(List.of());

  private static final int MOST_CHANGES = 20;

  /**
   * The end of a capacity.
   *
   * @param before requests per second of one replica until then
   */
  record Change(long epochSecond, double before) {}

  /** Returns this history with a further change. */
  CapacityHistory with(long epochSecond, double before) {
    return new CapacityHistory(
        Stream.concat(changes.stream(), Stream.of(new Change(epochSecond, before)))
            .distinct()
            .skip(Math.max(0, changes.size() + 1L - MOST_CHANGES))
            .filter(change -> change.epochSecond() > epochSecond - LocalCalendar.DAY_SECONDS)
            .sorted(Comparator.comparingLong(Change::epochSecond))
            .toList());
  }

  /** Returns the requests per second of one replica at a moment, given those of now. */
  double at(long epochSecond, double current) {
    for (Change change : changes) {
      if (epochSecond < change.epochSecond()) {
        return change.before();
      }
    }
    return current;
  }
}
