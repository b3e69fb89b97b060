package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The sudden rises of a load in the last two weeks, such as opening hours and nightly jobs. A jump
 * that came twice at the same local time is expected a third time: on two of the last four days,
 * which bridges a weekend, or on this weekday of the last two weeks. Not thread-safe.
 */
final class RecurringSpikes {

  /** A jump is a load of this many times the highest one of the hour before it. */
  private static final double FACTOR = 1.5;

  private static final int QUIET_SECONDS = 3600;

  /** The time that a jump takes, and by which it may differ from day to day. */
  private static final int RISE_SECONDS = 300;

  /** The next jump may be this many times as high as the earlier ones. */
  private static final double MARGIN = 1.05;

  /** Among so many jumps in four days, two at the same time may be chance. */
  private static final int MANY = 6;

  private static final int KEPT = 48;
  private static final int[] LAST_DAYS = {1, 2, 3, 4};
  private static final int[] LAST_WEEKS = {7, 14};

  /** Epoch seconds at which the jumps began, ascending; 0 for an unused place. */
  private final double[] begins = new double[KEPT];

  /** Highest load of the first minutes of each jump, requests per second. */
  private final float[] heights = new float[KEPT];

  /** Highest load of the two weeks before the newest jump, requests per second. */
  private double peakBefore;

  /** A rate covers two scrapes, so that even a sudden rise takes two steps. */
  private static int riseSteps(int stepSeconds) {
    return Math.max(2, RISE_SECONDS / stepSeconds);
  }

  /** Returns the length of a window in which a jump shows; it covers more than an hour. */
  static int pointsNeeded(int stepSeconds) {
    return 2 * riseSteps(stepSeconds) + QUIET_SECONDS / stepSeconds;
  }

  /**
   * Learns the load at a point of a window.
   *
   * @param peak highest load of the two weeks before it
   */
  void observe(LoadWindow window, int point, double peak) {
    double[] rates = window.requestsPerSecond();
    int step = window.grid().stepSeconds();
    long begin = window.grid().epochSecondAt(point - 1);
    int rise = riseSteps(step);
    double sinceLast = begin - begins[KEPT - 1];
    if (sinceLast <= 2.0 * rise * step) {
      heights[KEPT - 1] = (float) Math.max(heights[KEPT - 1], sinceLast < 0 ? 0 : rates[point]);
    } else if (exceeds(rates[point], rates, point - rise, Math.max(rise, QUIET_SECONDS / step))) {
      System.arraycopy(begins, 1, begins, 0, KEPT - 1);
      System.arraycopy(heights, 1, heights, 0, KEPT - 1);
      begins[KEPT - 1] = (double) begin;
      peakBefore = peak;
      heights[KEPT - 1] = (float) rates[point];
    }
  }

  /** Tells whether a rate is far above some points up to the last one; false if all are missing. */
  private static boolean exceeds(double rate, double[] rates, int last, int points) {
    boolean known = false;
    for (int i = Math.max(0, last + 1 - points); i <= last; i++) {
      if (rate <= FACTOR * rates[i]) {
        return false;
      }
      known |= !Double.isNaN(rates[i]);
    }
    return known;
  }

  /**
   * Returns the height of the jump that is expected in each step after a grid, requests per second;
   * 0 where none is.
   */
  double[] expected(CalendarCursor calendar, TimeGrid grid, int steps) {
    double[] expected = new double[steps];
    if (heights[KEPT - 2] == 0) {
      return expected;
    }
    for (int step = 0; step < steps; step++) {
      long begin = grid.epochSecondAt(grid.length() - 1 + step);
      double daily = twice(LAST_DAYS, calendar, begin, grid.stepSeconds());
      expected[step] =
          MARGIN * Math.max(daily, twice(LAST_WEEKS, calendar, begin, grid.stepSeconds()));
    }
    return expected;
  }

  /**
   * Tells whether a step belongs to a jump that counts against no rule, up to the time at which new
   * replicas could serve. Nobody could expect a jump far above all earlier load; and after a second
   * jump at the same time, every rule expects the next one.
   */
  boolean excuses(HeadroomTask task, long endEpochSecond) {
    int step = task.window().grid().stepSeconds();
    long begin = (long) begins[KEPT - 1];
    long reaction = (long) (task.startupSteps() + task.answerSteps() + 1 + riseSteps(step)) * step;
    if (endEpochSecond <= begin || endEpochSecond > begin + reaction) {
      return false;
    }
    CalendarCursor calendar = task.past().calendar().cursor();
    long earlier =
        IntStream.concat(Arrays.stream(LAST_DAYS), Arrays.stream(LAST_WEEKS))
            .filter(days ->
                FACTOR * height(calendar.sameTimeDaysAgo(begin, days), step) >= heights[KEPT - 1])
            .count();
    boolean rare = begins[KEPT - MANY] < calendar.sameTimeDaysAgo(begin, LAST_DAYS.length);
    return (rare && earlier == 1) || heights[KEPT - 1] > FACTOR * peakBefore;
  }

  /** Returns the height of the jump around a time; 0 if there was none. */
  private double height(long epochSecond, int stepSeconds) {
    long rise = (long) riseSteps(stepSeconds) * stepSeconds;
    int found = Arrays.binarySearch(begins, (double) (epochSecond + rise));
    int last = found >= 0 ? found : -found - 2;
    return last >= 0 && epochSecond - begins[last] <= 2.0 * rise ? heights[last] : 0;
  }

  /** Returns the height that jumps reached around this time on two of some earlier days. */
  private double twice(int[] daysAgo, CalendarCursor calendar, long begin, int stepSeconds) {
    double highest = 0;
    double second = 0;
    for (int days : daysAgo) {
      double height = height(calendar.sameTimeDaysAgo(begin, days), stepSeconds);
      second = Math.max(second, Math.min(highest, height));
      highest = Math.max(highest, height);
    }
    return second;
  }

  /** Saves the jumps, or takes over the saved ones. */
  void exchange(Checkpoint state) {
    state.all("begins", begins);
    state.all("heights", heights);
  }
}
