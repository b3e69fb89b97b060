package io.productify.optimizer.plan.engine;

/**
 * The largest change of the replica count in one step.
 *
 * @param maxUp most replicas added, at least 0
 * @param maxDown most replicas removed, at least 0
 */
public record Ramp(int maxUp, int maxDown) {

  public Ramp {
    if (maxUp < 0 || maxDown < 0) {
      throw new IllegalArgumentException(
          "a ramp must be at least 0 replicas a step, was up %d, down %d"
              .formatted(maxUp, maxDown));
    }
  }
}
