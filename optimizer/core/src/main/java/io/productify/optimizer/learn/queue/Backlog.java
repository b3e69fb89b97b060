package io.productify.optimizer.learn.queue;

import io.productify.optimizer.load.QueueReading;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The items of a queue that have arrived, A(t), and those that are done, S(t). Both are sums over
 * time, and linear between samples. First in, first out, an item that came at t is late if
 *
 * <pre>S(t + maxWait) &lt; A(t)</pre>
 *
 * <p>Times are seconds after the newest sample, so the past is below 0. Immutable.
 */
public final class Backlog {

  /** The arrivals of a step are judged in so many parts. */
  private static final int PARTS = 16;

  /** A mean over so many steps has a third of the noise of one sample. */
  private static final int MEAN_STEPS = 8;

  private static final double ROUNDING = 1e-6;

  private final long endEpochSecond;
  private final int stepSeconds;
  private final double[] times;
  private final double[] arrived;
  private final double[] done;

  /** The arrivals with the items that have left the backlog, and are not counted as done. */
  private final double[] seen;

  private Backlog(QueueReading read, int[] known) {
    endEpochSecond = read.grid().epochSecondAt(known[known.length - 1]);
    stepSeconds = read.grid().stepSeconds();
    times =
        Arrays.stream(known)
            .mapToDouble(point -> (double) (read.grid().epochSecondAt(point) - endEpochSecond))
            .toArray();
    done = new double[known.length];
    for (int i = 1; i < known.length; i++) {
      done[i] =
          done[i - 1]
              + Arrays.stream(read.done(), known[i - 1] + 1, known[i] + 1)
                  .filter(items -> items > 0)
                  .sum();
    }
    arrived = new double[known.length];
    seen =
        IntStream.range(0, known.length)
            .mapToDouble(i -> done[i] + read.backlog()[known[i]])
            .toArray();
    // Items that were purged, or whose end was not counted, are taken to have never come.
    double later = Double.POSITIVE_INFINITY;
    for (int i = known.length - 1; i >= 0; i--) {
      arrived[i] = Math.min(later, seen[i]);
      later = arrived[i];
    }
  }

  /** Returns the backlog of a reading; empty without any sample. */
  public static Optional<Backlog> of(QueueReading read) {
    int[] all =
        IntStream.range(0, read.grid().length())
            .filter(point -> read.backlog()[point] >= 0)
            .toArray();
    int[] known =
        IntStream.range(0, all.length)
            .filter(i -> !isFalseZero(read, all, i))
            .map(i -> all[i])
            .toArray();
    return known.length == 0 ? Optional.empty() : Optional.of(new Backlog(read, known));
  }

  /**
   * A broker that starts may report an empty queue. So a backlog that has gone without any work
   * needs a second sample.
   */
  private static boolean isFalseZero(QueueReading read, int[] points, int i) {
    double half = i == 0 ? 0 : read.backlog()[points[i - 1]] / 2;
    return half > 0
        && read.backlog()[points[i]] == 0
        && !(read.done()[points[i]] >= half)
        && (i + 1 == points.length || read.backlog()[points[i + 1]] > half);
  }

  public long endEpochSecond() {
    return endEpochSecond;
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
    return Math.max(0, at(arrived, time) - at(done, time));
  }

  /** Returns those that came until a time. */
  double itemsUntil(double time) {
    return time < times[0] ? 0 : Math.max(0, at(arrived, time) - at(done, 0));
  }

  /**
   * Returns the items that have left in the last seconds, and are not done. Where a backlog leaves
   * out those in progress, workers hold them.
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
  double shortestResponseSeconds() {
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

  public double arrived(double from, double until) {
    return at(arrived, until) - at(arrived, from);
  }

  /**
   * Returns the age of the oldest item. If it came before the first sample, that follows from the
   * mean arrivals.
   */
  public double waitSeconds() {
    double finished = at(done, 0);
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

  /** Returns the items whose time ran out in the last seconds before they were done. */
  public double late(int seconds, int maxWaitSeconds) {
    int parts = PARTS * Math.max(1, seconds / stepSeconds);
    double width = (double) seconds / parts;
    double late = 0;
    for (int part = 0; part < parts; part++) {
      double deadline = -(part + 0.5) * width;
      double came = deadline - maxWaitSeconds;
      late +=
          at(arrived, came) > at(done, deadline) + ROUNDING
              ? arrived(came - width / 2, came + width / 2)
              : 0;
    }
    return late;
  }
}
