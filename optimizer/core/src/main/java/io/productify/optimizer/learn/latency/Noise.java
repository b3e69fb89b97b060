package io.productify.optimizer.learn.latency;

/**
 * The variation that a service has by itself.
 *
 * @param spread the standard deviation of the logarithm of its mean response time
 * @param spike the multiple of the unloaded time that short spikes reach; 0 if none recur
 * @param burst the bad share that short bursts of errors add; 0 if none recur
 */
public record Noise(double spread, double spike, double burst) {

  public static final Noise NONE = new Noise(0, 0, 0);

  /** Returns the factor on the response time that lies some standard deviations from 1. */
  public double factor(double deviations) {
    return Math.exp(deviations * spread);
  }
}
