package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Objects;

/**
 * All that counted requests have taught about the replicas of an application. No part of it is
 * changed once it is in here.
 *
 * @param firstEpochSecond time of the first outcomes; 0 before them
 * @param untilEpochSecond end of the newest outcomes; 0 before the first
 * @param recalled whether the history was looked at
 */
public record ReplicaKnowledge(
    CapacityLearner capacity,
    StartupTime startup,
    ServingReplicas serving,
    long firstEpochSecond,
    long untilEpochSecond,
    boolean recalled) {

  /** Before the first request. */
  public static final ReplicaKnowledge NONE =
      new ReplicaKnowledge(
          new CapacityLearner(), StartupTime.UNKNOWN, ServingReplicas.UNKNOWN, 0, 0, false);

  /** Saves the knowledge, or returns the saved one. Counts and the open order are not saved. */
  public ReplicaKnowledge exchange(Checkpoint state) {
    CapacityLearner learner = capacity.copy();
    learner.exchange(state);
    return new ReplicaKnowledge(
        learner,
        startup.exchange(state),
        serving,
        state.whole("first", firstEpochSecond),
        state.whole("until", untilEpochSecond),
        state.flag("recalled", recalled));
  }

  public ReplicaKnowledge with(CapacityLearner next) {
    return new ReplicaKnowledge(
        next, startup, serving, firstEpochSecond, untilEpochSecond, recalled);
  }

  public ReplicaKnowledge with(StartupTime next) {
    return new ReplicaKnowledge(
        capacity, next, serving, firstEpochSecond, untilEpochSecond, recalled);
  }

  /** Returns a number that changes whenever the knowledge is worth saving again. */
  public int revision() {
    return Objects.hash(capacity.revision(), startup.seconds(), firstEpochSecond);
  }
}
