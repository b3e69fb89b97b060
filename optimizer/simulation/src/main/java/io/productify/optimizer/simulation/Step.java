package io.productify.optimizer.simulation;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.simulation.service.Traffic;
import java.util.Optional;

/**
 * One step of a simulation.
 *
 * @param ready replicas that served in it
 * @param desired the orchestrator's count, with the replicas that start or wait for room
 * @param change of that count at its beginning
 * @param decision the optimizer's answer at its beginning; empty if it gave none
 */
public record Step(
    long epochSecond,
    int seconds,
    int ready,
    int desired,
    int change,
    Traffic traffic,
    Optional<Decision> decision) {

  /** Returns this step without its decision, which is large. */
  public Step withoutDecision() {
    return new Step(epochSecond, seconds, ready, desired, change, traffic, Optional.empty());
  }

  /**
   * Tells whether more replicas are being tried for requests; empty without a plan from the load.
   */
  public Optional<Boolean> tries() {
    return decision
        .flatMap(Decision::load)
        .map(load -> load.lesson().next())
        .map(learned -> learned.capacity().isTrying());
  }
}
