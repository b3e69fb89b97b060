package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.QueuePlan;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.List;

/**
 * The input for an application whose load is a queue.
 *
 * @param budgetLeft whether the lack of workers has left some of the error budget
 * @param quality that of the arrivals
 */
public record CountedItems(
    CountedState state,
    QueueReading reading,
    Backlog backlog,
    boolean budgetLeft,
    DataQuality quality,
    List<String> blindSpots) {

  /** After a longer time without a plan, only so much is booked. */
  static final int LONGEST_SECONDS = 3600;

  /** Returns the seconds to read: back to the arrival of the first item that is not booked yet. */
  public static int secondsToRead(PlanningContext context, CountedState state) {
    long since = context.now().getEpochSecond() - state.replicas().untilEpochSecond();
    return context.parameters().maxWaitSeconds().orElseThrow()
        + (int) Math.min(LONGEST_SECONDS, Trial.DEADLINE_SECONDS + Math.abs(since));
  }

  /**
   * Returns the delays of a plan. A sample is a step old at most, and an order waits for the one
   * before.
   */
  public static QueuePlan.Timing timing(PlanningContext context, Backlog backlog) {
    int step = context.horizon().stepSeconds();
    int startup = step * context.parameters().startupDelaySteps();
    return new QueuePlan.Timing(
        step,
        startup,
        startup
            + backlog.stepSeconds()
            + step * Math.max(context.horizon().answerSteps(), context.orderSteps()));
  }
}
