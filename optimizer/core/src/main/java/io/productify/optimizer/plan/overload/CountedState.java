package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.capacity.ReplicaKnowledge;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.capacity.WorkerCapacity;
import io.productify.optimizer.learn.outcomes.UnansweredRequests;
import io.productify.optimizer.plan.safety.Rollback;
import java.util.List;

/** The state that follows from counted requests, beside the error budget. Immutable. */
public record CountedState(
    ReplicaKnowledge replicas,
    Rollback rollback,
    OutcomeGaps gaps,
    UnansweredRequests unanswered,
    WorkerCapacity workers) {

  /** Before the first request. */
  public static final CountedState NONE =
      new CountedState(
          ReplicaKnowledge.NONE,
          Rollback.NONE,
          OutcomeGaps.NONE,
          UnansweredRequests.NONE,
          new WorkerCapacity());

  public CountedState with(ReplicaKnowledge next) {
    return new CountedState(next, rollback, gaps, unanswered, workers);
  }

  CountedState with(WorkerCapacity next) {
    return new CountedState(replicas, rollback, gaps, unanswered, next);
  }

  /**
   * Returns a stored state, with what only this instance knows: its open order, a later rollback,
   * and the counts that it has seen, unless the stored outcomes end before its own.
   */
  public CountedState replacedBy(Checkpoint state) {
    StartupTime ownOrder = new StartupTime(List.of(), replicas.startup().order());
    CountedState stored =
        NONE.with(
                new ReplicaKnowledge(
                    new CapacityLearner(), ownOrder, replicas.serving(), 0, 0, false))
            .exchange(state);
    boolean follows = stored.replicas.untilEpochSecond() >= replicas.untilEpochSecond();
    return new CountedState(
        stored.replicas,
        stored.rollback.keeping(rollback),
        follows ? stored.gaps.readAs(gaps) : stored.gaps,
        stored.unanswered,
        stored.workers);
  }

  /** Saves the state, or returns the saved one. */
  public CountedState exchange(Checkpoint state) {
    return new CountedState(
        replicas.exchange(state.part("replica")),
        rollback.exchange(state.part("safety")),
        gaps.exchange(state.part("outcomes")),
        unanswered.exchange(state.part("outcomes")),
        workers.exchange(state.part("worker")));
  }
}
