package io.productify.optimizer.state;

import io.productify.optimizer.learn.capacity.ReplicaKnowledge;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.overload.CountedState;
import io.productify.optimizer.plan.overload.OverloadState;

/**
 * All that is known of one application when a request begins. Each stage gets its own part.
 *
 * @param lease whether the decisions of other instances are known
 * @param reactive the timers and the last count of the engine that answers
 * @param counted the state that follows from counted requests
 */
public record ApplicationState(
    Lease lease,
    Measurements measurements,
    OverloadState overload,
    ReactiveState reactive,
    Learners learners,
    CountedState counted) {

  /** Returns the capacity and the startup time of a replica. */
  public ReplicaKnowledge replicas() {
    return counted.replicas();
  }

  /** Returns the count of the last plan; 0 if it is not known. */
  public int lastCount() {
    return reactive.target().orElse(0);
  }
}
