package io.productify.optimizer.capacity;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The share of requests that is bad for lack of replicas, by the rate of one replica. It is the
 * isotonic regression of a {@link RateHistogram} (pool adjacent violators; Barlow and others,
 * 1972), less what chance explains. Between its points, the logarithm of the odds is linear in that
 * of the rate, as it nearly is for a queue. Immutable.
 */
final class HarmCurve {

  /** Shares below this part of the allowed one are as good as none. */
  private static final double NONE = 0.01;

  private static final double NEARLY_ALL = 0.999;

  /**
   * The slope where none was seen. With a latency, 5 % too much load makes most answers slow;
   * without one, 20 % too much fails a fifth of the requests.
   */
  private static final double SLOPE_WITH_LATENCY = 150;

  private static final double SLOPE_OF_ERRORS = 30;
  private static final double LEAST_SLOPE = 4;

  /** The slope beyond the last point is that over this distance before it. */
  private static final double SLOPE_DISTANCE = Math.log(1.1);

  private final Objective objective;
  private final double[] logRates;
  private final double[] logOdds;
  private final double proven;

  /** Buckets that the regression has joined. */
  private record Block(int from, double requests, double bad) {
    double share() {
      return bad / requests;
    }
  }

  /**
   * @param background share of the requests that is bad at any load
   */
  HarmCurve(RateHistogram seen, Objective objective, double background) {
    this.objective = objective;
    double[] shares = shares(seen, background);
    int provenBucket = provenBucket(seen, shares, objective);
    int[] buckets =
        IntStream.range(0, shares.length)
            .filter(
                at ->
                    seen.requests(at) >= 1
                        && (at <= provenBucket || shares[at] > objective.allowed()))
            .toArray();
    this.proven = provenBucket < 0 ? 0 : seen.rate(provenBucket);
    this.logRates = Arrays.stream(buckets).mapToDouble(seen::logRate).toArray();
    this.logOdds =
        Arrays.stream(buckets)
            .mapToDouble(at -> logOdds(Math.max(NONE * objective.allowed(), shares[at])))
            .toArray();
  }

  private static double[] shares(RateHistogram seen, double background) {
    ArrayDeque<Block> blocks = new ArrayDeque<>();
    for (int at = 0; at < RateHistogram.BUCKETS; at++) {
      if (seen.requests(at) >= 1) {
        Block block = new Block(at, seen.requests(at), seen.bad(at));
        while (!blocks.isEmpty() && blocks.getLast().share() >= block.share()) {
          Block lower = blocks.removeLast();
          block =
              new Block(
                  lower.from(), lower.requests() + block.requests(), lower.bad() + block.bad());
        }
        blocks.addLast(block);
      }
    }
    double[] shares = new double[RateHistogram.BUCKETS];
    for (Block block : blocks) {
      double chance = 1 + Math.sqrt(Math.max(0, block.bad()) + 4 * background * block.requests());
      double share = Math.max(shares[block.from()], (block.bad() - chance) / block.requests());
      Arrays.fill(shares, block.from(), shares.length, share);
    }
    return shares;
  }

  /** Returns the highest bucket from which on enough requests kept the promise; else -1. */
  private static int provenBucket(RateHistogram seen, double[] shares, Objective objective) {
    double requests = 0;
    for (int at = shares.length - 1; at >= 0; at--) {
      requests += shares[at] <= objective.allowed() ? seen.requests(at) : 0;
      if (requests >= objective.proofRequests()) {
        return at;
      }
    }
    return -1;
  }

  private static double logOdds(double share) {
    double below = Math.min(NEARLY_ALL, share);
    return Math.log(below / (1 - below));
  }

  private static double share(double logOdds) {
    return 1 / (1 + Math.exp(-logOdds));
  }

  private double unseenSlope() {
    return objective.latency().isPresent() ? SLOPE_WITH_LATENCY : SLOPE_OF_ERRORS;
  }

  /** Returns the highest rate that has kept the promise; 0 if too few requests were seen. */
  double proven() {
    return proven;
  }

  /** Tells whether some rate has broken the promise. */
  boolean hasLimit() {
    return logOdds.length > 0 && logOdds[logOdds.length - 1] > logOdds(objective.allowed());
  }

  /** Returns the rate at which the promise is just kept; only if there is a limit. */
  double limit() {
    double allowed = logOdds(objective.allowed());
    int above = firstHarmful();
    double slope = above == 0 ? SLOPE_OF_ERRORS : slope(above - 1, above);
    return Math.exp(logRates[above] - (logOdds[above] - allowed) / slope);
  }

  /** Returns the lowest rate that has broken the promise; only if there is a limit. */
  double harmful() {
    return Math.exp(logRates[firstHarmful()]);
  }

  private int firstHarmful() {
    int above = 0;
    while (logOdds[above] <= logOdds(objective.allowed())) {
      above++;
    }
    return above;
  }

  private double slope(int lower, int upper) {
    return (logOdds[upper] - logOdds[lower]) / (logRates[upper] - logRates[lower]);
  }

  /**
   * Returns the bad share at a rate of one replica.
   *
   * @param capacity the rate above which harm is assumed while there is no limit
   */
  double at(double rate, double capacity) {
    double logRate = Math.log(rate);
    if (hasLimit()) {
      return seenAt(logRate);
    }
    double assumed =
        share(logOdds(objective.allowed()) + unseenSlope() * (logRate - Math.log(capacity)));
    return logRates.length == 0
        ? assumed
        : Math.max(assumed, seenAt(Math.min(logRate, logRates[logRates.length - 1])));
  }

  private double seenAt(double logRate) {
    int found = Arrays.binarySearch(logRates, logRate);
    int upper = found >= 0 ? found : -found - 1;
    int point = Math.min(upper, logRates.length - 1);
    double slope;
    if (upper == 0) {
      slope = SLOPE_OF_ERRORS;
    } else if (upper == logRates.length) {
      slope = slopeBeyond();
    } else {
      slope = slope(upper - 1, upper);
    }
    return Math.max(
        0,
        share(logOdds[point] + slope * (logRate - logRates[point])) - NONE * objective.allowed());
  }

  private double slopeBeyond() {
    int last = logRates.length - 1;
    int before = last;
    while (before > 0 && logRates[last] - logRates[before] < SLOPE_DISTANCE) {
      before--;
    }
    return before == last ? unseenSlope() : Math.max(LEAST_SLOPE, slope(before, last));
  }
}
