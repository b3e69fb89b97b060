package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The load of other days at the same local minute, as square roots of rates. No value contains the
 * load of its own day. Working days are alike, and so are the two days of the weekend.
 *
 * @param alike mean of the days that are alike, without their highest and lowest quarter
 * @param weekday the same for the days with this weekday, as means of five minutes
 * @param scatter mean distance of the days that are alike from {@code alike}, as means of five
 *     minutes; it needs two days
 */
record DailyBaseline(QuantizedSeries alike, QuantizedSeries weekday, QuantizedSeries scatter) {

  private static final int MINUTE_SECONDS = 60;
  private static final int COARSE_SECONDS = 300;
  private static final int ALIKE_DAYS = 30;
  private static final int WEEKS = 8;
  private static final int DAYS_PER_WEEK = 7;
  private static final int SATURDAY = 5;

  /** Returns the curves for the time of a load, and for some seconds after it. */
  static DailyBaseline of(LoadWindow load, LocalCalendar calendar, int secondsAhead) {
    TimeGrid grid = minutes(load.grid(), secondsAhead);
    Days days = new Days(grid, roots(load, grid), calendar);
    double[][] curves = new double[3][grid.length()];
    for (int i = 0; i < grid.length(); i++) {
      int today = days.weekdays[i];
      double[] alike =
          days.sorted(i, ALIKE_DAYS, day -> days.isWeekend(day) == days.isWeekend(today));
      double[] weekday = days.sorted(i, WEEKS, day -> day == today);
      alike = alike.length < 2 ? days.sorted(i, DAYS_PER_WEEK, day -> true) : alike;
      curves[0][i] = trimmedMean(alike, (alike.length + 1) / 4);
      curves[1][i] = weekday.length == 0 ? curves[0][i] : trimmedMean(weekday, weekday.length / 4);
      curves[2][i] = scatter(alike, curves[0][i]);
    }
    return new DailyBaseline(
        new QuantizedSeries(grid, curves[0]), coarse(grid, curves[1]), coarse(grid, curves[2]));
  }

