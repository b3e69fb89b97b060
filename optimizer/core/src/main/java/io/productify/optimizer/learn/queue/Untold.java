package io.productify.optimizer.learn.queue;

import static io.productify.optimizer.forecast.LocalCalendar.DAY_SECONDS;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The time whose late items are not known. That of each day leaves the promise's window by itself.
 */
public record Untold(List<Day> days) {

  static final Untold NONE = new Untold(List.of());

  /**
   * The untold seconds of one day.
   *
   * @param epochSecond the last of them
   */
  public record Day(long seconds, long epochSecond) {}

  public long seconds() {
    return days.stream().mapToLong(Day::seconds).sum();
  }

  /** Adds seconds, and forgets those that are older than a window. */
  public Untold plus(int further, long now, long windowSeconds) {
    Predicate<Day> grows = day -> further > 0 && day.epochSecond / DAY_SECONDS == now / DAY_SECONDS;
    Day today = new Day(further + days.stream().filter(grows).mapToLong(Day::seconds).sum(), now);
    return new Untold(
        Stream.concat(days.stream().filter(grows.negate()), Stream.of(today))
            .filter(day -> day.seconds > 0 && Math.abs(now - day.epochSecond) < windowSeconds)
            .toList());
  }

  Untold exchange(Checkpoint state) {
    return new Untold(
        state
            .rows(
                "days",
                2,
                days.stream()
                    .map(day -> new double[] {(double) day.seconds, (double) day.epochSecond}))
            .map(row -> new Day((long) row[0], (long) row[1]))
            .toList());
  }
}
