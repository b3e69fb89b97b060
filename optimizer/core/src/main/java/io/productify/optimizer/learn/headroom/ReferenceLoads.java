package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.learn.headroom.HeadroomRule.Basis;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import org.apache.commons.math3.util.KthSelector;

/**
 * The loads that headroom rules refer to, for each of the next steps: earlier loads, and quantiles
 * of the forecast. All are requests per second.
 *
 * @param earlier one row for each {@link Basis}
 * @param forecasts one row for each of {@link HeadroomRule#QUANTILES}
 * @param spikes height of the jump that is expected in each step; every rule covers it
 * @param peak highest load of two weeks
 */
record ReferenceLoads(double[][] earlier, double[][] forecasts, double[] spikes, double peak) {

  private static final Basis[] BASES = Basis.values();

  /** The number of rows of earlier loads and of forecasts. */
  static final int ROWS = BASES.length + HeadroomRule.QUANTILES.length;

  private static final int SECONDS_AROUND = 300;
  private static final int HOUR_SECONDS = 3600;
  private static final int WEEK = 7;

  /** A multiple of an earlier load ends at this many times the highest load of two weeks. */
  private static final double LARGEST_MULTIPLE = 2;

  /** The margin of a forecast ends at this many times the highest load of two weeks. */
  private static final double LARGEST_GROWTH = 1.2;

  /**
   * The learned properties of an application's load.
   *
   * @param residuals errors of its forecasts
   * @param pattern peaks at the same minutes of every hour
   * @param peaks highest load of each of the last days
   * @param spikes its sudden rises
   */
  record Known(
      ResidualHistogram residuals, HourPattern pattern, DailyPeaks peaks, RecurringSpikes spikes) {}

  /** Returns the outlook for the first steps after the task's window. */
  static ReferenceLoads of(HeadroomTask task, Known known, int steps) {
    LoadWindow window = task.window();
    TimeGrid grid = window.grid();
    int stepSeconds = grid.stepSeconds();
    double newest = window.latest();
    double ofMinutes = highest(window, SECONDS_AROUND);
    double ofHour = highest(window, HOUR_SECONDS);
    double recurring = known.peaks().recurring();
    double usual = usual(window);
    double most = LARGEST_GROWTH * known.peaks().highest();
    SameTime past =
        new SameTime(task.past().history(), task.past().calendar().cursor(), stepSeconds);
    double[][] earlier = new double[BASES.length][];
    for (Basis basis : BASES) {
      double[] loads = new double[steps];
      for (int step = 0; step < steps; step++) {
        long begin = grid.endEpochSecond() + (long) step * stepSeconds;
        loads[step] =
            switch (basis) {
              case NEWEST -> newest;
              case FIVE_MINUTES -> ofMinutes;
              case HOUR -> ofHour;
              case RECURRING_PEAK -> recurring;
              case SAME_MINUTES ->
                  Math.min(most, usual * known.pattern().ratio(begin, stepSeconds));
              case YESTERDAY -> past.daysAgo(1, begin);
              case THREE_DAYS -> past.ofThreeDays(begin);
              case LAST_WEEK -> past.daysAgo(WEEK, begin);
              case TWO_WEEKS -> (past.daysAgo(WEEK, begin) + past.daysAgo(2 * WEEK, begin)) / 2;
            };
      }
      earlier[basis.row()] = loads;
    }
    return new ReferenceLoads(
        earlier,
        forecasts(task.medians(), known, steps),
        known.spikes().expected(past.calendar(), grid, steps),
        Math.max(newest, known.peaks().highest()));
  }

  private static double[][] forecasts(double[] medians, Known known, int steps) {
    double[] residuals = known.residuals().quantiles(HeadroomRule.QUANTILES);
    double[] scales = known.residuals().scales(steps);
    double[][] forecasts = new double[residuals.length][steps];
    double most = LARGEST_GROWTH * known.peaks().highest();
    for (int step = 0; step < steps; step++) {
      double root = Math.sqrt(Math.max(0, medians[Math.min(step, medians.length - 1)]));
      for (int quantile = 0; quantile < residuals.length; quantile++) {
        double raised = root + scales[step] * residuals[quantile];
        forecasts[quantile][step] = Math.max(root * root, Math.min(most, raised * raised));
      }
    }
    return forecasts;
  }

