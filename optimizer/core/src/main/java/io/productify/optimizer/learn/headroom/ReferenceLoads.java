package io.productify.optimizer.learn.headroom;

import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;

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

  private static final int RECENT_SECONDS = 300;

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
    double ofMinutes = highest(window, RECENT_SECONDS);
    double ofHour = highest(window, HOUR_SECONDS);
    double recurring = known.peaks().recurring();
    double usual = usual(window);
    double most = LARGEST_GROWTH * known.peaks().highest();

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
            };
      }
      earlier[basis.row()] = loads;
    }
    return new ReferenceLoads(
        earlier,
        forecasts(task.medians(), known, steps),
        known.spikes().expected(task.past().calendar().cursor(), grid, steps),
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

  /** Returns the number of steps. */
  int steps() {
    return forecasts[0].length;
  }
}
