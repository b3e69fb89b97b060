package io.productify.optimizer.state;

import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.learning.Learned;

/**
 * All that is known of one application when a request begins. Each stage gets its own part.
 *
 * @param lease whether the decisions of other instances are known
 * @param reactive the timers and the last count of the engine that answers
 */
public record ApplicationState(
    Lease lease,
    Measurements measurements,
    ReactiveState reactive,
    Learners learners,
    Learned learned) {

  /** Returns the count of the last plan; 0 if it is not known. */
  public int lastCount() {
    return reactive.target().orElse(0);
  }
}
