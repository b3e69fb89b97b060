package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.learn.objectives.PastAnswers.Verdict;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The highest rate of one replica at which a history shows good answers: fast, and without errors.
 *
 * <p>Each point of a history has a rate per replica, and is fast or slow. The limit is the rate
 * that separates them best: above it, slow points outnumber fast ones by the most. So an hour with
 * a slow database sets no limit, as long as the same rates were fast for longer.
 *
 * <p>A point whose buckets cannot tell neither sets a limit nor proves a rate.
 *
 * @param requestsPerSecond highest rate of one replica with fast answers, above 0
 * @param isLimit whether answers were slow at higher rates; if not, a replica may serve more
 * @param ceiling where rates in doubt lie between fast and slow ones, the highest that a replica
 *     may serve; otherwise infinite
 */
public record LatencyCapacity(double requestsPerSecond, boolean isLimit, double ceiling) {

  /** The length of a point of the history. */
  public static final int STEP_SECONDS = 300;

  /** An hour of fast answers proves a rate. */
  private static final int MIN_FAST = 12;

  /** A quarter of an hour of slow answers proves a limit. */
  private static final int MIN_SLOW = 3;

  private static final double BELOW_LIMIT = 0.9;

  /** The share of the points that are peaks: half an hour a day. */
  private static final double PEAK_POINTS = 0.02;

  /** Largest change from one estimate to the next, as a factor. */
  private static final double PACE = 1.1;

  /** Growth of a limit in which answers were never slow, because a release may have moved it. */
  private static final double PROBE = 1.001;

  public LatencyCapacity(double requestsPerSecond, boolean isLimit) {
    this(requestsPerSecond, isLimit, Double.POSITIVE_INFINITY);
  }

  /**
   * What a history shows.
   *
   * @param capacity empty if too few of its points had good answers
   * @param missingBound names the bound to add, if the buckets cannot tell at the rates that matter
   */
  public record Estimate(Optional<LatencyCapacity> capacity, Optional<String> missingBound) {

    public static final Estimate NONE = new Estimate(Optional.empty(), Optional.empty());

    /** Moves a known capacity towards this estimate. Doubt does not move a limit. */
    public Estimate after(Optional<LatencyCapacity> known) {
      return new Estimate(
          capacity.map(next -> moved(known.orElse(next), next)).or(() -> known), missingBound);
    }

    private LatencyCapacity moved(LatencyCapacity known, LatencyCapacity next) {
      boolean fits = next.insteadOf(known.requestsPerSecond) == known.requestsPerSecond;
      return known.isLimit && fits && missingBound.isPresent() ? known : known.towards(next);
    }
  }

  /**
   * Estimates the capacity from the latencies of a history, and from its errors if it has any.
   *
   * @param serviceLevel share of the requests that must not fail, percent; without effect if the
   *     history has no columns for errors
   * @param latency without one, answers are slow if they take twice as long as usual
   */
  public static Estimate of(
      UsageHistory history, double serviceLevel, Optional<LatencyObjective> latency) {
    return of(history, new PastAnswers(history, serviceLevel, latency, Slowness.FACTOR));
  }

  /** Returns the rate that a history shows as served well: answers are slow from the knee on. */
  public static Optional<LatencyCapacity> belowKnee(UsageHistory history, double serviceLevel) {
    PastAnswers answers = new PastAnswers(history, serviceLevel, Optional.empty(), Slowness.KNEE);
    double[] rates = history.column(Usage.REPLICA_RATE).orElse(new double[0]);
    return Separation.of(
            rates,
            point -> answers.at(point) != Verdict.UNKNOWN,
            point -> answers.at(point) == Verdict.BAD)
        .map(Separation::withRoom);
  }

  private static Estimate of(UsageHistory history, PastAnswers answers) {
    double[] rates = history.column(Usage.REPLICA_RATE).orElse(new double[0]);
    List<Verdict> verdicts = IntStream.range(0, rates.length).mapToObj(answers::at).toList();
    IntPredicate counts = point -> verdicts.get(point) != Verdict.UNKNOWN;
    IntPredicate inDoubt = point -> verdicts.get(point) == Verdict.IN_DOUBT;
    IntPredicate isBad = point -> verdicts.get(point) == Verdict.BAD;
    Optional<LatencyCapacity> capacity =
        separating(rates, counts.and(inDoubt.negate()), isBad)
            .map(proven -> separating(rates, counts, isBad).map(proven::upTo).orElse(proven));
    double provenRate = capacity.map(LatencyCapacity::requestsPerSecond).orElse(0.0);
    int[] open =
        IntStream.range(0, rates.length)
            .filter(inDoubt.and(point -> rates[point] > provenRate))
            .toArray();
    return new Estimate(
        capacity,
        open.length < MIN_SLOW ? Optional.empty() : answers.missingBound(open[open.length - 1]));
  }

