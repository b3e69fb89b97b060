package io.productify.optimizer.state;

import io.productify.optimizer.learn.headroom.ErrorBudget;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.overload.CountedState;
import io.productify.optimizer.plan.overload.OverloadState;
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
    Optional<Counted> counted) {

  /**
   * The result of counted outcomes. It is committed as a whole, so that none is booked twice.
   *
   * @param read the state that the request began with; if that has been replaced meanwhile, the
   *     result is dropped
   */
  public record Counted(CountedState read, CountedState next, Optional<ErrorBudget> budget) {}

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
