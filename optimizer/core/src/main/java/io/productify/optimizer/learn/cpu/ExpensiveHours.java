package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the times at which requests have become expensive on earlier days, such as a nightly
 * export. Their number does not show that work, so its replicas must be there before its CPU is
 * measured.
 *
 * @param requests their history and calendar
 */
public record ExpensiveHours(ForecastTask.Past requests, LoadHistory cpu) {

  /** Requests are expensive from this multiple of their cost just before. */
  private static final double EXPENSIVE = 1.25;

  /** Within this time the capacity has followed the new cost. */
  private static final int FOLLOWED_SECONDS = 900;

  /** No headroom rule knows this work, so it fills replicas only to this share. */
  private static final double UTILIZATION = 0.8;

  private static final List<Integer> LAST_DAYS = List.of(1, 2, 3, 4);
  private static final List<Integer> LAST_WEEKS = List.of(7, 14);

  /**
   * Returns the replicas for work that came at this time on two of the last four days, or in both
   * of the last two weeks; else 0.
   *
   * @param aheadSeconds the time until a replica that is ordered now serves
   * @param coresEach the work that a replica is known to do well
   */
  public int replicas(long epochSecond, int aheadSeconds, double coresEach) {
    CalendarCursor calendar = requests.calendar().cursor();
    return Stream.of(LAST_DAYS, LAST_WEEKS)
        .mapToInt(days ->
            days.stream()
                .mapToInt(ago ->
                    replicasThen(
                        calendar.sameTimeDaysAgo(epochSecond, ago), aheadSeconds, coresEach))
                .sorted()
                .toArray()[days.size() - 2])
        .max()
        .orElseThrow();
  }

  /** No more are asked for than ran then, because CPU that is no request's grows with the count. */
  private int replicasThen(long then, int aheadSeconds, double coresEach) {
    int step = cpu.stepSeconds();
    long begun = Math.floorDiv(then + aheadSeconds, step) * step + step;
    double before =
        points(then - FOLLOWED_SECONDS, then)
            .mapToDouble(this::cost)
            .filter(cost -> cost > 0)
            .min()
            .orElse(Double.NaN);
    if (!(cost(begun) > EXPENSIVE * before)) {
      return 0;
    }
    double work = Math.max(cpu.at(begun), cpu.at(begun + step) > 0 ? cpu.at(begun + step) : 0);
    return (int)
        Math.ceil(
            Math.min(
                work / (UTILIZATION * coresEach),
                cpu.replicas().highest(begun - step, begun + step)));
  }

  private LongStream points(long from, long until) {
    int step = cpu.stepSeconds();
    return LongStream.iterate(Math.floorDiv(until, step) * step, at -> at >= from, at -> at - step);
  }

  private double cost(long at) {
    return cpu.at(at) / requests.history().at(at);
  }
}
