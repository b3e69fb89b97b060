package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.control.Plan;
import io.productify.kubernetes.cluster.Autoscaler;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The optimizer's newest answer for one resource. A plan from the load lasts for the interval. With
 * a new one after each event, a scale would cause the next, and the ramp would not hold. One thread
 * uses it at a time.
 */
final class Answers {

  private final Controller.Setup setup;
  private Optional<Decision> newest = Optional.empty();
  private Instant madeAt = Instant.EPOCH;

  Answers(Controller.Setup setup) {
    this.setup = setup;
  }

  Optional<Decision> newest() {
    return newest;
  }

  void forget() {
    newest = Optional.empty();
  }

  boolean isFresh(Autoscaler resource, Instant now) {
    return newest.isPresent() && resource.followsLoad() && isRecent(madeAt, now);
  }

  /** Asks for a plan, or fails with {@link NotReady}. */
  Plan ask(PlanRequest request) {
    forget();
    Decision decision = setup.planner().plan(request, setup.cluster()::nodes);
    newest = Optional.of(decision);
    madeAt = request.now();
    return decision.plan();
  }

  /** Tells whether a time is less than an interval ago. */
  boolean isRecent(Instant time, Instant now) {
    return !now.isBefore(time) && now.isBefore(time.plus(setup.planner().interval()));
  }

  /** Returns the time until the plan expires, or until an earlier end of a stabilization window. */
  Duration untilNext(Status status, Instant now) {
    Duration interval = setup.planner().interval();
    Instant expiry = (newest.isPresent() ? madeAt : now).plus(interval);
    Instant due =
        status.scaling().flatMap(Status.Scaling::ends).filter(expiry::isAfter).orElse(expiry);
    return Collections.min(List.of(Duration.between(setup.clock().instant(), due), interval));
  }
}
