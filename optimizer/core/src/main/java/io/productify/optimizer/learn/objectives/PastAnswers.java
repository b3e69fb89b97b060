package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.SlowShare;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/** Judges the answers at each point of a history. */
final class PastAnswers {

  /** Where no errors are counted, answers this many times faster than usual are taken for some. */
  private static final double FAILING_FAST = 4;

  enum Verdict {
    GOOD,
    /** Slow, or with errors beyond the usual ones. */
    BAD,
    /** Neither the buckets nor the mean tell whether the latency was met. */
    IN_DOUBT,
    UNKNOWN
  }

  private final UsageHistory history;
  private final Optional<LatencyObjective> latency;
  private final double[] seconds;
  private final double[] means;
  private final double[] floors;
  private final double[] failed;
  private final double[] unanswered;
  private final double slowSeconds;
  private final double shortestSeconds;
  private final double toleratedFailed;
  private final double toleratedUnanswered;

  /**
   * @param slowFactor without a latency, the multiple of the usual response time from which answers
   *     are slow
   */
  PastAnswers(
      UsageHistory history,
      double serviceLevel,
      Optional<LatencyObjective> latency,
      double slowFactor) {
    this.history = history;
    this.latency = latency;
    double[] zeros = new double[history.grid().length()];
    double[] missing = Arrays.stream(zeros).map(zero -> Double.NaN).toArray();
    means = history.column(Usage.RESPONSE_SECONDS).orElse(missing);
    floors = history.column(Usage.LATENCY_FLOOR).orElse(missing);
    seconds = latency.isPresent() ? history.column(Usage.LATENCY_SECONDS).orElse(missing) : means;
    failed = history.column(Usage.FAILED_SHARE).orElse(zeros);
    unanswered =
        Arrays.stream(history.column(Usage.UNANSWERED_SHARE).orElse(zeros))
            .map(share -> share > 0 ? share : 0)
            .toArray();
    double usual = new Median().evaluate(seconds);
    slowSeconds = latency.map(LatencyObjective::seconds).orElse(slowFactor * usual);
    shortestSeconds =
        history.has(Usage.FAILED_SHARE) ? 0 : Math.min(usual, slowSeconds) / FAILING_FAST;
    toleratedFailed = tolerated(failed, failed, serviceLevel);
    toleratedUnanswered = tolerated(unanswered, failed, serviceLevel);
  }

  /** Returns the usual share at the points with requests, plus the error budget. */
  private static double tolerated(double[] shares, double[] failed, double serviceLevel) {
    double[] known =
        IntStream.range(0, shares.length)
            .filter(point -> failed[point] >= 0)
            .mapToDouble(point -> shares[point])
            .toArray();
    return new Median().evaluate(known) + 1 - serviceLevel / 100;
  }

  Verdict at(int point) {
    boolean measured =
        failed[point] >= 0 && (latency.isEmpty() || seconds[point] > shortestSeconds);
    if (!measured) {
      return Verdict.UNKNOWN;
    }
    Verdict byTime = byTime(point);
    // A history cannot tell full replicas from a rate limiter, so such points show neither room nor
    // a limit.
    if (byTime != Verdict.BAD && unanswered[point] > toleratedUnanswered) {
      return Verdict.UNKNOWN;
    }
    return failed[point] > toleratedFailed ? Verdict.BAD : byTime;
  }

  /** Names the bound that would have told at a point; empty if it is not in doubt. */
  Optional<String> missingBound(int point) {
    return latency.flatMap(
        objective -> slowShare(point, objective).flatMap(slow -> slow.missingBound(objective)));
  }

  /** A native histogram has no bounds to add, and fine buckets: its quantile is taken as it is. */
  private Verdict byTime(int point) {
    return latency
        .flatMap(objective -> slowShare(point, objective).map(slow -> verdict(slow, objective)))
        .orElse(seconds[point] > slowSeconds ? Verdict.BAD : Verdict.GOOD);
  }

  private static Verdict verdict(SlowShare slow, LatencyObjective objective) {
    if (slow.isInDoubt(objective)) {
      return Verdict.IN_DOUBT;
    }
    return slow.least() > 1 - objective.percent() / 100 ? Verdict.BAD : Verdict.GOOD;
  }

  private Optional<SlowShare> slowShare(int point, LatencyObjective objective) {
    SortedMap<Double, Double> buckets = history.bucketsAt(point);
    if (!buckets.containsKey(Double.POSITIVE_INFINITY)) {
      return Optional.empty();
    }
    SlowShare slow = SlowShare.of(List.of(buckets), slowSeconds, means[point]);
    // A bound that only some replicas have makes the answers of the others look slow in the sum.
    // The floor is that of the slowest replica, by its own bounds.
    double claimed = slow.upperSeconds() > 0 ? slow.lowerSeconds() : slowSeconds;
    boolean unfounded =
        verdict(slow, objective) == Verdict.BAD
            && floors[point] < claimed * (1 - SlowShare.ROUNDING);
    return Optional.of(
        unfounded ? new SlowShare(0, slow.most(), floors[point], Double.POSITIVE_INFINITY) : slow);
  }
}
