package io.productify.optimizer.learn.resource;

import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.Slowness;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * The queue in front of some slots, by Sakasegawa's approximation (1977) of the G/G/c queue:
 *
 * <pre>
 *   waiting requests = variability * u ^ sqrt(2 * (slots + 1)) / (1 - u)
 * </pre>
 *
 * @param slots workers or cores; less than one counts as one
 */
public record Queueing(double slots) {

  /**
   * The mean of the squared coefficients of variation of arrivals and work. A balancer spaces the
   * arrivals of a replica evenly, and work is taken to be exponential.
   */
  private static final double VARIABILITY = 0.5;

  /** Under any latency, requests may wait this share of their unloaded time. */
  private static final double LEAST_WAIT = 0.1;

  private static final int BISECTIONS = 20;

  /** Returns the mean number of waiting requests at a utilization below 1. */
  double waiting(double utilization) {
    return VARIABILITY
        * Math.pow(utilization, Math.sqrt(2 * (Math.max(1, slots) + 1)))
        / (1 - utilization);
  }

  /** Returns the utilization at which so many requests work or wait. */
  public double utilizationAt(double inProgress) {
    return highest(utilization -> slots * utilization + waiting(utilization) <= inProgress);
  }

  /**
   * Returns the highest utilization at which requests wait no longer than a latency allows, or else
   * the knee. A latency takes the slow requests to work twice the mean time, and the tail of their
   * wait to be exponential.
   *
   * @param fullRate the requests per second that keep all slots busy
   * @param unloadedSeconds the response time without waiting
   */
  public double target(
      double fullRate, double unloadedSeconds, Optional<LatencyObjective> latency) {
    if (latency.isEmpty()) {
      return highest(utilization ->
          waiting(utilization)
              <= Math.max(1, (Slowness.KNEE - 1) * utilization * fullRate * unloadedSeconds));
    }
    double seconds =
        Math.max(
            LEAST_WAIT * unloadedSeconds,
            (latency.get().seconds() - Slowness.FACTOR * unloadedSeconds)
                / -Math.log(1 - latency.get().percent() / 100));
    return highest(utilization -> waiting(utilization) <= utilization * fullRate * seconds);
  }

  /** Returns the highest share from 0 to 1 that is allowed, by bisection. */
  static double highest(DoublePredicate allowed) {
    double low = 0;
    double high = 1;
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = (low + high) / 2;
      if (allowed.test(middle)) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
