package io.productify.optimizer.metrics;

import io.productify.optimizer.metrics.UsageHistory.Usage;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * The highest rate of one replica at which a history shows good answers: fast, and without errors.
 *
 * <p>Each point of a history has a rate per replica, and is fast or slow. The limit is the rate
 * that separates them best: above it, slow points outnumber fast ones by the most. So an hour with
 * a slow database sets no limit, as long as the same rates were fast for longer.
 *
 * @param requestsPerSecond highest rate of one replica with fast answers, above 0
 * @param isLimit whether answers were slow at higher rates; if not, a replica may serve more
 */
public record LatencyCapacity(double requestsPerSecond, boolean isLimit) {

  /** The length of a point of the history. */
  public static final int STEP_SECONDS = 300;

  /** An hour of fast answers proves a rate. */
  private static final int FEWEST_FAST = 12;

  /** A quarter of an hour of slow answers proves a limit. */
  private static final int FEWEST_SLOW = 3;

  /** Answers that are this many times faster than usual are errors, and prove nothing. */
  private static final double FAILING_FAST = 4;

  /** Largest change from one estimate to the next, as a factor. */
  private static final double PACE = 1.1;

  /** Growth of a limit in which answers were never slow, because a release may have moved it. */
  private static final double PROBE = 1.001;

  /** Estimates the capacity from a history; empty if too few of its points had fast answers. */
  public static Optional<LatencyCapacity> of(UsageHistory history, double latencySeconds) {
    double[] none = new double[history.grid().length()];
    double[] rates = history.column(Usage.REPLICA_RATE).orElse(none);
    double[] seconds = history.column(Usage.LATENCY_SECONDS).orElse(none);
    double usual = new Median().evaluate(seconds);
    return separating(
        rates,
        point -> seconds[point] > Math.min(usual, latencySeconds) / FAILING_FAST,
        point -> seconds[point] > latencySeconds);
  }

  /**
   * Does the same with errors beyond the usual ones.
   *
   * @param serviceLevel share of the requests that must not fail, percent
   * @param latency without one, answers are slow if they take three times as long as usual
   */
  public static Optional<LatencyCapacity> of(
      UsageHistory history, double serviceLevel, Optional<LatencyObjective> latency) {
    double[] none = new double[history.grid().length()];
    double[] failed = history.column(Usage.FAILED_SHARE).orElse(none);
    double[] seconds =
        latency
            .map(objective -> knownLatencies(history, objective.seconds()))
            .or(() -> history.column(Usage.RESPONSE_SECONDS))
            .orElse(none);
    // A history cannot tell full replicas from a rate limiter, so such points show neither room nor
    // a limit.
    double[] unanswered =
        Arrays.stream(history.column(Usage.UNANSWERED_SHARE).orElse(none))
            .map(share -> share > 0 ? share : 0)
            .toArray();
    double usuallyUnanswered =
        new Median()
                .evaluate(
                    IntStream.range(0, failed.length)
                        .filter(point -> failed[point] >= 0)
                        .mapToDouble(point -> unanswered[point])
                        .toArray())
            + 1
            - serviceLevel / 100;
    double slow =
        latency.map(LatencyObjective::seconds).orElseGet(() -> 3 * new Median().evaluate(seconds));
    double tolerated = new Median().evaluate(failed) + 1 - serviceLevel / 100;
    return separating(
        history.column(Usage.REPLICA_RATE).orElse(none),
        point ->
            history.has(Usage.FAILED_SHARE)
                && failed[point] >= 0
                && (unanswered[point] <= usuallyUnanswered || seconds[point] > slow)
                && (latency.isEmpty() || seconds[point] > 0),
        point -> failed[point] > tolerated || seconds[point] > slow);
  }

  /**
   * Returns the latencies, without those that exceed a limit only by a guess within their bucket.
   */
  private static double[] knownLatencies(UsageHistory history, double limitSeconds) {
    double[] seconds =
        history.column(Usage.LATENCY_SECONDS).orElse(new double[history.grid().length()]);
    history
        .column(Usage.LATENCY_FLOOR)
        .ifPresent(
            floors ->
                Arrays.setAll(
                    seconds,
                    point ->
                        seconds[point] > limitSeconds && floors[point] < limitSeconds
                            ? Double.NaN
                            : seconds[point]));
    return seconds;
  }

  private static Optional<LatencyCapacity> separating(
      double[] rates, IntPredicate counts, IntPredicate isBad) {
    List<Integer> descending =
        IntStream.range(0, rates.length)
            .filter(point -> rates[point] > 0 && counts.test(point))
            .boxed()
            .sorted(
                Comparator.<Integer>comparingDouble(point -> -rates[point])
                    .thenComparing(isBad::test))
            .toList();
    int surplus = 0;
    int largest = FEWEST_SLOW - 1;
    int aboveLimit = 0;
    for (int i = 0; i < descending.size(); i++) {
      surplus += isBad.test(descending.get(i)) ? 1 : -1;
      if (surplus > largest) {
        largest = surplus;
        aboveLimit = i + 1;
      }
    }
    List<Integer> fast =
        descending.stream().skip(aboveLimit).filter(point -> !isBad.test(point)).toList();
    return fast.size() < FEWEST_FAST
        ? Optional.empty()
        : Optional.of(new LatencyCapacity(rates[fast.get(FEWEST_FAST - 1)], aboveLimit > 0));
  }

  /**
   * Moves this capacity towards the estimate of an hour later. A limit outlives the slow answers
   * that showed it.
   */
  public LatencyCapacity towards(LatencyCapacity next) {
    double goal = next.requestsPerSecond;
    if (isLimit && !next.isLimit) {
      boolean reached = goal * PACE >= requestsPerSecond;
      goal = Math.max(goal, reached ? PROBE * requestsPerSecond : requestsPerSecond);
    }
    double moved = Math.max(requestsPerSecond / PACE, Math.min(requestsPerSecond * PACE, goal));
    return new LatencyCapacity(moved, isLimit || next.isLimit);
  }

  /**
   * Returns the requests per second of one replica to plan with.
   *
   * @param assumed the capacity by the policy, or by the size of a replica
   */
  public double insteadOf(double assumed) {
    return isLimit ? requestsPerSecond : Math.max(assumed, requestsPerSecond);
  }
}
