package io.productify.optimizer.learn.resource;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * The busy workers of replicas that count their own requests, in a pool of unknown size. Their
 * number varies at least as much as the rate does, unless the pool is saturated.
 */
public final class HiddenPool {

  /**
   * The critical ratio of the two coefficients of variation, in a variance-ratio test. With so many
   * spans, chance gives a lower ratio less than once a week.
   */
  private static final double FLAT = 0.3;

  private static final int SPANS = 16;

  /** Long requests blur short spans, so longer ones are tried too. */
  private static final List<Integer> SPAN_SECONDS = List.of(15, 30, 60);

  private final int stepSeconds;
  private final int sampleSeconds;

  /** The busy workers of all replicas and their rate, with the same gaps and smoothing. */
  private final double[] workers;

  private final double[] rates;

  /**
   * @param sampleSeconds the time between two scrapes
   */
  public HiddenPool(MetricsWindow window, int sampleSeconds) {
    double[] counted = window.column(Series.REQUEST_RATE).orElseThrow();
    double[] times = window.column(Series.RESPONSE_TIME).orElseGet(window.grid()::missing);
    double[] busy = window.column(Series.BUSY_WORKERS).orElseGet(() -> product(counted, times));
    this.stepSeconds = window.grid().stepSeconds();
    this.sampleSeconds = Math.max(sampleSeconds, stepSeconds);
    this.workers = busy;
    this.rates = IntStream.range(0, busy.length).mapToDouble(i -> busy[i] / times[i]).toArray();
  }

  private static double[] product(double[] one, double[] other) {
    return IntStream.range(0, one.length).mapToDouble(i -> one[i] * other[i]).toArray();
  }

  /**
   * Returns the share of a pool that plans may use, by square-root staffing: a single worker may be
   * half busy, and of four workers three.
   */
  public static double safeShare(double workers) {
    return Math.min(
        Slowness.SAFE_UTILIZATION, 1 - Slowness.MIN_IN_PROGRESS / Math.sqrt(Math.max(1, workers)));
  }

  /**
   * Returns the share of a history's rate that plans may use. Without response times, nothing shows
   * that its replicas were not full.
   *
   * @param workers those that were busy at that rate; not above 0 if that is unknown
   */
  public static double shareOfAHistory(boolean saturated, double workers) {
    if (!(workers > 0)) {
      return Slowness.SAFE_UTILIZATION;
    }
    return saturated ? safeShare(workers) : 1;
  }

  /** Tells whether at least one worker of each replica is busy, and their number has been flat. */
  public boolean isSaturated(int replicas) {
    return SPAN_SECONDS.stream()
        .mapToInt(seconds -> Math.max(seconds, sampleSeconds))
        .filter(seconds -> SPANS * (seconds / stepSeconds) < workers.length)
        .anyMatch(seconds -> isFlat(seconds, Resource.HIGHEST_UTILIZATION * replicas));
  }

  /** Requests without work move only the rate, so it counts up to twice the noise of Poisson. */
  private boolean isFlat(int seconds, double fewestWorkers) {
    double[] busy = spans(workers, seconds);
    double[] loads = spans(rates, seconds);
    double expected = Math.min(variation(loads), 2 / Math.sqrt(StatUtils.mean(loads) * seconds));
    return variation(busy) < FLAT * expected && StatUtils.mean(busy) >= fewestWorkers;
  }

  /** The newest point may lack late samples. */
  private double[] spans(double[] values, int seconds) {
    int length = seconds / stepSeconds;
    return IntStream.rangeClosed(1, SPANS)
        .mapToDouble(i -> StatUtils.mean(values, values.length - 1 - i * length, length))
        .toArray();
  }

  private static double variation(double[] values) {
    return Math.sqrt(StatUtils.variance(values)) / StatUtils.mean(values);
  }

  /**
   * Returns the share by which the busy workers usually change from one minute to the next; else 0.
   * The largest quarter of the changes may be new counts.
   */
  public double noise() {
    int length = Math.max(1, 60 / stepSeconds);
    double[] changes =
        IntStream.rangeClosed(Math.max(2 * length, workers.length - SPANS * length), workers.length)
            .mapToDouble(end ->
                StatUtils.mean(workers, end - length, length)
                    / StatUtils.mean(workers, end - 2 * length, length))
            .map(ratio -> Math.abs(ratio - 1))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    return Arrays.stream(changes, 0, 3 * changes.length / 4).average().orElse(0);
  }

  /** Tells whether the busy workers of a replica were flat at the busiest points of a history. */
  public static boolean wasSaturated(UsageHistory history) {
    double[] rates = history.points(Usage.REPLICA_RATE);
    double[] busy = product(rates, history.points(Usage.RESPONSE_SECONDS));
    double[] loads = product(rates, history.points(Usage.RUNNING));
    double[] changes =
        IntStream.range(1, busy.length)
            .filter(i -> busy[i] >= Slowness.MIN_IN_PROGRESS && busy[i - 1] > 0)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> -rates[i]))
            .limit(Math.max(SPANS, busy.length / 100))
            .mapToDouble(i ->
                Math.abs(busy[i - 1] / busy[i] - 1)
                    * Math.sqrt(loads[i] * history.grid().stepSeconds()))
            .toArray();
    return new Median().evaluate(changes) <= FLAT;
  }
}
