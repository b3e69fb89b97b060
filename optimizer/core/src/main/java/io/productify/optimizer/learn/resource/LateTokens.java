package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The first tokens and the late ones among them, by the load of a replica. Immutable.
 *
 * @param limitSeconds the time by which they were judged
 */
public record LateTokens(double limitSeconds, List<Bin> bins) {
  static final LateTokens NONE = new LateTokens(0, List.of());

  /** The loads of two bins differ by this factor. */
  private static final double WIDTH = 1.05;

  /** A bin that has faded below so many requests is dropped, which limits their number. */
  private static final double LEAST_REQUESTS = 0.1;

  /**
   * Until late tokens tell otherwise, their share grows with this slope, give or take the next one.
   */
  private static final double USUAL_SLOPE = 10;

  private static final double SLOPE_DEVIATION = 5;

  private static final double LEAST_SLOPE = 1;
  private static final double STEEPEST_SLOPE = 40;
  private static final double SLOPE_PRECISION = 0.01;

  /** One late token is assumed among so many times the requests of which one may be late. */
  private static final double ASSUMED_ALLOWANCES = 3;

  /** The requests at about one load. */
  public record Bin(long index, double requests, double late) {
    private double tokensPerSecond() {
      return Math.pow(WIDTH, (double) index);
    }
  }

  /**
   * The share of late first tokens, which grows exponentially with the utilization.
   *
   * @param idle the share at an idle replica, whose prompts are too long to be on time
   */
  public record Curve(double idle, double slope) {
    public double at(double utilization) {
      return Math.min(1, idle * Math.exp(slope * utilization));
    }

    double utilizationAt(double share) {
      return Math.log(share / idle) / slope;
    }
  }

  /** Returns those that were judged by a limit, which are none after it has changed. */
  LateTokens judgedBy(double seconds) {
    return (float) seconds == (float) limitSeconds ? this : new LateTokens(seconds, List.of());
  }

  /** Adds requests, and keeps a share of the earlier ones. */
  LateTokens after(double tokensPerSecond, double requests, double late, double kept) {
    Map<Long, Bin> next = new TreeMap<>();
    bins.stream()
        .filter(bin -> kept * bin.requests >= LEAST_REQUESTS)
        .forEach(
            bin -> next.put(bin.index, new Bin(bin.index, kept * bin.requests, kept * bin.late)));
    long index = Math.round(Math.log(tokensPerSecond) / Math.log(WIDTH));
    next.merge(
        index,
        new Bin(index, requests, late),
        (old, added) -> new Bin(index, old.requests + requests, old.late + late));
    return new LateTokens(limitSeconds, List.copyOf(next.values()));
  }

  /**
   * Fits the curve by Poisson regression, with a normal prior on the slope. The assumed late token
   * lets the curve fall only as requests are seen on time.
   *
   * @param demand the seconds of the GPU that a token takes
   * @param present the utilization now, at which the assumed requests are while there are no others
   * @param allowed the share that may be late
   */
  Curve fit(double demand, double present, double allowed) {
    double assumed = ASSUMED_ALLOWANCES / allowed;
    if (bins.isEmpty()) {
      return new Curve(Math.exp(-USUAL_SLOPE * present) / assumed, USUAL_SLOPE);
    }
    ToDoubleFunction<Bin> utilization = bin -> Math.min(1, demand * bin.tokensPerSecond());
    double late = sum(Bin::late);
    double ofLate = sum(bin -> bin.late * utilization.applyAsDouble(bin));
    double low = LEAST_SLOPE;
    double high = STEEPEST_SLOPE;
    while (high - low > SLOPE_PRECISION) {
      double slope = (low + high) / 2;
      ToDoubleFunction<Bin> expected = expected(utilization, slope);
      double ofExpected =
          sum(bin -> expected.applyAsDouble(bin) * utilization.applyAsDouble(bin)) / sum(expected);
      if (ofLate - late * ofExpected
          > (slope - USUAL_SLOPE) / (SLOPE_DEVIATION * SLOPE_DEVIATION)) {
        low = slope;
      } else {
        high = slope;
      }
    }
    return new Curve(
        (late + 1) / (1 + assumed / sum(Bin::requests)) / sum(expected(utilization, low)), low);
  }

  private static ToDoubleFunction<Bin> expected(ToDoubleFunction<Bin> utilization, double slope) {
    return bin -> bin.requests * Math.exp(slope * utilization.applyAsDouble(bin));
  }

  private double sum(ToDoubleFunction<Bin> value) {
    return bins.stream().mapToDouble(value).sum();
  }

  LateTokens exchange(Checkpoint state) {
    return new LateTokens(
        state.number("limit_seconds", limitSeconds),
        state
            .rows(
                "late_tokens",
                3,
                bins.stream().map(bin -> new double[] {(double) bin.index, bin.requests, bin.late}))
            .map(row -> new Bin((long) row[0], row[1], row[2]))
            .toList());
  }
}
