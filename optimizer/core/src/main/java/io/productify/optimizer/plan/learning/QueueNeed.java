package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.queue.QueuePlan;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.reason.QueueReason;
import io.productify.optimizer.plan.reason.Sized;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A queue needs the workers that keep its backlog within the promise.
 *
 * @param untold why the series cannot tell the late share; empty if they can
 */
record QueueNeed(PlanningContext context, QueueState state, Optional<String> untold)
    implements Need {

  /**
   * Returns the delays of a plan. A sample is a step old at most, and an order waits for the one
   * before.
   */
  static QueuePlan.Timing timing(PlanningContext context, int sampleSeconds) {
    int step = context.horizon().stepSeconds();
    int startup = step * context.parameters().startupDelaySteps();
    return new QueuePlan.Timing(
        step,
        startup,
        startup
            + sampleSeconds
            + step * Math.max(context.horizon().answerSteps(), context.orderSteps()));
  }

  @Override
  public Optional<Double> perReplica() {
    return Optional.of(state.capacity());
  }

  /**
   * Returns the replicas within the broker's limit. A count comes in one order unless a ramp is
   * typed, since each one between may cost a rebalance.
   */
  @Override
  public Fleet limited(Fleet fleet) {
    Limits own = fleet.limits();

    return new Fleet(
        fleet.running(),
        fleet.pending(),
        mostUseful() < Integer.MAX_VALUE ? new Limits(own.min(), own.clamp(mostUseful())) : own,
        context.parameters().typedRamp());
  }

  @Override
  public int mostUseful() {
    return state.partitions().assignment().maxWorkers();
  }

  @Override
  public Headroom room(Headroom arrivals, Forecast forecast, Fleet fleet) {
    return new QueuePlan(
            state,
            timing(context, state.backlog().stepSeconds()),
            fleet.running() - context.parameters().spareReplicas().within(fleet.running()),
            fleet.pending(),
            fleet.limits().ceiling())
        .applyTo(
            untold.isPresent() ? arrivals.unknown(OptionalDouble.empty()) : arrivals,
            forecast.mean());
  }

  @Override
  public String explain(Sized plan) {
    return QueueReason.of(plan, state)
        + untold.map("; the late share is unknown: %s"::formatted).orElse("");
  }

  @Override
  public Optional<QueueState> queue() {
    return Optional.of(state);
  }
}
