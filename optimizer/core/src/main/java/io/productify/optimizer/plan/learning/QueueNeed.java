package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.QueuePlan;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.reason.QueueReason;
import io.productify.optimizer.plan.reason.Sized;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;

/** A queue needs the workers that keep its backlog within the promise. */
record QueueNeed(PlanningContext context, QueueState state) implements Need {

  /**
   * Returns the delays of a plan. A sample is a step old at most, and an order waits for the one
   * before.
   */
  static QueuePlan.Timing timing(PlanningContext context, Backlog backlog) {
    int step = context.horizon().stepSeconds();
    int startup = step * context.parameters().startupDelaySteps();
    return new QueuePlan.Timing(
        step,
        startup,
        startup
            + backlog.stepSeconds()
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
    int partitions = state.broker().partitions();
    return new Fleet(
        fleet.running(),
        fleet.pending(),
        partitions > 0 ? new Limits(own.min(), own.clamp(partitions)) : own,
        context.parameters().typedRamp());
  }

  @Override
  public int mostUseful() {
    return state.broker().maxWorkers();
  }

  @Override
  public Headroom room(Headroom arrivals, Forecast forecast, Fleet fleet) {
    return new QueuePlan(
            state,
            timing(context, state.backlog()),
            fleet.running() - context.parameters().spareReplicas().within(fleet.running()),
            fleet.pending(),
            fleet.limits().ceiling())
        .applyTo(arrivals, forecast.mean());
  }

  @Override
  public String explain(Sized plan) {
    return QueueReason.of(plan, state);
  }

  @Override
  public Optional<QueueState> queue() {
    return Optional.of(state);
  }
}
