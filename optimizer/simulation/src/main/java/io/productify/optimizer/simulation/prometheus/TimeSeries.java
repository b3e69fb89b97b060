package io.productify.optimizer.simulation.prometheus;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * The samples of one series at a fixed interval, with the functions of Prometheus 2 on them. {@code
 * NaN} is a failed scrape, and no result. Times are epoch seconds.
 */
final class TimeSeries {

  private static final int LOOK_BACK_SECONDS = 300;

  /** A rate is extended to an end of its range that is at most so many intervals away. */
  private static final double EXTRAPOLATED = 1.1;

  private final long start;
  private final int interval;
  private double[] values = {};
  private int size;

  TimeSeries(long start, int interval) {
    this.start = start;
    this.interval = interval;
  }

  void set(long at, double value) {
    int index = index(at);
    if (index >= values.length) {
      values = Arrays.copyOf(values, 2 * (index + 1));
      Arrays.fill(values, size, values.length, Double.NaN);
    }
    values[index] = value;
    size = Math.max(size, index + 1);
  }

  /**
   * Returns the last scrape up to a time, whether its sample has come or not; -1 before the first.
   */
  private int index(long at) {
    return at < start ? -1 : (int) ((at - start) / interval);
  }

  private long time(int index) {
    return start + (long) index * interval;
  }

  private int newest(long at) {
    return Math.min(size - 1, index(at));
  }

  /** Returns the newest sample, unless it is stale. */
  double at(long at) {
    int newest = newest(at);
    return newest < 0 || at - time(newest) > Math.max(interval, LOOK_BACK_SECONDS)
        ? Double.NaN
        : values[newest];
  }

  /** Returns the samples of a range, both ends included. */
  DoubleStream range(long at, int span) {
    int end = newest(at) + 1;
    return Arrays.stream(values, Math.min(end, index(at - span - 1) + 1), end)
        .filter(value -> !Double.isNaN(value));
  }

  /** Returns {@code rate} of a counter. */
  double rate(long at, int span) {
    int first = -1;
    int last = -1;
    int samples = 0;
    for (int i = index(at - span - 1) + 1, end = newest(at); i <= end; i++) {
      if (!Double.isNaN(values[i])) {
        first = first < 0 ? i : first;
        last = i;
        samples++;
      }
    }
    if (samples < 2) {
      return Double.NaN;
    }
    double increase = values[last] - values[first];
    double sampled = (double) (last - first) * interval;
    double distance = sampled / (samples - 1);
    double sinceZero = increase > 0 ? sampled * values[first] / increase : span;
    double before = Math.min((double) (time(first) - (at - span)), sinceZero);
    double covered =
        sampled + extension(before, distance) + extension((double) (at - time(last)), distance);
    return increase / sampled * covered / span;
  }

  private static double extension(double gap, double distance) {
    return gap < EXTRAPOLATED * distance ? gap : distance / 2;
  }

  /** Returns {@code last_over_time}. */
  double last(long at, int span) {
    for (int i = newest(at); i >= 0 && time(i) >= at - span; i--) {
      if (!Double.isNaN(values[i])) {
        return values[i];
      }
    }
    return Double.NaN;
  }

  /** Returns {@code irate} of a counter. */
  double lastRate(long at, int span) {
    return lastChange(at, span, true);
  }

  /** Returns {@code idelta / irate}: the seconds between the last two samples, if they differ. */
  double lastInterval(long at, int span) {
    return lastChange(at, span, false) / lastRate(at, span);
  }

  private double lastChange(long at, int span, boolean perSecond) {
    int last = -1;
    for (int i = newest(at); i >= 0 && time(i) >= at - span; i--) {
      if (!Double.isNaN(values[i])) {
        if (last >= 0) {
          return (values[last] - values[i]) / (perSecond ? (double) (last - i) * interval : 1);
        }
        last = i;
      }
    }
    return Double.NaN;
  }

  /**
   * Returns the mean of the intervals that end within a span, or for the shortest rate of two
   * seconds the last one.
   */
  double mean(long at, int span) {
    int last = newest(at);
    if (span <= Math.max(2, interval) || last < 0) {
      return last < 0 ? Double.NaN : values[last];
    }
    double sum = 0;
    int known = 0;
    for (int i = index(at - span) + 1; i <= last; i++) {
      if (!Double.isNaN(values[i])) {
        sum += values[i];
        known++;
      }
    }
    return sum / known;
  }
}
