package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafetyState;
import io.productify.optimizer.plan.safety.VanishedLoad;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of the stage that learns.
 *
 * @param next the state for the next request
 * @param floors the counts below which no plan may go
 * @param quality saturated if more requests may be waiting than are answered
 * @param measurement what is measured of the promise; empty if no outcomes are counted
 */
public record Lesson(
    Learned next,
    Need need,
    List<Floor> floors,
    DataQuality quality,
    Optional<Measurement> measurement,
    Remarks remarks) {

  /** The share of its pods that a Deployment replaces at once by default. They start cold. */
  private static final double ROLLOUT_SHARE = 0.25;

  /**
   * The remarks for an operator.
   *
   * @param note says why replicas are tried, or why not
   * @param sentences what the counts cannot tell, or leave out
   * @param blindSpots which requests the source counts otherwise than their clients saw them
   * @param rateLimited requests per second that a rate limiter refuses
   */
  public record Remarks(
      Optional<Plan.Note> note,
      List<String> sentences,
      List<String> blindSpots,
      double rateLimited,
      Optional<Incident> incident) {}

  /** Returns the requests for the error budget, which go straight to the commit. */
  public Optional<Booking> booking() {
    return measurement.flatMap(Measurement::booking);
  }

  /** Returns the fewest replicas because requests suffer, or did; 0 if the load alone decides. */
  public int fewestReplicas() {
    return Floor.highest(floors, SafePlan.Correction.Kind.SLOW_ANSWERS);
  }

  /** Returns this lesson with the floors that keep replicas alive. */
  Lesson with(Survival survival) {
    return with(next.safety().with(survival.deaths(), survival.memory()), survival.floors());
  }

  /** Returns this lesson with the state and the floors of a safety rule. */
  Lesson with(SafetyState safety, List<Floor> added) {
    return new Lesson(
        next.with(safety),
        need,
        Stream.concat(added.stream(), floors.stream()).toList(),
        quality,
        measurement,
        remarks);
  }

  /** Does the same for floors that a reason names only if no other is as high. */
  Lesson withLast(SafetyState safety, List<Floor> added) {
    return new Lesson(
        next.with(safety),
        need,
        Stream.concat(floors.stream(), added.stream()).toList(),
        quality,
        measurement,
        remarks);
  }

  /** Returns this lesson with the floors that follow from the load and the capacity alone. */
  Lesson withFloorsOfTheLoad(
      PlanningContext context, Fleet fleet, MeasuredLoad load, double typedCapacity) {
    double each = need.perReplica().orElse(typedCapacity);
    // Nomad and Swarm take no order during a rollout.
    boolean rollingOut =
        context.request().reported().rollingOut()
            && Orchestrator.ofSource(context.request().check().source()) == Orchestrator.KUBERNETES;
    int withCold = rollingOut ? (int) Math.ceil((1 + ROLLOUT_SHARE) * load.latest() / each) : 0;
    return with(
            next.safety(), List.of(new Floor(context.inOneOrder(withCold, fleet), Cause.ROLLOUT)))
        .holdingAVanishedLoad(context, fleet, load, each);
  }

  /** With a minimum of 0, a load that has vanished gets no floor. */
  private Lesson holdingAVanishedLoad(
      PlanningContext context, Fleet fleet, MeasuredLoad load, double each) {
    int hold = context.parameters().vanishedLoadHoldSeconds();
    VanishedLoad vanished =
        hold > 0 && fleet.limits().min() > 0
            ? next.vanished()
                .after(
                    load,
                    fleet.withPending(),
                    hold,
                    need.cpu().isPresent()
                        ? VanishedLoad.Fall.OF_CPU
                        : VanishedLoad.Fall.OF_REQUESTS)
            : VanishedLoad.NONE;
    Optional<Floor> floor = vanished.floor(load, each, hold);
    return new Lesson(
        next.with(next.safety().with(vanished)),
        need,
        Stream.concat(floors.stream(), floor.stream()).toList(),
        floor.isPresent() ? quality.and(DataQuality.INCIDENT) : quality,
        measurement,
        remarks);
  }
}
