package io.productify.optimizer.learn.pool;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * The work that replicas have been seen to do. A peak may have been all they could, so plans stay
 * well below it. Lighter work changes nothing, so that caution does not add up. Immutable.
 *
 * @param peaks the minutes that no other exceeds in both rate and busy workers
 * @param usual the work that they had before the first plan, unless they were full at it
 * @param seconds the mean response time that is planned with; 0 until one is known
 * @param bounded whether the peaks have filled the pool, so that no typed capacity may exceed them
 * @param slowEpochSecond when responses were last about as slow as at the slowest peak
 */
public record ShownCapacity(
    List<Served> peaks, Served usual, double seconds, boolean bounded, long slowEpochSecond) {
  public static final ShownCapacity NONE = new ShownCapacity(List.of(), Served.NONE, 0, false, 0);

  /** The length of a point of the history. Longer means would hide the peaks. */
  public static final int STEP_SECONDS = 60;

  private static final int FINE_STEP_SECONDS = 15;

  /** Stands for a response time that is not measured. It is so long that only rates count. */
  public static final double UNTIMED_SECONDS = 1000;

  /** The share of a peak that the replicas get in the mean, and that the busiest one gets. */
  private static final double MEAN_SHARE = 0.8;

  private static final double BUSIEST_SHARE = 0.9;

  /** Peaks within this factor are the same, which keeps their number small. */
  private static final double SAME = 1.02;

  /** So many of the highest points of a history may be false samples. */
  private static final int OUTLIERS = 2;

  private static final int MIN_POINTS = 12;

  /**
   * Work is more than the usual one from this factor on, plus so many usual changes. A wild load
   * gets no more than the knee.
   */
  private static final double LEAST_RISE = 1.05;

  private static final double SIGNIFICANT_CHANGES = 5;

  /**
   * Returns what the points of a history with fast answers show. Its usual work is the 90th
   * percentile.
   */
  public static ShownCapacity of(UsageHistory history, IntPredicate fast) {
    double seconds =
        new Median()
            .evaluate(
                IntStream.range(0, history.grid().length())
                    .mapToDouble(i -> secondsAt(history, i))
                    .toArray());
    List<Integer> descending =
        IntStream.range(1, history.grid().length())
            .filter(i -> servedAt(history, i).rateAt(seconds) > 0 && fast.test(i))
            .boxed()
            .sorted(Comparator.comparingDouble(i -> -servedAt(history, i).rateAt(seconds)))
            .toList();
    if (descending.size() < MIN_POINTS || !(seconds > 0)) {
      return NONE;
    }

    double peak = servedAt(history, descending.get(OUTLIERS)).rateAt(seconds);
    double usual =
        wereFull(history, descending.subList(0, Math.max(MIN_POINTS, descending.size() / 100)))
            ? 0
            : servedAt(history, descending.get(descending.size() / 10)).rateAt(seconds);
    return new ShownCapacity(
        List.of(new Served(peak, peak * seconds)),
        new Served(usual, usual * seconds),
        seconds,
        false,
        0);
  }

  /**
   * Returns the fine steps around the highest point of a history that is trusted; empty without
   * one.
   */
  public Optional<TimeGrid> aroundThePeak(UsageHistory history) {
    return IntStream.range(1, history.grid().length())
        .filter(i ->
            peaks.stream().anyMatch(peak -> peak.rate() == servedAt(history, i).rateAt(seconds)))
        .mapToObj(i ->
            new TimeGrid(
                history.grid().epochSecondAt(i) - 2L * STEP_SECONDS,
                FINE_STEP_SECONDS,
                4 * STEP_SECONDS / FINE_STEP_SECONDS))
        .findFirst();
  }

  /**
   * Adds the peak of those steps: a pool may be full only for the seconds until new replicas come.
   */
  public ShownCapacity refinedBy(UsageHistory fine) {
    double rate =
        IntStream.range(1, fine.grid().length())
            .mapToDouble(i -> servedAt(fine, i).rateAt(seconds))
            .filter(Double::isFinite)
            .max()
            .orElse(0);
    // The duration of a request is counted only at its completion.
    double peak =
        Math.min(peakRate() / MEAN_SHARE, rate * FINE_STEP_SECONDS / (FINE_STEP_SECONDS + seconds));
    return with(new Served(peak, peak * seconds));
  }

  private static double secondsAt(UsageHistory history, int point) {
    return history.has(Usage.RESPONSE_SECONDS)
        ? history.at(Usage.RESPONSE_SECONDS, point)
        : UNTIMED_SECONDS;
  }

  /** Replicas that have stopped within a point have done a part of its work. */
  private static Served servedAt(UsageHistory history, int point) {
    double rate =
        history.at(Usage.REPLICA_RATE, point)
            * Math.min(1, history.at(Usage.RUNNING, point) / history.at(Usage.RUNNING, point - 1));
    double failed = history.at(Usage.FAILED_SHARE, point);
    return new Served(failed > 0 ? rate * (1 - failed) : rate, rate * secondsAt(history, point));
  }

  /** Tells whether the busy workers have rested at most of some points, as in a full pool. */
  private static boolean wereFull(UsageHistory history, List<Integer> points) {
    double[] changes =
        points.stream()
            .mapToDouble(i -> {
              double requests =
                  history.at(Usage.REPLICA_RATE, i)
                      * history.at(Usage.RUNNING, i)
                      * history.grid().stepSeconds();
              return Math.abs(
                      servedAt(history, i - 1).workers() / servedAt(history, i).workers() - 1)
                  * Math.sqrt(requests);
            })
            .toArray();
    return !(new Median().evaluate(changes) > PoolWindow.RESTING);
  }

  /** Adds a peak, unless a known one is as high. */
  public ShownCapacity with(Served peak) {
    if (!(peak.rate() > 0 && peak.workers() > 0)
        || peaks.stream().anyMatch(known -> covers(known, peak))) {
      return this;
    }
    Stream<Served> others =
        peaks.stream()
            .filter(known -> known.rate() > peak.rate() || known.workers() > peak.workers());
    return new ShownCapacity(
        Stream.concat(others, Stream.of(peak)).toList(), usual, seconds, bounded, slowEpochSecond);
  }

  private static boolean covers(Served one, Served other) {
    return SAME * one.rate() >= other.rate() && SAME * one.workers() >= other.workers();
  }

  /** Adds the peaks of a history, and takes its usual work. */
  public ShownCapacity with(ShownCapacity history) {
    ShownCapacity all =
        (seconds == UNTIMED_SECONDS ? at(history.seconds) : this).withUsual(history.usual);
    for (Served peak : history.peaks) {
      all = all.with(peak);
    }
    return all;
  }

  public boolean isTimed() {
    return seconds > 0 && seconds != UNTIMED_SECONDS;
  }

  public ShownCapacity withUsual(Served work) {
    return new ShownCapacity(peaks, work, seconds, bounded, slowEpochSecond);
  }

  /** Returns it for another response time. Timed and untimed work cannot be compared. */
  public ShownCapacity at(double otherSeconds) {
    return seconds == UNTIMED_SECONDS && otherSeconds != seconds
        ? NONE.at(otherSeconds)
        : new ShownCapacity(peaks, usual, otherSeconds, bounded, slowEpochSecond);
  }

  /**
   * Forgets the peaks of a stall once responses have been far faster for a day. Their many workers
   * have only waited, so they say nothing of requests that take longer because of their work.
   */
  public ShownCapacity aged(long epochSecond) {
    double highest = peaks.stream().mapToDouble(Served::rate).max().orElse(0);
    List<Served> kept =
        peaks.stream()
            .filter(peak ->
                peak.rate() == highest || peak.workers() <= Slowness.FACTOR * seconds * peak.rate())
            .toList();
    boolean waits = kept.size() < peaks.size() && slowEpochSecond > 0;
    if (waits && Math.abs(epochSecond - slowEpochSecond) < Duration.ofDays(1).toSeconds()) {
      return this;
    }
    return new ShownCapacity(waits ? kept : peaks, usual, seconds, bounded, epochSecond);
  }

  /** Forgets the work that does not fit into a pool of some workers, or leaves it no room. */
  private ShownCapacity within(double pool) {
    return new ShownCapacity(
        peaks.stream()
            .map(peak -> new Served(peak.rate(), Math.min(pool, peak.workers())))
            .toList(),
        new Served(usual.rate(), Math.min(usual.workers(), shareOf(pool) * pool)),
        seconds,
        bounded,
        slowEpochSecond);
  }

  /** Learns from replicas that were full at some work. */
  public ShownCapacity fullAt(Served work) {
    ShownCapacity cut = within(work.workers());
    return new ShownCapacity(cut.peaks, cut.usual, seconds, true, slowEpochSecond);
  }

  /** Lowers all that was shown, so that the rate to plan is at most some. */
  public ShownCapacity atMost(double rate) {
    double share = Math.min(1, rate / rate(seconds, 1));
    UnaryOperator<Served> lower = work -> new Served(share * work.rate(), share * work.workers());
    return new ShownCapacity(
        peaks.stream().map(lower).toList(), lower.apply(usual), seconds, true, slowEpochSecond);
  }

  /** Leaves room below the highest peak, because that may have hidden requests. */
  public ShownCapacity withRoom() {
    return withUsual(new Served(usual.rate(), Math.min(usual.workers(), MEAN_SHARE * workers())));
  }

  /** Adds a typed capacity as a peak. */
  public ShownCapacity withTyped(double rate, double usualSeconds) {
    return with(
        new Served(
            rate, Math.min(rate * usualSeconds, bounded ? workers() : Double.POSITIVE_INFINITY)));
  }

  /** Returns the workers that a replica has at least. */
  public double workers() {
    return peaks.stream().mapToDouble(Served::workers).reduce(1, Math::max);
  }

  /** Returns the highest rate that is shown for the present response time. */
  public double peakRate() {
    return peakRate(seconds);
  }

  private double peakRate(double atSeconds) {
    return peaks.stream().mapToDouble(peak -> peak.rateAt(atSeconds)).max().orElse(0);
  }

  /** Square-root staffing: a single worker may be half busy, and of four workers three. */
  public static double shareOf(double workers) {
    return Math.min(MEAN_SHARE, 1 - Slowness.MIN_IN_PROGRESS / Math.sqrt(Math.max(1, workers)));
  }

  /**
   * Returns the requests per second to plan for one replica.
   *
   * @param imbalance the work of the busiest replica, as a multiple of the mean
   */
  public double rate(double atSeconds, double imbalance) {
    double share = Math.min(shareOf(workers()), BUSIEST_SHARE / imbalance);
    return Math.max(
        Math.max(share * peakRate(atSeconds), usual.rateAt(atSeconds)),
        // A single worker that is half busy cannot have been full.
        Math.min(MEAN_SHARE * peakRate(atSeconds), Slowness.MIN_IN_PROGRESS / atSeconds));
  }

  /** Returns that rate for evenly loaded replicas; empty if nothing is shown. */
  public OptionalDouble usualRate() {
    return peaks.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(rate(seconds, 1));
  }

  /**
   * Returns the busy workers from which a replica looks full: half of its room is then used, and it
   * has more than its usual work.
   *
   * @param noise the share by which they change from minute to minute
   */
  public double fullWorkers(double noise) {
    return Math.max(
        workers() * (1 + shareOf(workers())) / 2,
        usual.workers() * Math.min(Slowness.KNEE, LEAST_RISE + SIGNIFICANT_CHANGES * noise));
  }

  public ShownCapacity exchange(Checkpoint state) {
    return new ShownCapacity(
        state
            .rows(
                "peaks", 2, peaks.stream().map(peak -> new double[] {peak.rate(), peak.workers()}))
            .map(row -> new Served(row[0], row[1]))
            .toList(),
        usual.exchange(state.part("usual")),
        state.number("seconds", seconds),
        state.flag("bounded", bounded),
        state.whole("slow_at", slowEpochSecond));
  }
}
