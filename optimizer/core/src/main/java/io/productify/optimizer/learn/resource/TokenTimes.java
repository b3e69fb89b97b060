package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The time of an iteration on an idle replica. Each iteration of continuous batching takes that
 * fixed time, and a time for each token that it computes:
 *
 * <pre>
 *   utilization = seconds of a token * tokens per second
 *   token time  = fixed time / (1 - utilization)
 * </pre>
 *
 * So the reciprocal of the token time, the speed, falls in a straight line with the load. The line
 * is drawn through pairs of points that are minutes apart, and their speeds at no load are
 * averaged. One line through all points would mix the tokens of different releases and prompts.
 * Immutable.
 *
 * @param requests the weight of all pairs
 * @param load the weighted sum of their tokens per second
 * @param speed that of their speeds
 * @param spread that of the squared differences of their loads, as shares
 * @param idleSpeed that of their speeds at no load, each also weighted by this square
 */
public record TokenTimes(
    double requests, double load, double speed, double spread, double idleSpeed) {

  static final TokenTimes UNKNOWN = new TokenTimes(0, 0, 0, 0, 0);

  /** The points of a pair are so far apart that the batches have followed the load between them. */
  static final int PAIR_SECONDS = 120;

  /** A load that varies by less than this share shows no slope. */
  private static final double LEAST_VARIATION = 0.01;

  /** The utilization until a slope shows another. */
  private static final double ASSUMED_UTILIZATION = 0.5;

  /** The utilization at the mean load is taken to be at least this far from 0 and from 1. */
  private static final double MARGIN = 0.02;

  /** Adds a pair, and keeps a share of the earlier ones. */
  TokenTimes after(ModelWindow.Point first, ModelWindow.Point second, double kept) {
    double weight = second.requests();
    double meanLoad = (first.tokens() + second.tokens()) / 2;
    double meanSpeed = (1 / first.tokenSeconds() + 1 / second.tokenSeconds()) / 2;
    double rise = (second.tokens() - first.tokens()) / meanLoad;
    double slowdown = 1 / first.tokenSeconds() - 1 / second.tokenSeconds();
    return new TokenTimes(
        kept * requests + weight,
        kept * load + weight * meanLoad,
        kept * speed + weight * meanSpeed,
        kept * spread + weight * rise * rise,
        kept * idleSpeed + weight * rise * (rise * meanSpeed + slowdown));
  }

  /** Returns the utilization at the mean load. */
  private double utilization() {
    double prior = LEAST_VARIATION * LEAST_VARIATION;
    double idle =
        (idleSpeed + prior * speed / (1 - ASSUMED_UTILIZATION)) / (spread + prior * requests);
    return Math.max(MARGIN, Math.min(1 - MARGIN, 1 - speed / Math.max(speed, idle * requests)));
  }

  /** Returns the token time of an idle replica. */
  double fixedSeconds() {
    return (1 - utilization()) * requests / speed;
  }

  /** Returns the seconds of the GPU that one token usually takes. */
  double secondsOfAToken() {
    return utilization() * requests / load;
  }

  TokenTimes exchange(Checkpoint state) {
    double[] sums = {requests, load, speed, spread, idleSpeed};
    state.all("pairs_of_seconds_per_token", sums);
    return new TokenTimes(sums[0], sums[1], sums[2], sums[3], sums[4]);
  }
}
