package io.productify.optimizer.adapters.prometheus.samples;

import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The samples of a counter within a range, and PromQL's functions of them. A function without a
 * result is {@code NaN}.
 *
 * @param from index of the first sample in the range
 * @param until index after the last one
 * @param start of the range, epoch seconds
 * @param closed whether the range includes its start, as in Prometheus 2 and unlike in 3
 */
record Counter(SampleSeries series, int from, int until, double start, double end, boolean closed) {

  /**
   * A series is taken to go on to an edge of the range that is less than so many intervals away.
   */
  private static final double REACH = 1.1;

  /** Returns the samples of some seconds. They must be in the order of their times. */
  static Counter within(SampleSeries series, long end, int seconds, boolean closed) {
    int first = Arrays.binarySearch(series.epochSeconds(), (double) (end - seconds));
    int last = Arrays.binarySearch(series.epochSeconds(), (double) end);
    return new Counter(
        series,
        first < 0 ? -first - 1 : first + (closed ? 0 : 1),
        last < 0 ? -last - 1 : last + 1,
        (double) (end - seconds),
        (double) end,
        closed);
  }

  static Counter ofAll(SampleSeries series) {
    return new Counter(
        series,
        0,
        series.values().length,
        Double.NEGATIVE_INFINITY,
        Double.POSITIVE_INFINITY,
        true);
  }

  int size() {
    return until - from;
  }

  double last() {
    return size() < 1 ? Double.NaN : value(until - 1);
  }

  /** Returns the seconds between the last two samples. */
  double lastInterval() {
    return size() < 2 ? Double.NaN : time(until - 1) - time(until - 2);
  }

  double irate() {
    return size() < 2 ? Double.NaN : increaseAt(until - 1) / lastInterval();
  }

  /**
   * Returns the increase between the first and the last sample, extended towards the edges of the
   * range and divided by its length. It is extended by half an interval where the series begins or
   * ends, and never to before the counter was 0. This is {@code rate} of Prometheus.
   */
  double rate() {
    if (size() < 2) {
      return Double.NaN;
    }
    double increase = 0;
    for (int i = from + 1; i < until; i++) {
      increase += increaseAt(i);
    }
    double sampled = time(until - 1) - time(from);
    double interval = sampled / (size() - 1);
    double toZero =
        increase > 0 && value(from) >= 0
            ? sampled * value(from) / increase
            : Double.POSITIVE_INFINITY;
    // Prometheus 2.51 has swapped the two bounds. Up to 2.55 a new series then differs a little.
    double before =
        closed
            ? reach(Math.min(time(from) - start, toZero), interval)
            : Math.min(reach(time(from) - start, interval), toZero);
    double extended = sampled + before + reach(end - time(until - 1), interval);
    return increase * extended / sampled / (end - start);
  }

  private static double reach(double toTheEdge, double interval) {
    return toTheEdge < REACH * interval ? toTheEdge : interval / 2;
  }

  int resets() {
    int resets = 0;
    for (int i = from + 1; i < until; i++) {
      resets += value(i) < value(i - 1) ? 1 : 0;
    }
    return resets;
  }

  /** Tells whether it has risen with each of at least two scrapes. */
  boolean keepsRising() {
    return size() > 2 && IntStream.range(from + 1, until).allMatch(i -> value(i) > value(i - 1));
  }

  /** A counter that went back has begun at 0. */
  private double increaseAt(int i) {
    return value(i) < value(i - 1) ? value(i) : value(i) - value(i - 1);
  }

  private double value(int i) {
    return series.values()[i];
  }

  private double time(int i) {
    return series.epochSeconds()[i];
  }
}
