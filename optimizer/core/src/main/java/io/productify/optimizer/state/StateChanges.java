package io.productify.optimizer.state;

import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.learning.Learned;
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
    UnaryOperator<ReactiveState> reactive,
    OptionalInt answered,
    Optional<Learning> learning) {

  /**
   * The result of the stage {@code learn}. It is committed as a whole, so that no request is booked
   * twice.
   *
   * @param read the state that the request began with; if that has been replaced meanwhile, the
   *     result is dropped
   */
  public record Learning(Learned read, Learned next, Optional<Booking> booking) {}

  /** Returns the changes of a request that was answered without a plan. */
  public static StateChanges ofAnswer(int count) {
    return new StateChanges(
        Optional.empty(),
        Optional.empty(),
        timers -> timers,
        OptionalInt.of(count),
        Optional.empty());
  }
}
