package io.productify.optimizer.learn.pool;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/** The requests and the busy workers of all replicas in the last minutes. */
public final class PoolWindow {
  /**
   * Concurrency varies at least as much as the rate does, unless the pool is saturated. This is the
   * critical ratio of their coefficients of variation, in a variance-ratio test. With so many
   * spans, chance gives a lower ratio less than once a week.
   */
  static final double RESTING = 0.3;

  private static final int SPANS = 16;

  /** Long requests blur short spans, so longer ones are tried too. */
  private static final List<Integer> SPAN_SECONDS = List.of(15, 30, 60);

  /** A response time, an imbalance and a need hold for so many minutes. */
  public static final int MINUTES = 5;

  /** More replicas do not help one that is far slower than the others. */
  private static final double MAX_IMBALANCE = 1.6;

  private final MetricsWindow window;
  private final double[] rates;
  private final double[] busy;

  /**
   * The busy workers and the rate as they were scraped, with their gaps and with the same
   * smoothing.
   */
  private final double[] scraped;

  private final double[] answers;

  private final int sampleSeconds;

  /**
   * @param knownSeconds stands in for missing response times
   * @param sampleSeconds the time between two scrapes
   */
  public PoolWindow(MetricsWindow window, double knownSeconds, int sampleSeconds) {
    this.window = window;
    this.sampleSeconds = Math.max(sampleSeconds, window.grid().stepSeconds());
    double[] counted = window.column(Series.REQUEST_RATE).orElseThrow();
    double[] times =
        MetricsWindow.filled(
            window.column(Series.RESPONSE_TIME).orElse(new double[counted.length]));
    double[] known = MetricsWindow.filled(counted);
    double[] work =
        IntStream.range(0, known.length)
            .mapToDouble(i -> known[i] * (times[i] > 0 ? times[i] : knownSeconds))
            .toArray();
    this.rates = known;
    this.busy = work;
    this.scraped =
        window
            .column(Series.BUSY_WORKERS)
            .orElseGet(() ->
                IntStream.range(0, known.length)
                    .mapToDouble(i -> counted[i] >= 0 ? work[i] : Double.NaN)
                    .toArray());
    double[] timed = window.column(Series.RESPONSE_TIME).orElse(new double[known.length]);
    this.answers = new double[known.length];
    Arrays.setAll(answers, i -> timed[i] > 0 ? scraped[i] / timed[i] : Double.NaN);
  }

  private int points(int seconds) {
    return Math.max(1, seconds / window.grid().stepSeconds());
  }

  /** Returns the mean of a span that has some others of its length after it. */
  private double mean(double[] values, int seconds, int later) {
    int until = Math.max(1, values.length - later * points(seconds));
    int from = Math.max(0, until - points(seconds));
    return StatUtils.mean(values, from, until - from);
  }

  /** Returns the requests per second of the last seconds. */
  public double load(int seconds) {
    return mean(rates, seconds, 0);
  }

  /** Returns the highest load of one of the last minutes. */
  public double highestLoad() {
    return IntStream.range(0, MINUTES).mapToDouble(this::loadOfMinute).max().orElse(0);
  }

  public double loadOfMinute(int ago) {
    return mean(rates, 60, ago);
  }

  /** Returns the mean response time of a minute; {@code NaN} without a request. */
  public double secondsOfMinute(int ago) {
    return mean(busy, 60, ago) / loadOfMinute(ago);
  }

  /** Returns the median of the last minutes' times, or the newest if that is far shorter. */
  public double seconds() {
    double median =
        new Median()
            .evaluate(IntStream.range(0, MINUTES).mapToDouble(this::secondsOfMinute).toArray());
    return Slowness.KNEE * secondsOfMinute(0) < median ? secondsOfMinute(0) : median;
  }

  /** Returns the load that both halves of the last minute had. */
  public double lastingLoad() {
    return Math.min(mean(rates, 30, 0), mean(rates, 30, 1));
  }

  /** Returns the busy workers that both halves of the last minute had; 0 with a gap. */
  public double lastingWorkers() {
    double workers = Math.min(mean(scraped, 30, 0), mean(scraped, 30, 1));
    return workers > 0 ? workers : 0;
  }

  /**
   * Tells whether the load of a minute exceeds another by 3 %, and in a z-test for a Poisson rate.
   */
  public static boolean exceeds(double load, double other) {
    return load > other + Math.max(0.03 * other, 3 * Math.sqrt(other / 60));
  }

  /** Tells whether there are enough samples for {@link #areHeldBack}. */
  public boolean isLongEnough() {
    return Arrays.stream(scraped).filter(Double::isFinite).count()
        >= Math.min(
            scraped.length,
            points(Math.max(SPANS * SPAN_SECONDS.get(0), SPANS / 2 * sampleSeconds)));
  }

  /** Tells whether the busy workers follow the rate only in part, as when pools are often full. */
  public boolean areHeldBack() {
    double expected =
        Math.min(change(answers, sampleSeconds), 2 / Math.sqrt(load(60) * sampleSeconds));
    return isLongEnough() && change(scraped, sampleSeconds) < 2 * RESTING * expected;
  }

  /** Returns the share by which the busy workers usually change from one minute to the next. */
  public double noise() {
    double share = change(busy, 60);
    return share > 0 ? share : 0;
  }

  /**
   * Returns the mean change between two spans, as a share. The largest quarter may be new counts.
   */
  private double change(double[] values, int seconds) {
    int length = points(seconds);
    double[] changes =
        IntStream.range(Math.max(2 * length, values.length - points(SPANS * 60)), values.length)
            .filter(end -> answers[end - 2 * length] > 0)
            .mapToDouble(end ->
                Math.abs(
                    StatUtils.mean(values, end - length, length)
                            / StatUtils.mean(values, end - 2 * length, length)
                        - 1))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    return StatUtils.mean(changes, 0, 3 * changes.length / 4);
  }

  /** Returns the busy workers of all replicas if their number has been flat for minutes; else 0. */
  public double restingWorkers() {
    return SPAN_SECONDS.stream()
        .mapToInt(seconds -> Math.max(seconds, sampleSeconds))
        .filter(seconds -> SPANS * points(seconds) < scraped.length)
        .mapToDouble(this::restingWorkers)
        .max()
        .orElse(0);
  }

  /** Requests without work move only the rate, so it counts up to twice the noise of Poisson. */
  private double restingWorkers(int seconds) {
    double[] workers = spans(scraped, seconds);
    double[] loads = spans(answers, seconds);
    double expected = Math.min(variation(loads), 2 / Math.sqrt(StatUtils.mean(loads) * seconds));
    return variation(workers) < RESTING * expected ? StatUtils.mean(workers) : 0;
  }

  /** The newest point may lack late samples. */
  private double[] spans(double[] values, int seconds) {
    int length = points(seconds);
    return IntStream.rangeClosed(1, SPANS)
        .mapToDouble(i -> StatUtils.mean(values, values.length - 1 - i * length, length))
        .toArray();
  }

  private static double variation(double[] values) {
    return Math.sqrt(StatUtils.variance(values)) / StatUtils.mean(values);
  }

  /** Returns the usual work of the busiest replica, as a multiple of the mean. */
  public static double imbalance(MetricsWindow window) {
    int points = Math.max(1, 2 * 60 * MINUTES / window.grid().stepSeconds());
    return Math.max(
        1, Math.min(MAX_IMBALANCE, window.median(Series.IMBALANCE, points).orElse(1.0)));
  }
}
