package io.productify.optimizer.overload;

import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.capacity.StartupTime;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.metrics.LatencyCapacity;
import io.productify.optimizer.metrics.LatencyObjective;
import io.productify.optimizer.metrics.Outcomes;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.request.PlanningContext;
import java.util.Optional;

/**
 * The input for an application whose requests are counted with their errors.
 *
 * @param outcomes empty if they could not be read
 * @param grid the window of the load
 * @param quality of the load
 * @param earlier the capacity by the history, if it was asked for and has come
 * @param budgetLeft whether the lack of replicas has left some of the error budget
 */
public record CountedRequests(
    ReplicaKnowledge known,
    Optional<Outcomes> outcomes,
    TimeGrid grid,
    DataQuality quality,
    Optional<LatencyCapacity> earlier,
    boolean budgetLeft) {

  /** Older outcomes are not asked for. */
  private static final int LONGEST_SECONDS = 3600;

  /** A release is the cause of a harm that begins within this time. */
  private static final int RELEASE_SECONDS = 900;

  /** Returns the question for the outcomes since those that are known. */
  public static Outcomes.Query query(PlanningContext context, ReplicaKnowledge known) {
    long now = context.now().getEpochSecond();
    int step = context.horizon().stepSeconds();
    long since =
        known.untilEpochSecond() == 0 ? step : (now - known.untilEpochSecond()) / step * step;
    Optional<StartupTime.Order> order =
        known.startup().order().filter(open -> open.epochSecond() < now);
    return new Outcomes.Query(
        (int) Math.max(step, Math.min(LONGEST_SECONDS, since)),
        context.parameters().latency().stream().mapToDouble(LatencyObjective::seconds).findAny(),
        order.map(StartupTime.Order::to).orElse(0),
        order.map(open -> (int) Math.min(LONGEST_SECONDS, now - open.epochSecond())).orElse(0),
        known.capacity().trialReplicas(0) == 0
            ? 0
            : (int) Math.max(1, Math.min(RELEASE_SECONDS, now - known.firstEpochSecond())));
  }

  /** Returns the time since the known outcomes, in whole steps; one step at first. */
  int newSeconds() {
    long since = grid.endEpochSecond() - known.untilEpochSecond();
    boolean continued = known.untilEpochSecond() > 0 && since > -LONGEST_SECONDS;
    return continued ? (int) Math.max(0, Math.min(LONGEST_SECONDS, since)) : grid.stepSeconds();
  }
}
