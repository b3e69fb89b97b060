package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.stream.Stream;
import org.apache.commons.math3.util.MathArrays;

/**
 * The inputs of a forecast from one point of a load, the origin, to a later point. They use no
 * sample after the origin. Loads are square roots of rates, and a missing sample repeats the one
 * before it. Not thread-safe.
 */
final class Features {
  /** The first features are changes of the load, which a linear model can add up. */
  static final int CHANGES = 31;

  /** The feature that holds the horizon. */
  static final int HORIZON = CHANGES;

  static final int COUNT = CHANGES + 14;

  /** The features read the usual day up to so many points around the predicted one. */
  static final int BROAD_POINTS = 45;

  private static final int[] LAGS = {1, 2, 3, 4, 6};
  private static final int[] MEMORIES = {6, 12, 60};
  private static final int RECENT_POINTS = 12;
  private static final int SHORT_LEVEL = 12;
  private static final int LONG_LEVEL = 61;
  private static final int BROAD_LEVEL = 200;
  private static final int NEAR_POINTS = 3;
  private static final int WIDE_POINTS = 12;
  private static final int HOUR_SECONDS = 3600;
  private static final int MOST_HOURS = 16;

  /** A burst exceeds the median by more than this share of the largest recent excess. */
  private static final double BURST_SHARE = 0.4;

  private final double[] roots;
  private final double[] level;
  private final double[] movement;
  private final double[] median;
  private final double[][] means;
  private final Timer[] timers;
  private final Day[] days;
  private final int hourPoints;
  private final int[] secondOfWeek;

  /** Steps since the newest burst began. */
  private final int[] burstAge;

  /** The load of the newest burst above the median, summed over its steps so far. */
  private final double[] burstSize;

  /** The range of the load before the last origin, which the next row often shares. */
  private int rangeOrigin = -1;

  private double lowest;
  private double highest;

  /**
   * The load of jobs that run at a fixed period, as the distance from the mean of the last hour.
   */
  private record Timer(int period, double[] excess) {
    static Timer of(double[] excess, int period, double memory) {
      return new Timer(Math.max(1, period), Trailing.fading(excess, Math.max(1, period), memory));
    }
  }

  /**
   * One curve of the usual day.
   *
   * @param near its trailing mean over a few points
   * @param wide its trailing mean over more points
   * @param broad its trailing mean over so many points that even a noisy load is smooth
   * @param shortGap distance of the load from it in the last points
   * @param longGap the same over more points
   * @param broadGap the same over still more points
   */
  private record Day(
      double[] usual,
      double[] near,
      double[] wide,
      double[] broad,
      double[] shortGap,
      double[] longGap,
      double[] broadGap) {
    static Day of(double[] usual, double[] roots) {
      double[] gap = MathArrays.ebeSubtract(roots, Arrays.copyOf(usual, roots.length));
      return new Day(
          usual,
          Trailing.mean(usual, 2 * NEAR_POINTS + 1),
          Trailing.mean(usual, 2 * WIDE_POINTS + 1),
          Trailing.mean(usual, 2 * BROAD_POINTS + 1),
          Trailing.mean(gap, SHORT_LEVEL),
          Trailing.fading(gap, 1, LONG_LEVEL),
          Trailing.fading(gap, 1, BROAD_LEVEL));
    }
  }

  /**
   * @param windowPoints length of the windows to forecast, which limits the memory of timers and
   *     bursts
   */
  Features(LoadWindow window, DailyBaseline usual, LocalCalendar calendar, int windowPoints) {
    int step = window.grid().stepSeconds();
    int points = window.length() + TreeModel.LONGEST_HORIZON + BROAD_POINTS;
    TimeGrid grid = new TimeGrid(window.grid().startEpochSecond(), step, points);
    roots = filled(window.requestsPerSecond().clone());
    double[] moves = new double[roots.length];
    for (int i = 0; i < roots.length; i++) {
      roots[i] = Scale.SQRT.of(roots[i]);
      moves[i] = Math.abs(roots[i] - root(i - 1));
    }
    movement = Trailing.mean(moves, RECENT_POINTS);
    level = Trailing.mean(roots, SHORT_LEVEL);
    median = Trailing.median(roots, LONG_LEVEL);
    means =
        Arrays.stream(MEMORIES)
            .mapToObj(memory -> Trailing.fading(roots, 1, memory))
            .toArray(double[][]::new);
    days =
        Stream.of(usual.alike(), usual.weekday())
            .map(curve -> Day.of(filled(curve.on(grid)), roots))
            .toArray(Day[]::new);
    hourPoints = Math.max(1, HOUR_SECONDS / step);
    timers = timers(Math.max(1, Math.min(MOST_HOURS, windowPoints / hourPoints / 2)));
    burstAge = new int[roots.length];
    burstSize = new double[roots.length];
    findBursts(windowPoints);
    secondOfWeek = new int[points];
    CalendarCursor cursor = calendar.cursor();
    for (int i = 0; i < points; i++) {
      secondOfWeek[i] = (int) cursor.secondOfWeek(grid.epochSecondAt(i));
    }
  }

  /** Fills the gaps in place; the first known value fills those before it. */
  private static double[] filled(double[] values) {
    double last = Arrays.stream(values).filter(Double::isFinite).findFirst().orElse(Double.NaN);
    for (int i = 0; i < values.length; i++) {
      last = Double.isFinite(values[i]) ? values[i] : last;
      values[i] = last;
    }
    return values;
  }

