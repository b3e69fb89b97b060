package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.queue.QueuePlan;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.overload.CountedItems;
import io.productify.optimizer.plan.request.PlanningContext;

/**
 * The parts of the stage {@code size} that only a queue has. Any other load passes them unchanged.
 */
record QueueSizer(PlanningContext context, ExpectedLoad load) {

  /**
   * Returns the replicas within the broker's limit. A count comes in one order unless a ramp is
   * typed, since each one between may cost a rebalance.
   */
  Fleet limited(Fleet fleet) {
    return load.overload()
        .queue()
        .map(
            queue -> {
              Limits own = fleet.limits();
              int partitions = queue.broker().partitions();
              return new Fleet(
                  fleet.running(),
                  fleet.pending(),
                  partitions > 0 ? new Limits(own.min(), own.clamp(partitions)) : own,
                  context.parameters().typedRamp());
            })
        .orElse(fleet);
  }

  /**
   * Returns the room that keeps the backlog within the promise, given the headroom of the arrivals.
   */
  Headroom needed(Headroom arrivals, Fleet fleet) {
    return load.overload()
        .queue()
        .map(
            queue ->
                new QueuePlan(
                        queue,
                        CountedItems.timing(context, queue.backlog()),
                        fleet.running()
                            - context.parameters().spareReplicas().within(fleet.running()),
                        fleet.pending(),
                        fleet.limits().ceiling())
                    .applyTo(arrivals, load.forecast().mean()))
        .orElse(arrivals);
  }
}