  /** Returns the means of the known values in each five minutes, in a fifth of the memory. */
  private static QuantizedSeries coarse(TimeGrid grid, double[] values) {
    int joined = Math.max(1, COARSE_SECONDS / grid.stepSeconds());
    double[] means = new double[(values.length + joined - 1) / joined];
    Arrays.setAll(
        means,
        i ->
            Arrays.stream(values, i * joined, Math.min(values.length, (i + 1) * joined))
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN));
    int step = joined * grid.stepSeconds();
    return new QuantizedSeries(
        new TimeGrid(grid.epochSecondAt(joined - 1), step, means.length), means);
  }

  /** Returns the part from a time on. */
  DailyBaseline from(long epochSecond) {
    return new DailyBaseline(
        alike.from(epochSecond), weekday.from(epochSecond), scatter.from(epochSecond));
  }

  /** Joins steps that are shorter than a minute, which would take too much memory. */
  private static TimeGrid minutes(TimeGrid fine, int secondsAhead) {
    int step = fine.stepSeconds() * Math.max(1, MINUTE_SECONDS / fine.stepSeconds());
    long start = fine.startEpochSecond();
    start -= step == fine.stepSeconds() ? 0 : Math.floorMod(start, step);
    return new TimeGrid(
        start, step, (int) ((fine.endEpochSecond() + secondsAhead - start) / step) + 2);
  }

  /** Returns the mean root in the step that ends at each point, {@code NaN} without samples. */
  private static double[] roots(LoadWindow load, TimeGrid grid) {
    double[] sums = new double[grid.length()];
    int[] counts = new int[sums.length];
    for (int i = 0; i < load.length(); i++) {
      if (Double.isFinite(load.requestsPerSecond()[i])) {
        long seconds = load.grid().epochSecondAt(i) - grid.startEpochSecond();
        int point = (int) ((seconds + grid.stepSeconds() - 1) / grid.stepSeconds());
        sums[point] += Scale.SQRT.of(load.requestsPerSecond()[i]);
        counts[point]++;
      }
    }
    Arrays.setAll(sums, point -> sums[point] / counts[point]);
    return sums;
  }

  private static double trimmedMean(double[] sorted, int trimmed) {
    double sum = 0;
    for (int i = trimmed; i < sorted.length - trimmed; i++) {
      sum += sorted[i];
    }
    return sum / (sorted.length - 2 * trimmed);
  }

  private static double scatter(double[] values, double middle) {
    double sum = 0;
    for (double value : values) {
      sum += Math.abs(value - middle);
    }
    return values.length < 2 ? Double.NaN : sum / (values.length - 1);
  }

  /** Links each point to the same local time of the day before and the day after. */
  private static final class Days {
    private final double[] roots;
    private final int[] weekdays;
    private final int[] before;
    private final int[] after;
    private final int firstWeek;
    private final int weekendStart;

    Days(TimeGrid grid, double[] roots, LocalCalendar calendar) {
      this.roots = roots;
      this.weekdays = new int[roots.length];
      this.before = new int[roots.length];
      this.after = new int[roots.length];
      this.firstWeek = DAYS_PER_WEEK * LocalCalendar.DAY_SECONDS / grid.stepSeconds();
      Arrays.fill(after, -1);
      CalendarCursor cursor = calendar.cursor();
      for (int i = 0; i < roots.length; i++) {
        long time = grid.epochSecondAt(i);
        weekdays[i] = cursor.weekday(time);
        before[i] = Math.min(i - 1, grid.nearestIndex(cursor.sameTimeDaysAgo(time, 1)));
        if (before[i] >= 0) {
          after[before[i]] = i;
        }
      }
      this.weekendStart = findWeekend();
    }

    /**
     * Returns the first day of the weekend: Saturday, unless the last two weeks agree on another
     * day.
     */
    private int findWeekend() {
      int end = roots.length;
      while (end > 0 && Double.isNaN(roots[end - 1])) {
        end--;
      }
      if (end < 2 * firstWeek) {
        return SATURDAY;
      }
      int start = quietDays(end - firstWeek);
      return start == quietDays(end - 2 * firstWeek) ? start : SATURDAY;
    }

    /**
     * Returns the first of the two quietest days of a week. They must be twice as far from the mean
     * as Saturday and Sunday.
     */
    private int quietDays(int from) {
      double[] levels = new double[DAYS_PER_WEEK];
      Arrays.setAll(
          levels,
          day ->
              IntStream.range(from, from + firstWeek)
                  .filter(i -> weekdays[i] == day && !Double.isNaN(roots[i]))
                  .mapToDouble(i -> roots[i])
                  .average()
                  .orElse(Double.NaN));
      double mean = Arrays.stream(levels).filter(Double::isFinite).average().orElse(Double.NaN);
      IntToDoubleFunction below = day -> 2 * mean - levels[day] - levels[(day + 1) % DAYS_PER_WEEK];
      return IntStream.range(0, DAYS_PER_WEEK)
          .boxed()
          .filter(day -> below.applyAsDouble(day) > 2 * Math.abs(below.applyAsDouble(SATURDAY)))
          .max(Comparator.comparingDouble(below::applyAsDouble))
          .orElse(SATURDAY);
    }

    boolean isWeekend(int weekday) {
      return Math.floorMod(weekday - weekendStart, DAYS_PER_WEEK) < 2;
    }

    /**
     * Returns the known roots of the last days at the time of a point, ascending. The first days of
     * a history have too few days before them, and take later days of the history instead.
     */
    double[] sorted(int point, int most, IntPredicate weekday) {
      double[] found = new double[most];
      int count = 0;
      int[][] directions = point < firstWeek ? new int[][] {before, after} : new int[][] {before};
      for (int[] next : directions) {
        for (int i = next[point]; i >= 0 && count < most; i = next[i]) {
          if (!Double.isNaN(roots[i]) && weekday.test(weekdays[i])) {
            found[count++] = roots[i];
          }
        }
      }
      Arrays.sort(found, 0, count);
      return count == most ? found : Arrays.copyOf(found, count);
    }
  }
}
