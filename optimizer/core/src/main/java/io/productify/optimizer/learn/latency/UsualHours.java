package io.productify.optimizer.learn.latency;

import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The unloaded response time and the noise of each hour of the last three days. Only what recurs in
 * them is usual, so a single incident is not. Immutable.
 */
public record UsualHours(List<Hour> hours) {

  public static final UsualHours NONE = new UsualHours(List.of());

  public static final int DAYS = 3;

  /** A slower hour begins so much earlier, and ends so much later. */
  private static final int OVERLAP_SECONDS = 600;

  /** Spikes and bursts are usual up to a height that so many hours have had. */
  private static final int RECURRING_HOURS = 3;

  private static final int MIN_WINDOWS = 5;

  /** Two such deviations double a response time. */
  private static final double MAX_SPREAD = 0.35;

  /**
   * One hour.
   *
   * @param number counted from the epoch
   * @param seconds its unloaded response time; 0 if it is not known
   * @param windows those that its spread was measured in
   */
  public record Hour(long number, double seconds, int windows, Noise noise) {}

  /** Returns the unloaded time that two of the last days have had at a time of day; else 0. */
  public double secondsAt(long epochSecond) {
    return Math.max(
        recurring(epochSecond - OVERLAP_SECONDS, Hour::seconds),
        recurring(epochSecond + OVERLAP_SECONDS, Hour::seconds));
  }

  /** Tells whether the hour of a time is the only one. */
  public boolean beginAt(long epochSecond) {
    return hours.size() == 1 && hours.get(0).number == epochSecond / HOUR_SECONDS;
  }

  /** Returns the median unloaded time of all hours; 0 without one. */
  public double medianSeconds() {
    return median(Hour::seconds);
  }

  public Noise noiseAt(long epochSecond) {
    ToDoubleFunction<Hour> spread =
        hour -> hour.windows >= MIN_WINDOWS ? Math.max(Double.MIN_NORMAL, hour.noise.spread()) : 0;
    return new Noise(
        Math.min(MAX_SPREAD, Math.max(median(spread), recurring(epochSecond, spread))),
        reachedBy(RECURRING_HOURS, known(hour -> hour.noise.spike())),
        reachedBy(RECURRING_HOURS, known(hour -> hour.noise.burst())));
  }

  private double recurring(long epochSecond, ToDoubleFunction<Hour> value) {
    long number = epochSecond / HOUR_SECONDS;
    return reachedBy(
        2,
        known(hour ->
            hour.number < number && (number - hour.number) % 24 == 0
                ? value.applyAsDouble(hour)
                : 0));
  }

  private double median(ToDoubleFunction<Hour> value) {
    double[] known = known(value);
    return reachedBy(known.length / 2 + 1, known);
  }

  private double[] known(ToDoubleFunction<Hour> value) {
    return hours.stream().mapToDouble(value).filter(each -> each > 0).sorted().toArray();
  }

  private static double reachedBy(int count, double[] ascending) {
    return ascending.length < count ? 0 : ascending[ascending.length - count];
  }

  /** Drops the hours that are too old at a time, or as far ahead of it. */
  public UsualHours at(long epochSecond) {
    return new UsualHours(
        hours.stream()
            .filter(hour -> Math.abs(epochSecond / HOUR_SECONDS - hour.number) <= 24 * DAYS + 1)
            .toList());
  }

  /** Notes the unloaded time, unless that may be the next hour's already. */
  public UsualHours withSeconds(double seconds, long epochSecond) {
    boolean overlaps = epochSecond % HOUR_SECONDS >= HOUR_SECONDS - OVERLAP_SECONDS;
    return changed(
        epochSecond,
        hour ->
            overlaps && hour.seconds > 0
                ? hour
                : new Hour(hour.number, seconds, hour.windows, hour.noise));
  }

  /** Adds the distance of a window from the unloaded time, in logarithms. */
  public UsualHours withDeviation(double deviation, long epochSecond) {
    double spread = Math.sqrt(Math.PI / 2) * deviation;
    return changed(
        epochSecond,
        hour ->
            new Hour(
                hour.number,
                hour.seconds,
                hour.windows + 1,
                new Noise(
                    (hour.windows * hour.noise.spread() + spread) / (hour.windows + 1),
                    hour.noise.spike(),
                    hour.noise.burst())));
  }

  public UsualHours withHarm(double spike, double burst, long epochSecond) {
    return changed(
        epochSecond,
        hour ->
            new Hour(
                hour.number,
                hour.seconds,
                hour.windows,
                new Noise(
                    hour.noise.spread(),
                    Math.max(spike, hour.noise.spike()),
                    Math.max(burst, hour.noise.burst()))));
  }

  private UsualHours changed(long epochSecond, UnaryOperator<Hour> change) {
    long number = epochSecond / HOUR_SECONDS;
    Hour known =
        hours.stream()
            .filter(hour -> hour.number == number)
            .findAny()
            .orElse(new Hour(number, 0, 0, Noise.NONE));
    return new UsualHours(
        Stream.concat(
                hours.stream().filter(hour -> hour.number != number),
                Stream.of(change.apply(known)))
            .toList());
  }

  public UsualHours exchange(Checkpoint state) {
    return new UsualHours(
        state
            .rows(
                "hours",
                6,
                hours.stream()
                    .map(hour ->
                        new double[] {
                          (double) hour.number,
                          hour.seconds,
                          hour.windows,
                          hour.noise.spread(),
                          hour.noise.spike(),
                          hour.noise.burst()
                        }))
            .map(row ->
                new Hour((long) row[0], row[1], (int) row[2], new Noise(row[3], row[4], row[5])))
            .toList());
  }
}
