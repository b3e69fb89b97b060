package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.forecast.season.SeasonalProfile;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The input of all models on one axis: the load of the window, its profile, and the load one day
 * and one week earlier. Index i is point i of the window; the forecast steps follow after the last
 * point. Callers must not change the arrays.
 */
final class LoadView {

  private static final int HOUR_SECONDS = 3600;

  /** Smallest number of lags in a window; a short window has a lag below one hour. */
  private static final int FEWEST_LAGS = 8;

  private static final double LARGEST_COEFFICIENT = 1.2;

  /** Believable growth, as a multiple of the largest growth in the view. */
  private static final double GROWTH_MARGIN = 2;

  /** Periods of the Fourier terms: one day and one week. */
  private static final int[] PERIOD_SECONDS = {86_400, 604_800};

  private static final int HARMONICS = 2;

  private final LoadWindow window;
  private final Scale scale;
  private final double[] scaled;
  private final double[] profile;
  private final SameTime sameTime;

  private final LoadHistory history;
  private final LocalCalendar calendar;

  /**
   * @param horizonSteps number of forecast steps
   */
  LoadView(ForecastTask task, Scale scale, SeasonalProfile season, int horizonSteps) {
    this.window = task.load();
    this.scale = scale;
    this.scaled = new double[window.length()];
    for (int i = 0; i < scaled.length; i++) {
      double rate = window.requestsPerSecond()[i];
      scaled[i] = Double.isFinite(rate) ? scale.of(rate) : Double.NaN;
    }
    int points = scaled.length + horizonSteps;
    TimeGrid grid = window.grid();
    this.profile =
        season.values(
            task.past().calendar().cursor(), grid.startEpochSecond(), grid.stepSeconds(), points);
    this.history = task.past().history();
    this.calendar = task.past().calendar();
    this.sameTime = new SameTime(window, task.past());
  }

  /** Returns the highest rate in the window, requests per second, at least 0. */
  double highest() {
    double highest = 0;
    for (double value : scaled) {
      highest = value > highest ? value : highest;
    }
    return scale.rate(highest);
  }

  /** Returns the highest rate in the view and in the history, requests per second. */
  double everHighest() {
    double earlier =
        history.highest(history.grid().epochSecondAt(-1), history.grid().endEpochSecond());
    return Double.isNaN(earlier) ? highest() : Math.max(highest(), earlier);
  }

  /**
   * Returns the highest believable rate at each forecast step, requests per second.
   *
   * <p>It is the newest rate plus twice the largest growth over as many steps, in the window or on
   * the earlier days, and at least the highest rate in the view and in the history. Half of the
   * window is the longest distance that is looked at; beyond it the growth is continued in
   * proportion.
   */
  double[] ceilings(int steps) {
    double[][] known =
        Stream.of(
                Arrays.stream(scaled),
                IntStream.range(0, profile.length).mapToDouble(this::yesterday),
                IntStream.range(0, profile.length).mapToDouble(this::lastWeek))
            .map(values -> values.map(scale::rate).toArray())
            .toArray(double[][]::new);
    double highest = everHighest();
    int longest = Math.max(1, length() / 2);
    double growth = 0;
    double[] ceilings = new double[steps];
    for (int step = 0; step < steps; step++) {
      int distance = step + 1;
      if (distance <= longest) {
        growth = Math.max(growth, largestGrowth(known, distance));
      }
      double continued = growth * Math.max(1, (double) distance / longest);
      ceilings[step] = Math.max(highest, window.latest() + GROWTH_MARGIN * continued);
    }
    return ceilings;
  }

  private static double largestGrowth(double[][] known, int distance) {
    double largest = 0;
    for (double[] rates : known) {
      for (int i = distance; i < rates.length; i++) {
        double growth = rates[i] - rates[i - distance];
        // Growth from or to a missing rate is not a number, and so not larger.
        if (growth > largest && Double.isFinite(growth)) {
          largest = growth;
        }
      }
    }
    return largest;
  }

  /** Returns the window's length, points. */
  int length() {
    return scaled.length;
  }

  LoadWindow window() {
    return window;
  }

  LocalCalendar calendar() {
    return calendar;
  }

  /** Returns the time of each index, also of the forecast steps. */
  TimeGrid grid() {
    return new TimeGrid(
        window.grid().startEpochSecond(), window.grid().stepSeconds(), profile.length);
  }

  /** Returns the square root of a rate on the scale. */
  double fromRoot(double root) {
    return scale == Scale.SQRT ? root : scale.of(root * root);
  }

  Scale scale() {
    return scale;
  }

  /** Returns the window's rates on the scale, {@code NaN} where missing. */
  double[] scaled() {
    return scaled;
  }

  /** Returns the pattern of a model without one: zero at every index. */
  double[] noPattern() {
    return new double[profile.length];
  }

  /**
   * Returns the seasonal profile on the scale, also for the forecast steps; zeros without a
   * profile.
   */
  double[] profile() {
    return profile;
  }

  /** Returns the rate of the day before on the scale, {@code NaN} where it is not known. */
  double yesterday(int index) {
    return scale.of(sameTime.yesterday(window.grid().epochSecondAt(index)));
  }

  /** Returns the rate of the week before on the scale, {@code NaN} where it is not known. */
  double lastWeek(int index) {
    return scale.of(sameTime.lastWeek(window.grid().epochSecondAt(index)));
  }

  /**
   * Returns the strength of the profile in the window, 0 to 1.2: 0 if the load does not follow the
   * profile, 1 if it follows it exactly. It is the slope of a regression of the load's hourly
   * changes on those of the profile, because noise hides a profile in shorter steps.
   */
  double profileCoefficient() {
    int lag =
        Math.max(1, Math.min(HOUR_SECONDS / window.grid().stepSeconds(), length() / FEWEST_LAGS));
    double cross = 0;
    double square = 0;
    for (int i = lag; i < scaled.length; i++) {
      double change = scaled[i] - scaled[i - lag];
      double expected = profile[i] - profile[i - lag];
      if (!Double.isNaN(change)) {
        cross += change * expected;
        square += expected * expected;
      }
    }
    return square > 0 ? Math.min(LARGEST_COEFFICIENT, Math.max(0, cross / square)) : 0;
  }

  /**
   * Returns two daily and two weekly harmonics: for each period P of 86400 and 604800 seconds and k
   * of 1 and 2 the columns {@code sin(2 pi k t / P)} and {@code cos(2 pi k t / P)}, t in UTC epoch
   * seconds. A window of a few hours cannot tell these waves from a trend, so they are used only if
   * {@code optimizer.exog-strategy} asks for them.
   */
  double[][] fourierTerms() {
    double[][] columns = new double[2 * HARMONICS * PERIOD_SECONDS.length][profile.length];
    int column = 0;
    for (int period : PERIOD_SECONDS) {
      for (int k = 1; k <= HARMONICS; k++) {
        for (int i = 0; i < profile.length; i++) {
          long second = Math.floorMod(window.grid().epochSecondAt(i), (long) period);
          double angle = 2 * Math.PI * k * second / period;
          columns[column][i] = Math.sin(angle);
          columns[column + 1][i] = Math.cos(angle);
        }
        column += 2;
      }
    }
    return columns;
  }
}
