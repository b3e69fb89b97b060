package io.productify.optimizer.simulation.service;

/**
 * The state of the replicas after a step. A figure without a series is {@code NaN}.
 *
 * @param imbalance the recent work of the busiest one, as a multiple of the mean
 * @param memoryShare the mean share of their limit
 * @param died those that their memory has killed in it
 */
public record Vitals(double imbalance, double poolSize, double memoryShare, int died) {
  public static final Vitals UNKNOWN = new Vitals(Double.NaN, Double.NaN, Double.NaN, 0);
}
