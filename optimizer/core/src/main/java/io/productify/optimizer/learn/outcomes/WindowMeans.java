package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The means of a window's newest points. Unlike counted outcomes, they know of missing reporters.
 */
public record WindowMeans(MetricsWindow window) {

  /**
   * More requests than this multiple of the highest load are no burst, but a false sample or a
   * whole counter under new labels.
   */
  private static final double IMPOSSIBLE = 20;

  /** A peak recurs if each half hour of this time has it. */
  private static final int RECURRING_SECONDS = 5400;

  private static final int MANY_REQUESTS = 20;
  private static final int PEAK_SECONDS = 120;
  private static final int RECENT_SECONDS = 1800;

  /** Returns the mean of the newest points; while they are late, the last known value; else 0. */
  public double of(Series series, int seconds) {
    double[] values = MetricsWindow.filled(window.column(series).orElse(new double[1]));
    int points = Math.max(1, Math.min(values.length, seconds / window.grid().stepSeconds()));
    return Math.max(
        0, Arrays.stream(values, values.length - points, values.length).average().orElse(0));
  }

  /** Returns the highest load of two minutes in the last half hour; 0 if none is known. */
  public double peak() {
    return peak(PEAK_SECONDS, RECENT_SECONDS, 0);
  }

  /**
   * Returns the highest mean load of some seconds; 0 if none is known.
   *
   * @param spanSeconds the time in which it is looked for
   * @param agoSeconds the end of that time
   */
  public double peak(int seconds, int spanSeconds, int agoSeconds) {
    double[] rates = MetricsWindow.filled(window.column(Series.REQUEST_RATE).orElseThrow());
    int step = window.grid().stepSeconds();
    int points = Math.max(1, seconds / step);
    int last = rates.length - agoSeconds / step;
    return IntStream.rangeClosed(Math.max(points, last - spanSeconds / step), last)
        .mapToDouble(end -> StatUtils.mean(rates, end - points, points))
        .max()
        .orElse(0);
  }

  /** Returns the mean load of some seconds that each of the last three half hours has reached. */
  public double recurringPeak(int seconds) {
    return IntStream.range(0, RECURRING_SECONDS / RECENT_SECONDS)
        .mapToDouble(earlier -> peak(seconds, RECENT_SECONDS, earlier * RECENT_SECONDS))
        .min()
        .orElse(0);
  }

  /**
   * Returns the mean load of two minutes, some time ago; the highest recent one if it is unknown.
   */
  public double earlier(int agoSeconds) {
    double load = peak(PEAK_SECONDS, 0, agoSeconds);
    return load > 0 ? load : peak();
  }

  public double newestLoad() {
    return window.median(Series.REQUEST_RATE, 1).orElse(0.0);
  }

  /**
   * Tells whether no request was counted beside a load that brings many, as when samples are late.
   */
  public boolean miss(Outcomes.Rates rates, int seconds) {
    return rates.accepted() + rates.refused() + rates.withoutWork() == 0
        && of(Series.REQUEST_RATE, seconds) * seconds >= MANY_REQUESTS;
  }

  /** Tells whether counted requests can be true beside this load. */
  public boolean allow(Outcomes.Rates rates) {
    double highest =
        window.column(Series.REQUEST_RATE).stream()
            .flatMapToDouble(Arrays::stream)
            .filter(Double::isFinite)
            .max()
            .orElse(0);
    return rates.accepted() <= IMPOSSIBLE * (1 + highest);
  }
}
