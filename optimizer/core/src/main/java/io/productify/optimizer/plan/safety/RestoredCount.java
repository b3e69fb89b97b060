package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.plan.safety.KnownGoodCounts.Count;
import java.util.stream.Stream;

/**
 * A count that came back after a failure. It stays until there is evidence for less: it falls with
 * the load, and by a tenth after each five minutes at whose end it serves well. Without such a step
 * it ends after a day.
 *
 * @param again whether requests failed while an earlier one held the count up. A capacity that is
 *     not learned is then still wrong, so its first step down waits for twelve hours
 */
record RestoredCount(Count count, boolean again) {

  static final RestoredCount NONE = new RestoredCount(new Count(0, 1, 0), false);

  /** The time in which a step shows whether it is served well. */
  private static final int STEP_SECONDS = 300;

  private static final int DAY_SECONDS = 86_400;

  /** Returns the fewest replicas at a load; 0 once it has ended. */
  int at(double load, long epochSecond) {
    return hasEnded(epochSecond) ? 0 : count.at(load);
  }

  /**
   * Does the same, but raises a count only for a higher level of the load, so that noise starts no
   * replica.
   */
  int holding(int ordered, double load, long epochSecond) {
    return Math.min(
        at(load, epochSecond),
        Math.max(ordered, at(load / KnownGoodCounts.SAME_LOAD, epochSecond)));
  }

  private boolean hasEnded(long epochSecond) {
    return count.replicas() == 0 || Math.abs(epochSecond - count.epochSecond()) >= DAY_SECONDS;
  }

  RestoredCount afterServingWell(long epochSecond) {
    if (hasEnded(epochSecond)) {
      return NONE;
    }
    boolean due = epochSecond - count.epochSecond() >= (again ? DAY_SECONDS / 2 : STEP_SECONDS);
    return due
        ? new RestoredCount(
            new Count(
                count.replicas() - Math.max(1, count.replicas() / 10), count.load(), epochSecond),
            false)
        : this;
  }

  RestoredCount exchange(Checkpoint state) {
    return new RestoredCount(
        Count.exchange(state, "count", Stream.of(count)).findAny().orElse(count),
        state.flag("again", again));
  }
}
