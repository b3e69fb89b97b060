package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The line of the speed of a response over the load of its replica. Each iteration of continuous
 * batching takes a fixed time, and a time for each token that it computes:
 *
 * <pre>
 *   utilization = seconds of a token * tokens per second
 *   token time  = fixed time / (1 - utilization)
 * </pre>
 *
 * So the reciprocal of the token time falls in a straight line, which is fitted by weighted least
 * squares. Immutable.
 *
 * @param requests the weight of all points
 * @param load the weighted sum of their tokens per second
 * @param speed that of the reciprocals of their token times
 */
public record TokenTimes(
    double requests, double load, double speed, double loadSquared, double product) {
  static final TokenTimes UNKNOWN = new TokenTimes(0, 0, 0, 0, 0);

  /**
   * A load that varies by less than this share shows no slope, and is taken to use half of the GPU.
   */
  private static final double LEAST_VARIATION = 0.03;

  /** The utilization at the mean load is taken to be at least this far from 0 and from 1. */
  private static final double MARGIN = 0.02;

  /** Adds a point, and keeps a share of the earlier ones. */
  TokenTimes after(ModelWindow.Point point, double kept) {
    double weighted = point.requests() * point.tokens();
    return new TokenTimes(
        kept * requests + point.requests(),
        kept * load + weighted,
        kept * speed + point.requests() / point.tokenSeconds(),
        kept * loadSquared + weighted * point.tokens(),
        kept * product + weighted / point.tokenSeconds());
  }

  /** Returns the utilization at the mean load. */
  private double utilization() {
    double variance = Math.max(0, loadSquared * requests / (load * load) - 1);
    double covariance = product * requests / (load * speed) - 1;
    double prior = LEAST_VARIATION * LEAST_VARIATION;
    double odds = Math.max(0, (prior - covariance) / (prior + variance));
    return Math.max(MARGIN, Math.min(1 - MARGIN, odds / (1 + odds)));
  }

  /** Returns the token time of an idle replica. */
  double fixedSeconds() {
    return (1 - utilization()) * requests / speed;
  }

  /** Returns the seconds of the GPU that one token takes. */
  double secondsOfAToken() {
    return utilization() * requests / load;
  }

  TokenTimes exchange(Checkpoint state) {
    double[] sums = {requests, load, speed, loadSquared, product};
    state.all("token_times", sums);
    return new TokenTimes(sums[0], sums[1], sums[2], sums[3], sums[4]);
  }
}
