package io.productify.optimizer.learn.queue;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The items of a partition that have arrived, A(t), and those that have left, L(t): they were done
 * or dropped. Both are sums over time, and linear between samples. First in, first out, an item
 * that came at t is late if it is dropped, or if
 *
 * <pre>L(t + maxWait) &lt; A(t)</pre>
 *
 * <p>Times are seconds after the newest sample, so the past is below 0. Immutable.
 */
public final class Backlog {

  /** The arrivals of a step are judged in so many parts. */
  private static final int PARTS = 16;

  /** A mean over so many steps has a third of the noise of one sample. */
  private static final int MEAN_STEPS = 8;

  /** A backlog rests while it stays within this share of its size, and its net change is small. */
  private static final double RESTING_BAND = 0.25;

  /** That change is small up to this share of the finished items. */
  private static final double RESTING_CHANGE = 0.05;

  private static final double ROUNDING = 1e-6;

  private final int stepSeconds;
  private final boolean hidesReserved;
  private final double[] times;
  private final double[] held;
  private final double[] arrived;
  private final double[] done;
  private final double[] left;

  /** The arrivals with the items that are out of sight, and not known to have left. */
  private final double[] seen;

  /**
   * @param hidesReserved whether an item that is out of sight may be with a worker
   */
  Backlog(Steps steps, int stepSeconds, boolean hidesReserved) {
    this.stepSeconds = stepSeconds;
    times = steps.times();
    held = steps.held();
    this.hidesReserved = hidesReserved;
    double[] dropped = hidesReserved ? new double[times.length] : steps.dropped();
    done = new double[times.length];
    left = new double[times.length];
    for (int i = 1; i < times.length; i++) {
      done[i] = done[i - 1] + Steps.orZero(steps.done()[i]);
      left[i] = left[i - 1] + Steps.orZero(steps.done()[i]) + dropped[i];
    }
    arrived = new double[times.length];
    seen = new double[times.length];
    double later = Double.POSITIVE_INFINITY;
    for (int i = times.length - 1; i >= 0; i--) {
      seen[i] = left[i] + steps.backlog()[i];
      arrived[i] = Math.min(later, seen[i]);
      later = arrived[i];
    }
  }

  public int stepSeconds() {
    return stepSeconds;
  }

  /** Tells whether every step of the last seconds has a sample. */
  public boolean isWhole(int seconds) {
    int first = times.length - 1 - seconds / stepSeconds;
    return first >= 0 && times[first] >= -seconds;
  }

  private double at(double[] sums, double time) {
    int found = Arrays.binarySearch(times, time);
    int after = found >= 0 ? found : -found - 1;
    if (found >= 0 || after == 0 || after == times.length) {
      return sums[Math.min(after, times.length - 1)];
    }
    return sums[after - 1]
        + (sums[after] - sums[after - 1])
            * (time - times[after - 1])
            / (times[after] - times[after - 1]);
  }

  /** Returns the items that are not done. */
  public double items() {
    return itemsAt(0);
  }

  public double itemsAt(double time) {
    return Math.max(0, at(arrived, time) - at(left, time));
  }

  /** Returns those that came until a time. */
  double itemsUntil(double time) {
    return time < times[0] ? 0 : Math.max(0, at(arrived, time) - at(left, 0));
  }

  /** Returns the items that no worker has got; {@code NaN} if no series tells them. */
  double readyAt(double time) {
    return hidesReserved ? Double.NaN : itemsAt(time) - at(held, time);
  }

  /** Returns the items by which the series of the backlog has grown in the last seconds. */
  double growth(int seconds) {
    return at(seen, 0) - at(left, 0) - at(seen, -seconds) + at(left, -seconds);
  }

  /** Tells whether the backlog has hardly changed in the last seconds. */
  boolean rests(int seconds) {
    return times[0] <= -seconds
        && Math.abs(growth(seconds)) <= RESTING_CHANGE * done(-seconds, 0)
        && Arrays.stream(times)
            .filter(time -> time >= -seconds)
            .allMatch(time -> Math.abs(itemsAt(time) - items()) < RESTING_BAND * items());
  }

  /**
   * Returns the items that went out of sight in the last seconds. Where a backlog leaves out those
   * in progress, workers hold them.
   */
  double taken(int seconds) {
    return IntStream.range(0, times.length)
            .filter(i -> times[i] >= -seconds)
            .mapToDouble(i -> seen[i])
            .max()
            .orElseThrow()
        - at(seen, 0);
  }

  /**
   * Returns the mean time from the arrival of an item until it was done, by Little's law, in the
   * steps in which that was shortest; infinity if none was done.
   */
  public double shortestResponseSeconds() {
    double shortest = Double.POSITIVE_INFINITY;
    for (int end = times.length - 1; end >= MEAN_STEPS; end -= MEAN_STEPS) {
      int start = end - MEAN_STEPS;
      double items =
          IntStream.rangeClosed(start, end)
              .mapToDouble(i -> itemsAt(times[i]))
              .average()
              .orElseThrow();
      double throughput = (done[end] - done[start]) / (times[end] - times[start]);
      shortest = throughput > 0 ? Math.min(shortest, items / throughput) : shortest;
    }
    return shortest;
  }

  public double done(double from, double until) {
    return at(done, until) - at(done, from);
  }

  /** Returns the items that have left without being done. */
  public double dropped(double from, double until) {
    double items = at(left, until) - at(left, from) - done(from, until);
    return items > ROUNDING ? items : 0;
  }

  public double arrived(double from, double until) {
    return at(arrived, until) - at(arrived, from);
  }

  /**
   * Returns the age of the oldest item. If it came before the first sample, that follows from the
   * mean arrivals.
   */
  public double waitSeconds() {
    double finished = at(left, 0);
    int first = (int) Arrays.stream(arrived).filter(items -> items <= finished + ROUNDING).count();
    if (first == times.length) {
      return 0;
    }
    if (first == 0) {
      double known = arrived(times[0], 0);
      return -times[0] * (known > 0 ? items() / known : 1);
    }
    return (times[first] - times[first - 1])
            * (arrived[first] - finished)
            / (arrived[first] - arrived[first - 1])
        - times[first];
  }

  /** Returns the items whose time ran out in the last seconds, and that were not done by then. */
  public double late(int seconds, int maxWaitSeconds) {
    int parts = PARTS * Math.max(1, seconds / stepSeconds);
    double width = (double) seconds / parts;
    double late = 0;
    for (int part = 0; part < parts; part++) {
      double deadline = -(part + 0.5) * width;
      double came = deadline - maxWaitSeconds;
      double place = at(arrived, came);
      late +=
          arrived(came - width / 2, came + width / 2)
              * (place > at(left, deadline) + ROUNDING ? 1 : droppedShare(place));
    }
    return late;
  }

  /** Returns the dropped share of the items that have left in one step with that at a place. */
  private double droppedShare(double place) {
    int found = Arrays.binarySearch(left, place - ROUNDING);
    int step = found >= 0 ? found : -found - 1;
    return step == 0 || step == left.length || left[step] == left[step - 1]
        ? 0
        : dropped(times[step - 1], times[step]) / (left[step] - left[step - 1]);
  }
}
