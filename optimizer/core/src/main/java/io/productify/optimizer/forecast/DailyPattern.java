package io.productify.optimizer.forecast;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The highest load to expect at a time of the next day, from the history alone. It is the median of
 * that time yesterday and on the last two such weekdays, so that neither a weekend nor one odd day
 * decides. Of two known days it is the higher one. Not thread-safe.
 */
public final class DailyPattern {

  private static final int DAYS_SEARCHED = 14;
  private static final int EARLIER_WEEKDAYS = 2;
  private static final int RECENT_DAYS = 7;

  private final LoadHistory history;
  private final CalendarCursor calendar;

  public DailyPattern(ForecastTask.Past past) {
    this.history = past.history();
    this.calendar = past.calendar().cursor();
  }

  /** Returns the peak within a span, with its events, requests per second; 0 if it is unknown. */
  public double peak(long fromEpochSecond, int seconds) {
    if (history.isEmpty()) {
      return 0;
    }
    int weekday = calendar.weekday(fromEpochSecond);
    LongStream weekdays =
        IntStream.rangeClosed(2, DAYS_SEARCHED)
            .mapToLong(days -> calendar.sameTimeDaysAgo(fromEpochSecond, days))
            .filter(earlier -> calendar.weekday(earlier) == weekday)
            .limit(EARLIER_WEEKDAYS);
    double[] usual =
        LongStream.concat(LongStream.of(calendar.sameTimeDaysAgo(fromEpochSecond, 1)), weekdays)
            .mapToDouble(from -> history.highest(from, from + seconds) / multiplier(from, seconds))
            .filter(Double::isFinite)
            .toArray();
    Arrays.sort(usual);
    return usual.length == 0 ? 0 : usual[usual.length / 2] * multiplier(fromEpochSecond, seconds);
  }

  /**
   * Returns the lowest load around a time of day in the last week, requests per second; 0 if no day
   * is known.
   */
  public double lowest(long epochSecond, int secondsAround) {
    if (history.isEmpty()) {
      return 0;
    }
    return IntStream.rangeClosed(1, RECENT_DAYS)
        .mapToLong(days -> calendar.sameTimeDaysAgo(epochSecond, days))
        .mapToObj(then ->
            IntStream.rangeClosed(
                history.grid().nearestIndex(then - secondsAround),
                history.grid().nearestIndex(then + secondsAround)))
        .flatMapToDouble(points -> points.mapToDouble(history::rateAt))
        .filter(Double::isFinite)
        .min()
        .orElse(0);
  }

  private double multiplier(long from, int seconds) {
    return LongStream.iterate(from, at -> at < from + seconds, at -> at + history.stepSeconds())
        .mapToDouble(calendar::multiplier)
        .max()
        .orElse(1);
  }
}