  /**
   * A limit far below the slow answers would add replicas for the rates in doubt between them.
   *
   * @param atBest the capacity if all points in doubt were fast
   */
  private LatencyCapacity upTo(LatencyCapacity atBest) {
    if (!atBest.isLimit) {
      return new LatencyCapacity(requestsPerSecond, false);
    }
    return atBest.requestsPerSecond > PACE * requestsPerSecond
        ? new LatencyCapacity(requestsPerSecond, false, atBest.requestsPerSecond)
        : this;
  }

  private static Optional<LatencyCapacity> separating(
      double[] rates, IntPredicate counts, IntPredicate isBad) {
    return Separation.of(rates, counts, isBad)
        .map(found -> new LatencyCapacity(found.fast[MIN_FAST - 1], Double.isFinite(found.slow)));
  }

  /**
   * The rates of a history on both sides of its limit.
   *
   * @param fast those of the fast points below it, the highest first
   * @param slow the lowest one above it; infinite without a limit
   */
  private record Separation(double[] fast, double slow) {

    /**
     * Returns the rate of the busiest hours, or a share of the peak if that is more. A peak, as on
     * a morning or in a deploy, may have been all that the replicas could serve. The single highest
     * point may be a false sample.
     */
    LatencyCapacity withRoom() {
      double usual = fast[Math.max(MIN_FAST, (int) (PEAK_POINTS * fast.length)) - 1];
      return new LatencyCapacity(
          Math.max(usual, Slowness.SAFE_UTILIZATION * fast[1]),
          usual > Slowness.SAFE_UTILIZATION * slow);
    }

    static Optional<Separation> of(double[] rates, IntPredicate counts, IntPredicate isBad) {
      List<Integer> descending =
          IntStream.range(0, rates.length)
              .filter(point -> rates[point] > 0 && counts.test(point))
              .boxed()
              .sorted(
                  Comparator.<Integer>comparingDouble(point -> -rates[point])
                      .thenComparing(isBad::test))
              .toList();
      int surplus = 0;
      int largest = MIN_SLOW - 1;
      int aboveLimit = 0;
      for (int i = 0; i < descending.size(); i++) {
        surplus += isBad.test(descending.get(i)) ? 1 : -1;
        if (surplus > largest) {
          largest = surplus;
          aboveLimit = i + 1;
        }
      }
      double[] fast =
          descending.stream()
              .skip(aboveLimit)
              .filter(point -> !isBad.test(point))
              .mapToDouble(point -> rates[point])
              .toArray();
      double slow =
          aboveLimit > 0 ? rates[descending.get(aboveLimit - 1)] : Double.POSITIVE_INFINITY;
      return Optional.of(new Separation(fast, slow)).filter(any -> fast.length >= MIN_FAST);
    }
  }

  /**
   * Returns the rate to begin with. It keeps a distance to one that did harm, for the noise within
   * a point.
   */
  public double safeRate() {
    return isLimit ? BELOW_LIMIT * requestsPerSecond : requestsPerSecond;
  }

  /**
   * Returns this capacity, or the higher rate at which no request waits even for a single worker.
   *
   * @param usualSeconds the response time; {@code NaN} if none is measured
   */
  public LatencyCapacity withoutWaiting(double usualSeconds) {
    double rate = Slowness.MIN_IN_PROGRESS / usualSeconds;
    return !isLimit && Double.isFinite(rate) && rate > requestsPerSecond
        ? new LatencyCapacity(rate, false, ceiling)
        : this;
  }

  /**
   * Moves this capacity towards the estimate of an hour later. A limit outlives the slow answers
   * that showed it.
   */
  public LatencyCapacity towards(LatencyCapacity next) {
    double goal = next.requestsPerSecond;
    if (isLimit && !next.isLimit) {
      boolean reached = goal * PACE >= requestsPerSecond;
      goal = next.insteadOf(reached ? PROBE * requestsPerSecond : requestsPerSecond);
    }
    double moved = Math.max(requestsPerSecond / PACE, Math.min(requestsPerSecond * PACE, goal));
    return isLimit || next.isLimit
        ? new LatencyCapacity(moved, true)
        : new LatencyCapacity(moved, false, next.ceiling);
  }

  /**
   * Returns the requests per second of one replica to plan with.
   *
   * @param assumed the capacity by the policy, or by the size of a replica
   */
  public double insteadOf(double assumed) {
    return isLimit ? requestsPerSecond : Math.min(ceiling, Math.max(assumed, requestsPerSecond));
  }
}
