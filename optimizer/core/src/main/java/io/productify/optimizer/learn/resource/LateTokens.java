package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;

/**
 * The first tokens and the late ones among them. Prompts queue for the GPU, and in an M/M/1 queue
 *
 * <pre>
 *   slack      = (1 - utilization) * limit / mean seconds of a prompt
 *   late share = exp(-slack)
 * </pre>
 *
 * Real lengths and balancers differ from that queue, so a factor on the slack is measured. Longer
 * prompts then change the expected share at once, before any first token is late. Immutable.
 */
public record LateTokens(List<Bin> bins) {

  static final LateTokens NONE = new LateTokens(List.of());

  /** The slacks of two bins differ by this factor. */
  private static final double WIDTH = 1.05;

  /** A bin that has faded below so many requests is dropped, which limits their number. */
  private static final double LEAST_REQUESTS = 0.1;

  /** Prompts of one length behind a perfect balancer stay below this factor. */
  private static final double HIGHEST_FACTOR = 16;

  /** The requests at about one slack. */
  public record Bin(long index, double requests, double late) {

    private double slack() {
      return Math.pow(WIDTH, (double) index);
    }
  }

  /** Adds requests, and keeps a share of the earlier ones. */
  LateTokens after(double slack, double requests, double late, double kept) {
    Map<Long, Bin> next = new TreeMap<>();
    bins.stream()
        .filter(bin -> kept * bin.requests >= LEAST_REQUESTS)
        .forEach(
            bin -> next.put(bin.index, new Bin(bin.index, kept * bin.requests, kept * bin.late)));
    long index = Math.round(Math.log(slack) / Math.log(WIDTH));
    next.merge(
        index,
        new Bin(index, requests, late),
        (old, added) -> new Bin(index, old.requests + requests, old.late + late));
    return new LateTokens(List.copyOf(next.values()));
  }

  /**
   * Returns the factor with which as many first tokens are expected to be late as were. One more is
   * assumed as the M/M/1 queue would have it, so the factor is 1 at first.
   *
   * @param allowed the share that may be late
   */
  double factor(double allowed) {
    double late = sum(Bin::late) + 1;
    return root(
        factor -> sum(expected(factor)) + Math.pow(allowed, factor - 1) - late, HIGHEST_FACTOR);
  }

  /**
   * Returns the late share at a slack by Poisson regression, which also sees lateness that no slack
   * removes. Until the bins tell otherwise its slope is the factor, give or take half of it.
   */
  double shareAt(double slack, double factor) {
    double late = sum(Bin::late);
    if (late == 0) {
      return 0;
    }
    double slackOfLate = sum(bin -> bin.late * bin.slack());
    double slope =
        root(
            tried ->
                late
                        * sum(bin -> expected(tried).applyAsDouble(bin) * bin.slack())
                        / sum(expected(tried))
                    - slackOfLate
                    + (factor - tried) / Math.pow(factor / 2, 2),
            factor);
    return late / sum(expected(slope)) * Math.exp(-slope * slack);
  }

  private static ToDoubleFunction<Bin> expected(double factor) {
    return bin -> bin.requests * Math.exp(-factor * bin.slack());
  }

  /** Returns where a falling function is 0, or else the nearer of 0 and a highest value. */
  private static double root(DoubleUnaryOperator falling, double highest) {
    return highest * Queueing.highest(share -> falling.applyAsDouble(share * highest) > 0);
  }

  private double sum(ToDoubleFunction<Bin> value) {
    return bins.stream().mapToDouble(value).sum();
  }

  LateTokens exchange(Checkpoint state) {
    return new LateTokens(
        state
            .rows(
                "late_tokens_by_slack",
                3,
                bins.stream().map(bin -> new double[] {(double) bin.index, bin.requests, bin.late}))
            .map(row -> new Bin((long) row[0], row[1], row[2]))
            .toList());
  }
}