  /** Returns the usual load of the last hour: its median. */
  static double usual(LoadWindow window) {
    double[] rates = window.requestsPerSecond();
    int from = Math.max(0, rates.length - Math.max(1, HOUR_SECONDS / window.grid().stepSeconds()));
    double[] known = new double[rates.length - from];
    int count = 0;
    for (int i = from; i < rates.length; i++) {
      if (Double.isFinite(rates[i])) {
        known[count++] = rates[i];
      }
    }
    return count == 0 ? 0 : new KthSelector().select(Arrays.copyOf(known, count), null, count / 2);
  }

  private static double highest(LoadWindow window, int seconds) {
    double[] rates = window.requestsPerSecond();
    int points = Math.max(1, seconds / window.grid().stepSeconds());
    double highest = window.latest();
    for (int i = Math.max(0, rates.length - points); i < rates.length; i++) {
      highest = rates[i] > highest ? rates[i] : highest;
    }
    return highest;
  }

  /** Looks up the load around the same local time on earlier days; 0 where it is not known. */
  private record SameTime(LoadHistory history, CalendarCursor calendar, int stepSeconds) {

    double daysAgo(int days, long begin) {
      if (history.isEmpty()) {
        return 0;
      }
      long then = calendar.sameTimeDaysAgo(begin, days);
      double known = history.highest(then - SECONDS_AROUND, then + stepSeconds + SECONDS_AROUND);
      return Double.isNaN(known) ? 0 : known;
    }

    /** Returns the median of the last three days. */
    double ofThreeDays(long begin) {
      double first = daysAgo(1, begin);
      double second = daysAgo(2, begin);
      double third = daysAgo(3, begin);
      double highest = Math.max(first, Math.max(second, third));
      double lowest = Math.min(first, Math.min(second, third));
      return first + second + third - highest - lowest;
    }
  }

  /** Returns the requests per second that replicas must be able to serve in a step. */
  double need(HeadroomRule rule, int step) {
    double[] loads = earlier[rule.basis().row()];
    double earlierLoad =
        Math.max(spikes[step], Math.min(LARGEST_MULTIPLE * peak, rule.factor() * loads[step]));
    return rule.quantile() < 0
        ? Math.max(earlierLoad, earlier[Basis.NEWEST.row()][step])
        : Math.max(earlierLoad, forecasts[rule.quantile()][step]);
  }

  /** Names the part of a rule that decides in a step. */
  String grounds(HeadroomRule rule, int step) {
    double need = need(rule, step);
    if (need > 0 && need == spikes[step]) {
      return "the load jumped at this time on earlier days";
    }
    if (need == LARGEST_MULTIPLE * peak) {
      return "twice the highest load of two weeks";
    }
    boolean byForecast = rule.quantile() >= 0 && need == forecasts[rule.quantile()][step];
    if (byForecast) {
      return "the forecast and a margin for its errors";
    }
    return need == earlier[Basis.NEWEST.row()][step] ? "the newest load" : rule.text();
  }

  /** Returns a row of earlier loads or of forecasts, not a copy. */
  double[] row(int row) {
    return row < earlier.length ? earlier[row] : forecasts[row - earlier.length];
  }

  /**
   * Returns all numbers in one array, which takes a third of the memory. They are rounded down, so
   * that a load of exactly one replica does not become two.
   */
  float[] packed() {
    float[] packed = new float[(ROWS + 1) * steps() + 1];
    int at = 0;
    for (int row = 0; row <= ROWS; row++) {
      for (double value : row < ROWS ? row(row) : spikes) {
        packed[at++] = roundedDown(value);
      }
    }
    packed[at] = roundedDown(peak);
    return packed;
  }

  private static float roundedDown(double value) {
    float nearest = (float) value;
    return nearest > value ? Math.nextDown(nearest) : nearest;
  }

  /** Returns the outlook that was {@link #packed}. */
  static ReferenceLoads unpacked(float[] packed) {
    int steps = packed.length / (ROWS + 1);
    double[][] rows = new double[ROWS + 1][steps];
    for (int at = 0; at < packed.length - 1; at++) {
      rows[at / steps][at % steps] = packed[at];
    }
    return new ReferenceLoads(
        Arrays.copyOf(rows, BASES.length),
        Arrays.copyOfRange(rows, BASES.length, ROWS),
        rows[ROWS],
        packed[packed.length - 1]);
  }

  /** Returns the number of steps. */
  int steps() {
    return forecasts[0].length;
  }
}
