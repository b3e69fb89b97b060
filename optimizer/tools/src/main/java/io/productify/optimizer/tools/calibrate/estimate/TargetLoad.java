package io.productify.optimizer.tools.calibrate.estimate;

/**
 * Target load of a replica.
 *
 * @param utilization share of its allocated processor, above 0 and at most 1
 * @param slowdown factor on the usual response time from which a replica is overloaded, above 1
 */
public record TargetLoad(double utilization, double slowdown) {

  public TargetLoad {
    if (!(utilization > 0 && utilization <= 1)) {
      throw new IllegalArgumentException(
          "--utilization must be above 0 and at most 1, was " + utilization);
    }
    if (!(slowdown > 1) || Double.isInfinite(slowdown)) {
      throw new IllegalArgumentException("--slowdown must be above 1, was " + slowdown);
    }
  }
}
