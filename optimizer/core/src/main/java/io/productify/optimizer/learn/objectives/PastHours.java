package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.latency.Noise;
import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/** Reads the {@link UsualHours} from those points of a history at which replicas had room. */
final class PastHours {

  private static final int HOUR_POINTS = LocalCalendar.HOUR_SECONDS / LatencyCapacity.STEP_SECONDS;

  /** Chance puts no larger share of the points above a limit. */
  private static final double FEW_POINTS = 0.02;

  /**
   * A normal spread is 1.48 median deviations, and that of two minutes about a quarter more than
   * that of five.
   */
  private static final double SPREAD = 1.85;

  /** A harm may be a shortage if the load around it has risen by this factor. */
  private static final double RISE = 1.25;

  private final UsageHistory history;
  private final double allowed;
  private final int[] room;
  private final double usualFailed;
  private final double[] seconds = new double[24];

  PastHours(UsageHistory history, LatencyCapacity capacity, double serviceLevel) {
    this.history = history;
    this.allowed = 1 - serviceLevel / 100;
    int[] timed =
        IntStream.range(0, history.grid().length())
            .filter(i -> rate(i) > 0 && time(i) > 0)
            .toArray();
    int[] above =
        Arrays.stream(timed).filter(i -> rate(i) > capacity.requestsPerSecond()).toArray();
    boolean wasShort = capacity.isLimit() && above.length > HOUR_POINTS + FEW_POINTS * timed.length;
    double highest =
        Math.min(
            capacity.requestsPerSecond(),
            wasShort
                ? Slowness.LIGHT_LOAD * median(Arrays.stream(above), this::rate)
                : Double.POSITIVE_INFINITY);
    this.room = Arrays.stream(timed).filter(i -> rate(i) <= highest).toArray();
    this.usualFailed = median(Arrays.stream(room), i -> history.at(Usage.FAILED_SHARE, i));
    double overall = median(served(), this::time);
    Arrays.setAll(
        seconds,
        hour ->
            servedAt(hour).count() > 2 * HOUR_POINTS
                ? median(servedAt(hour), this::time)
                : overall);
  }

  /** Each of the last days stands for every third one of the history. */
  UsualHours hours() {
    long last = hourOf(history.grid().length() - 1);
    long first = served().mapToLong(this::hourOf).min().orElse(Long.MAX_VALUE);
    return new UsualHours(
        LongStream.rangeClosed(Math.max(first, last - 24 * UsualHours.DAYS + 1), last)
            .mapToObj(this::hour)
            .toList());
  }

  private UsualHours.Hour hour(long number) {
    int hour = Math.floorMod(number, 24);
    int[] own =
        Arrays.stream(room)
            .filter(i -> (number - hourOf(i)) % (24 * UsualHours.DAYS) == 0 && isPassing(i))
            .toArray();
    return new UsualHours.Hour(
        number,
        seconds[hour],
        (int) servedAt(hour).count(),
        new Noise(
            SPREAD * median(servedAt(hour), i -> Math.abs(Math.log(multiple(i)))),
            Arrays.stream(own)
                .filter(i -> isSlow(i) && !fails(i))
                .mapToDouble(this::multiple)
                .max()
                .orElse(0),
            Arrays.stream(own)
                .filter(i -> fails(i) && !isSlow(i))
                .mapToDouble(this::excess)
                .max()
                .orElse(0)));
  }

  /** Returns the requests that a replica has worked on at once for an hour; else 0. */
  double concurrency() {
    double[] ascending =
        served().mapToDouble(i -> rate(i) * time(i) / Math.max(1, multiple(i))).sorted().toArray();
    return ascending.length < HOUR_POINTS ? 0 : ascending[ascending.length - HOUR_POINTS];
  }

  private boolean isPassing(int point) {
    return load(point + 1) < RISE * load(point - 2)
        && IntStream.of(point - 2, point + 2).noneMatch(i -> isSlow(i) || fails(i));
  }

  private IntStream served() {
    return Arrays.stream(room).filter(i -> !fails(i));
  }

  private IntStream servedAt(int hour) {
    return Arrays.stream(room).filter(i -> hourOf(i) % 24 == hour && !fails(i));
  }

  private long hourOf(int point) {
    return (history.grid().startEpochSecond() + (2L * point - 1) * history.grid().stepSeconds() / 2)
        / LocalCalendar.HOUR_SECONDS;
  }

  private double rate(int point) {
    return history.at(Usage.REPLICA_RATE, point);
  }

  private double load(int point) {
    return rate(point) * history.at(Usage.RUNNING, point);
  }

  private double time(int point) {
    return history.at(Usage.RESPONSE_SECONDS, point);
  }

  private double multiple(int point) {
    return time(point) / seconds[Math.floorMod(hourOf(point), 24)];
  }

  private boolean isSlow(int point) {
    return multiple(point) > Slowness.KNEE;
  }

  private double excess(int point) {
    return history.at(Usage.FAILED_SHARE, point) - usualFailed;
  }

  /** Three standard deviations of the failed share are left to chance. */
  private boolean fails(int point) {
    return excess(point)
        > allowed
            + 3
                * Math.sqrt(
                    (usualFailed + excess(point)) / (load(point) * history.grid().stepSeconds()));
  }

  private static double median(IntStream points, IntToDoubleFunction value) {
    double median = new Median().evaluate(points.mapToDouble(value).toArray());
    return median > 0 ? median : 0;
  }
}
