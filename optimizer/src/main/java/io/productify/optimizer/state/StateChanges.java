package io.productify.optimizer.state;

import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.engine.reactive.ReactiveState;
import io.productify.optimizer.overload.OverloadState;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * The changes that a request wants. An empty part stays as it is.
 *
 * @param reactive applied to the newest timers, so that no concurrent cooldown is lost
 * @param answered the first count of the answer
 */
public record StateChanges(
    Optional<Lease> lease,
    Optional<Measurements> measurements,
    Optional<OverloadState> overload,
    UnaryOperator<ReactiveState> reactive,
    OptionalInt answered,
    Optional<ReplicaKnowledge> replicas) {

  /** Returns the changes of a request that was answered without a plan. */
  public static StateChanges ofAnswer(int count) {
    return new StateChanges(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        timers -> timers,
        OptionalInt.of(count),
        Optional.empty());
  }
}