  private Timer[] timers(int hours) {
    double[] excess = MathArrays.ebeSubtract(roots, Trailing.mean(roots, hourPoints));
    return new Timer[] {
      Timer.of(excess, hourPoints, hours),
      Timer.of(excess, hourPoints, 1),
      Timer.of(excess, hourPoints / 2, 3),
      Timer.of(excess, hourPoints / 4, 4)
    };
  }

  private void findBursts(int windowPoints) {
    double top = 0;
    double kept = StrictMath.pow(0.5, 1.0 / windowPoints);
    double size = 0;
    int begin = -windowPoints;
    boolean before = false;
    for (int i = 0; i < roots.length; i++) {
      double excess = roots[i] - median[i];
      top = Math.max(excess, top * kept);
      boolean bursts = excess > BURST_SHARE * top;
      if (bursts) {
        begin = before ? begin : i;
        size = excess + (before ? size : 0);
      }
      before = bursts;
      burstAge[i] = Math.min(windowPoints / 2, i - begin);
      burstSize[i] = burstAge[i] < windowPoints / 2 ? size : 0;
    }
  }

  /** Tells whether another day has a sample at any of these times. */
  boolean knowOtherDays() {
    return !Double.isNaN(days[0].usual()[0]);
  }

  /** Returns the root of the load at a point. */
  double root(int point) {
    return roots[Math.max(0, point)];
  }

  /** Returns the mean absolute change of the root from step to step, shortly before a point. */
  double movement(int point) {
    return Math.max(0, movement[point]);
  }

  /** Writes the {@value #COUNT} features of a forecast into a row. */
  void fill(int origin, int horizon, double[] row) {
    int at = recentChanges(origin, row);
    at = timedChanges(origin, horizon, row, at);
    at = dailyChanges(origin, origin + horizon, row, at);
    circumstances(origin, horizon, row, at);
  }

  private int recentChanges(int origin, double[] row) {
    int at = 0;
    for (int lag : LAGS) {
      row[at++] = root(origin - lag) - roots[origin];
    }
    for (double[] mean : means) {
      row[at++] = mean[origin] - roots[origin];
    }
    row[at++] = median[origin] - roots[origin];
    return at;
  }

  private int timedChanges(int origin, int horizon, double[] row, int first) {
    int at = first;
    for (Timer timer : timers) {
      row[at++] = timer.excess()[samePhase(origin, horizon, timer.period())];
    }
    row[at++] = timers[0].excess()[Math.max(0, origin - hourPoints)];
    row[at++] = root(samePhase(origin, horizon, 2 * hourPoints)) - roots[origin];
    return at;
  }

  /** Returns the newest known point that is whole periods before the predicted one. */
  private static int samePhase(int origin, int horizon, int period) {
    int point = origin + horizon;
    while (point > origin) {
      point -= period;
    }
    return Math.max(0, point);
  }

  private int dailyChanges(int origin, int due, double[] row, int first) {
    int at = first;
    for (Day day : days) {
      double toUsual = day.usual()[due] - roots[origin];
      double smooth = day.near()[due + NEAR_POINTS] - day.near()[origin + NEAR_POINTS];
      double gap = day.shortGap()[origin];
      double bothLevels = 2 * level[origin] - gap;
      row[at++] = day.usual()[due] - day.usual()[origin];
      row[at++] = toUsual;
      row[at++] = toUsual + gap;
      row[at++] = toUsual + day.longGap()[origin];
      row[at++] = day.broad()[due + BROAD_POINTS] - roots[origin] + day.broadGap()[origin];
      row[at++] = smooth;
      row[at++] = day.wide()[due + WIDE_POINTS] - day.wide()[origin + WIDE_POINTS];
      // A day with less load than usual also changes less.
      row[at++] = bothLevels > 1e-9 ? smooth * gap / bothLevels : 0;
    }
    return at;
  }

  private void findRange(int origin) {
    rangeOrigin = origin;
    lowest = roots[origin];
    highest = lowest;
    for (int i = Math.max(0, origin - RECENT_POINTS); i < origin; i++) {
      lowest = Math.min(lowest, roots[i]);
      highest = Math.max(highest, roots[i]);
    }
  }

  private void circumstances(int origin, int horizon, double[] row, int first) {
    if (origin != rangeOrigin) {
      findRange(origin);
    }
    int due = secondOfWeek[origin + horizon];
    int at = first;
    row[at++] = horizon;
    row[at++] = roots[origin];
    row[at++] = roots[origin] - lowest;
    row[at++] = roots[origin] - highest;
    row[at++] = roots[origin] - days[0].usual()[origin];
    row[at++] = movement[origin];
    row[at++] = burstAge[origin];
    row[at++] = burstAge[origin] + horizon;
    row[at++] = burstSize[origin];
    row[at++] = secondOfWeek[origin] % (HOUR_SECONDS / 2);
    row[at++] = due % HOUR_SECONDS;
    row[at++] = due % (2 * HOUR_SECONDS);
    row[at++] = due % LocalCalendar.DAY_SECONDS;
    row[at] = Math.floorDiv(due, LocalCalendar.DAY_SECONDS);
  }
}
