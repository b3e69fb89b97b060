package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.metrics.TimeGrid;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The inputs of a forecast from one point of a load, the origin, to a later point. They use no
 * sample after the origin. Loads are square roots of rates, and a missing sample repeats the one
 * before it. Not thread-safe.
 */
final class Features {

  /** The first features are changes of the load, which a linear model can add up. */
  static final int CHANGES = 30;

  static final int COUNT = CHANGES + 10;

  private static final int[] LAGS = {1, 2, 3};
  private static final int[] MEANS = {6, 12, 24, 60};
  private static final int MOST_HOURS = 24;
  private static final int RECENT_POINTS = 20;
  private static final int SHORT_LEVEL = 12;
  private static final int LONG_LEVEL = 60;
  private static final int POINTS_AROUND = 3;
  private static final int HOUR_SECONDS = 3600;

  private final Sums load;
  private final Sums movement;
  private final Sums[] days;
  private final int[] secondOfWeek;
  private final int hourPoints;
  private final double[] sameMinute;

  /** The range of the load before the last origin, which the next row often shares. */
  private int rangeOrigin = -1;

  private double lowest;
  private double highest;

  /** Values without gaps, and their running sums. */
  private record Sums(double[] values, double[] before) {

    /** Fills the gaps in place; the first known value fills those before it. */
    static Sums of(double[] values) {
      double[] before = new double[values.length + 1];
      double last = Arrays.stream(values).filter(Double::isFinite).findFirst().orElse(Double.NaN);
      for (int i = 0; i < values.length; i++) {
        last = Double.isFinite(values[i]) ? values[i] : last;
        values[i] = last;
        before[i + 1] = before[i] + last;
      }
      return new Sums(values, before);
    }

    double at(int point) {
      return values[Math.max(0, point)];
    }

    double mean(int last, int points) {
      int first = Math.max(0, last + 1 - points);
      return (before[last + 1] - before[first]) / (last + 1 - first);
    }
  }

  /**
   * @param windowPoints length of the windows to forecast; a fit must not look further back
   */
  Features(LoadWindow window, UsualDay usual, LocalCalendar calendar, int windowPoints) {
    int step = window.grid().stepSeconds();
    int points = window.length() + TreeModel.LONGEST_HORIZON + POINTS_AROUND;
    TimeGrid grid = new TimeGrid(window.grid().startEpochSecond(), step, points);
    double[] roots = new double[window.length()];
    for (int i = 0; i < roots.length; i++) {
      roots[i] = Scale.SQRT.of(window.requestsPerSecond()[i]);
    }
    this.load = Sums.of(roots);
    double[] moves = new double[roots.length];
    for (int i = 1; i < moves.length; i++) {
      moves[i] = Math.abs(roots[i] - roots[i - 1]);
    }
    this.movement = Sums.of(moves);
    this.days =
        Stream.of(usual.last(), usual.alike(), usual.weekday())
            .map(curve -> Sums.of(curve.on(grid)))
            .toArray(Sums[]::new);
    this.secondOfWeek = new int[points];
    CalendarCursor cursor = calendar.cursor();
    for (int i = 0; i < points; i++) {
      secondOfWeek[i] = (int) cursor.secondOfWeek(grid.epochSecondAt(i));
    }
    this.hourPoints = Math.max(1, HOUR_SECONDS / step);
    this.sameMinute = sameMinute(Math.max(1, Math.min(MOST_HOURS, windowPoints / hourPoints / 2)));
  }

  /** Returns for each point how far its minute was above the hour before it, over some hours. */
  private double[] sameMinute(int hours) {
    double[] sums = new double[load.values().length];
    double[] means = new double[sums.length];
    int span = hours * hourPoints;
    for (int i = hourPoints; i < sums.length; i++) {
      sums[i] = sums[i - hourPoints] + root(i) - load.mean(i, hourPoints);
      means[i] = (sums[i] - sums[Math.max(0, i - span)]) / Math.min(hours, i / hourPoints);
    }
    return means;
  }

  /** Tells whether another day has a sample at any of these times. */
  boolean knowOtherDays() {
    return !Double.isNaN(days[0].at(0));
  }

  /** Returns the root of the load at a point. */
  double root(int point) {
    return load.at(point);
  }

  /** Returns the mean absolute change of the root from step to step, shortly before a point. */
  double movement(int point) {
    return movement.mean(point, RECENT_POINTS);
  }

  /** Writes the {@value #COUNT} features of a forecast into a row. */
  void fill(int origin, int horizon, double[] row) {
    int at = recentChanges(origin, row);
    at = hourlyChanges(origin, horizon, row, at);
    at = dailyChanges(origin, origin + horizon, row, at);
    circumstances(origin, horizon, row, at);
  }

  private int recentChanges(int origin, double[] row) {
    int at = 0;
    for (int lag : LAGS) {
      row[at++] = root(origin - lag) - root(origin);
    }
    for (int points : MEANS) {
      row[at++] = load.mean(origin, points) - root(origin);
    }
    return at;
  }

  /** The same minute of the last hours, for jobs that run every hour. */
  private int hourlyChanges(int origin, int horizon, double[] row, int first) {
    int at = first;
    int back = (horizon + hourPoints - 1) / hourPoints * hourPoints;
    int then = Math.max(0, origin + horizon - back);
    row[at++] = root(then) - root(origin);
    row[at++] = root(then - hourPoints) - root(origin);
    row[at++] = root(then) - root(origin - back);
    row[at++] = sameMinute[then] - sameMinute[Math.max(0, origin - back)];
    row[at++] = sameMinute[then] + load.mean(origin, hourPoints) - root(origin);
    return at;
  }

  private int dailyChanges(int origin, int due, double[] row, int first) {
    int at = first;
    double level = load.mean(origin, SHORT_LEVEL);
    for (Sums day : days) {
      double usualLevel = day.mean(origin, SHORT_LEVEL);
      double smooth =
          day.mean(due + POINTS_AROUND, 2 * POINTS_AROUND + 1) - day.mean(origin, POINTS_AROUND);
      row[at++] = day.at(due) - day.at(origin);
      row[at++] = day.at(due) - root(origin);
      row[at++] = day.at(due) - usualLevel + level - root(origin);
      row[at++] =
          day.at(due) - day.mean(origin, LONG_LEVEL) + load.mean(origin, LONG_LEVEL) - root(origin);
      row[at++] = smooth;
      // A day with less load than usual also changes less.
      row[at++] = level > 0 ? smooth * (level - usualLevel) / (level + usualLevel) : 0;
    }
    return at;
  }

  private void findRange(int origin) {
    rangeOrigin = origin;
    lowest = root(origin);
    highest = lowest;
    for (int i = Math.max(0, origin - RECENT_POINTS); i < origin; i++) {
      lowest = Math.min(lowest, root(i));
      highest = Math.max(highest, root(i));
    }
  }

  private void circumstances(int origin, int horizon, double[] row, int first) {
    if (origin != rangeOrigin) {
      findRange(origin);
    }
    int due = secondOfWeek[origin + horizon];
    int at = first;
    row[at++] = horizon;
    row[at++] = root(origin);
    row[at++] = root(origin) - lowest;
    row[at++] = root(origin) - highest;
    row[at++] = root(origin) - days[0].at(origin);
    row[at++] = movement(origin);
    row[at++] = days[0].at(origin + horizon);
    row[at++] = due % HOUR_SECONDS;
    row[at++] = due % LocalCalendar.DAY_SECONDS;
    row[at] = Math.floorDiv(due, LocalCalendar.DAY_SECONDS);
  }
}
