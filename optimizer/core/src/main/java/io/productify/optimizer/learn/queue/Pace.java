package io.productify.optimizer.learn.queue;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The work of one step. With partitions it is the work that there would be if all consumers were as
 * busy as the one that is furthest behind.
 *
 * @param until the end of the step, seconds after the newest sample
 * @param count the workers that have served
 */
record Pace(Partitions partitions, int until, double count) {

  /** An item that has waited for this share of the promise waits for more than its own work. */
  private static final double NEARLY_LATE = 0.75;

  WorkerCapacity.Work work(int maxWaitSeconds) {
    Backlog total = partitions.total();
    int step = total.stepSeconds();
    List<Backlog> served = served();
    boolean nearlyLate =
        served.stream().anyMatch(one -> hasWaited(one, (int) (NEARLY_LATE * maxWaitSeconds)));
    double done = done(total);
    double lowest = served.stream().mapToDouble(this::throughout).sum();
    double uncommitted = 0;
    if (partitions.assignment().isDivided()) {
      Backlog slowest = Collections.max(served, Comparator.comparingDouble(this::throughout));
      double most = throughout(slowest);
      if (nearlyLate || most >= WorkerCapacity.MIN_ITEMS) {
        done = Math.max(done, partitions.assignment().allLike(slowest, count, this::done));
        double scale = Math.min(served.size(), done / Math.max(1, done(slowest)));
        lowest = Math.max(lowest, scale * (most - Assignment.chance(most)));
      }
      uncommitted = done * partitions.commitSeconds() / step;
    }
    double ready = Math.min(total.readyAt(from()), total.readyAt(until));
    boolean waited = Double.isNaN(ready) ? lowest > count : ready > 0;
    return new WorkerCapacity.Work(
        step,
        done,
        step * count,
        step * (total.itemsAt(from()) + total.itemsAt(until)) / 2,
        new WorkerCapacity.Waiting(
            lowest - uncommitted,
            ready,
            waited && total.dropped(from(), until) > 0,
            nearlyLate && lowest > count));
  }

  private int from() {
    return until - partitions.total().stepSeconds();
  }

  /**
   * Returns the partitions that have moved in the last two commits, or else all. The others tell
   * nothing of a worker's pace.
   */
  private List<Backlog> served() {
    List<Backlog> all = partitions.assignment().backlogs().toList();
    List<Backlog> moved =
        all.stream()
            .filter(one -> one.done(until - 2.0 * partitions.commitSeconds(), until) > 0)
            .toList();
    return moved.isEmpty() ? all : moved;
  }

  private double throughout(Backlog backlog) {
    return Math.min(backlog.itemsAt(from()), backlog.itemsAt(until));
  }

  private boolean hasWaited(Backlog backlog, int seconds) {
    return backlog.isWhole(seconds)
        && backlog.itemsAt(until) - backlog.arrived(until - seconds, until) >= 1;
  }

  /** The items of a commit were finished in all steps since the one before. */
  private double done(Backlog backlog) {
    int seconds = partitions.commitSeconds();
    return backlog.done(until - seconds, until) * backlog.stepSeconds() / seconds;
  }
}
