package io.productify.optimizer.forecast.accuracy;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import java.util.Arrays;
import java.util.Locale;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.apache.commons.math3.stat.descriptive.moment.Mean;
import org.apache.commons.math3.stat.descriptive.moment.Variance;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/** The kind of load that a window shows: the first of these that is true. */
public enum Regime {
  /** Too few observations. */
  UNKNOWN,
  /** Only zeros. */
  IDLE,
  /** Zero most of the time. */
  SPARSE,
  /** The whole last quarter is at a different level. */
  SHIFTED,
  /** Peaks far above the mean. */
  BURSTY,
  /** The load depends on the time of day. */
  DIURNAL,
  /** A slope that noise does not explain. */
  TRENDING,
  /** None of these. */
  STEADY;

  private static final int FEWEST_OBSERVATIONS = 8;

  /** A new level differs by more than three standard deviations of the step-to-step change. */
  private static final double SHIFT_DEVIATIONS = 3;

  /** Ratio of the 99th percentile to the mean that ordinary headroom does not cover. */
  private static final double BURST_RATIO = 4;

  /** Below two fifths of the variance, the last hour predicts more than the time of day. */
  private static final double DAILY_SHARE = 0.4;

  /** Noise alone has a slope with |t| above 4 in about one of 10,000 windows. */
  private static final double TREND_T = 4;

  /** Converts the median absolute deviation of normal values to their standard deviation. */
  private static final double MAD_TO_DEVIATION = 1.4826;

  private static final int HOURS = 24;
  private static final int SECONDS_PER_HOUR = 3600;

  /** An hour counts for the daily pattern after three days: two similar days may be chance. */
  private static final int FEWEST_DAYS = 3;

  /** An application that is scaled to zero at night has no samples for these hours. */
  private static final int FEWEST_HOURS = 12;

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the regime of a window.
   *
   * @param rates requests per second on a regular grid, gaps filled
   * @param gapRatio share of values that were filled
   * @param dailyShare as {@link #dailyShare} returns it for the long history
   */
  static Regime of(double[] rates, double gapRatio, double dailyShare) {
    long zeros = Arrays.stream(rates).filter(rate -> rate == 0).count();
    if (rates.length * (1 - gapRatio) < FEWEST_OBSERVATIONS) {
      return UNKNOWN;
    }
    if (zeros == rates.length) {
      return IDLE;
    }
    if (zeros > rates.length / 2) {
      return SPARSE;
    }
    if (shifted(rates)) {
      return SHIFTED;
    }
    if (StatUtils.percentile(rates, 99) > BURST_RATIO * StatUtils.mean(rates)) {
      return BURSTY;
    }
    if (dailyShare >= DAILY_SHARE) {
      return DIURNAL;
    }
    return trending(rates) ? TRENDING : STEADY;
  }

  private static boolean shifted(double[] rates) {
    int quarter = rates.length / 4;
    double before = median(Arrays.copyOf(rates, rates.length - quarter));
    int from = rates.length - quarter;
    double early = median(Arrays.copyOfRange(rates, from, from + quarter / 2));
    double late = median(Arrays.copyOfRange(rates, from + quarter / 2, rates.length));
    double enough = SHIFT_DEVIATIONS * changeDeviation(rates);
    boolean sameSide = Math.signum(early - before) == Math.signum(late - before);
    return sameSide && Math.min(Math.abs(early - before), Math.abs(late - before)) > enough;
  }

  private static double changeDeviation(double[] rates) {
    double[] changes = new double[rates.length - 1];
    Arrays.setAll(changes, i -> rates[i + 1] - rates[i]);
    double centre = median(changes);
    return MAD_TO_DEVIATION
        * median(Arrays.stream(changes).map(change -> Math.abs(change - centre)).toArray());
  }

  private static double median(double[] values) {
    return StatUtils.percentile(values, 50);
  }

  private static boolean trending(double[] rates) {
    SimpleRegression line = new SimpleRegression();
    for (int i = 0; i < rates.length; i++) {
      line.addData(i, rates[i]);
    }
    return Math.abs(line.getSlope()) > TREND_T * line.getSlopeStdErr();
  }

  /**
   * Returns the share of a load's variance that the hour of the day explains, 0 to 1; 0 if the
   * history is too short.
   *
   * <pre>
   *   share = (mean over the hours of (m - M)^2 - v / n) / variance of the samples
   * </pre>
   *
   * <p>m is the mean of one hour of the day over its n days, v is its variance from day to day, and
   * M is the mean of all hours. The term v / n removes differences that are chance: without it, the
   * hours would seem to explain a third of pure noise over three days.
   */
  static double dailyShare(LoadHistory history, LocalCalendar calendar) {
    Variance samples = new Variance(false);
    SummaryStatistics[] daysOfHour = new SummaryStatistics[HOURS];
    Arrays.setAll(daysOfHour, hour -> new SummaryStatistics());
    Mean currentHour = new Mean();
    int current = 0;
    CalendarCursor cursor = calendar.cursor();
    double[] rates = history.requestsPerSecond();
    for (int i = 0; i < rates.length; i++) {
      if (Double.isFinite(rates[i])) {
        // A rate is the mean over the step that ends at its time.
        long middle = history.grid().epochSecondAt(i) - history.stepSeconds() / 2;
        int hour = (int) (cursor.secondOfDay(middle) / SECONDS_PER_HOUR);
        if (hour != current) {
          endHour(currentHour, daysOfHour[current]);
          current = hour;
        }
        currentHour.increment(rates[i]);
        samples.increment(rates[i]);
      }
    }
    endHour(currentHour, daysOfHour[current]);
    return explained(daysOfHour, samples.getResult());
  }

  private static void endHour(Mean hour, SummaryStatistics days) {
    if (hour.getN() > 0) {
      days.addValue(hour.getResult());
      hour.clear();
    }
  }

  private static double explained(SummaryStatistics[] daysOfHour, double variance) {
    SummaryStatistics[] known =
        Arrays.stream(daysOfHour)
            .filter(days -> days.getN() >= FEWEST_DAYS)
            .toArray(SummaryStatistics[]::new);
    if (known.length < FEWEST_HOURS || !(variance > 0)) {
      return 0;
    }
    double mean = Arrays.stream(known).mapToDouble(SummaryStatistics::getMean).sum() / known.length;
    double explained = 0;
    for (SummaryStatistics days : known) {
      double deviation = days.getMean() - mean;
      explained += deviation * deviation - days.getVariance() / days.getN();
    }
    return Math.max(0, Math.min(1, explained / known.length / variance));
  }
}
