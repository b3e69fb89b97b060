package io.productify.optimizer.overload;

import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.headroom.Checkpoint;
import io.productify.optimizer.safety.Rollback;

/** The state that follows from counted requests, beside the error budget. Immutable. */
public record CountedState(ReplicaKnowledge replicas, Rollback rollback, OutcomeGaps gaps) {

  /** Before the first request. */
  public static final CountedState NONE =
      new CountedState(ReplicaKnowledge.NONE, Rollback.NONE, OutcomeGaps.NONE);

  public CountedState with(ReplicaKnowledge next) {
    return new CountedState(next, rollback, gaps);
  }

  /** Saves the state, or returns the saved one. */
  public CountedState exchange(Checkpoint state) {
    return new CountedState(
        replicas.exchange(state.part("replica")),
        rollback.exchange(state.part("safety")),
        gaps.exchange(state.part("outcomes")));
  }
}
