package io.productify.optimizer.load;

/**
 * The time within which a share of the answers must come.
 *
 * @param seconds the time, above 0
 * @param percent the share, above 0 and below 100
 */
public record LatencyObjective(double seconds, double percent) {

  /** The share unless a policy names another. */
  public static final double DEFAULT_PERCENT = 95;
}
