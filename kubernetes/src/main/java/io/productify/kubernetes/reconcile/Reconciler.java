package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Workload;
import io.productify.kubernetes.reconcile.NotReady.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * START HERE. Brings the workload of one resource to the optimizer's count, if that is safe. One
 * thread uses it at a time.
 */
final class Reconciler {

  /** The wait after a write has met a newer version of the workload. */
  private static final Duration AFTER_CONFLICT = Duration.ofMillis(200);

  private static final String LIMITED = "ScalingLimited";

  private final String uid;
  private final Controller.Setup setup;
  private final Stabilization stabilization;
  private final Reporter reporter;

  /** The count that this controller or the one before it has set or accepted. */
  private OptionalInt desired;

  private Optional<Workload> lastRead = Optional.empty();
  private Optional<Plan> plan = Optional.empty();
  private Optional<Instant> restoredAt = Optional.empty();

  /** A decision for a generation of the spec, and for a workload with a count. */
  private record Plan(Decision decision, long generation, int replicas, Instant madeAt) {}

  Reconciler(Autoscaler resource, Controller.Setup setup, Counters counters) {
    Json status = setup.cluster().status(resource);
    this.uid = resource.uid();
    this.setup = setup;
    this.reporter = new Reporter(status, setup, counters);
    this.stabilization = new Stabilization(setup.stabilization());
    this.desired =
        status.decimal("desiredReplicas").stream().mapToInt(count -> (int) count).findAny();
    if (desired.isPresent() && status.number("observedGeneration") == resource.generation()) {
      stabilization.resume(resource, setup.clock().instant());
    }
  }

  boolean isFor(Autoscaler resource) {
    return uid.equals(resource.uid());
  }

  boolean isReady() {
    return reporter.isReady();
  }

  /** Returns the time until it must run again. Fails if the status cannot be written. */
  Duration reconcile(Autoscaler resource) {
    Instant now = setup.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    Optional<Workload> workload = Optional.empty();
    Status status;
    try {
      requireNoRival(resource);
      workload = Optional.of(read(resource));
      if (restore(resource, workload.get(), now)) {
        return setup.planner().interval();
      }
      status = scale(resource, workload.get(), now);
    } catch (Failure failure) {
      if (failure instanceof ApiFailure refusal && refusal.isConflict()) {
        return AFTER_CONFLICT;
      }
      status = refused(resource, workload, NotReady.of(failure), now);
    }
    reporter.publish(resource, status, now);
    return untilNext(status, now);
  }

  private void requireNoRival(Autoscaler resource) {
    Optional<String> rival = setup.cluster().rival(resource);
    if (rival.isPresent()) {
      throw new NotReady(
          Reason.CONFLICTING_AUTOSCALER,
          "%s also scales %s: delete one of the two".formatted(rival.get(), resource.target()));
    }
  }

  private Workload read(Autoscaler resource) {
    Workload workload = setup.cluster().workloads().read(resource, lastRead);
    lastRead = Optional.of(workload);
    reporter.follow(workload);
    if (workload.replicas() == 0 && desired.orElse(-1) != 0) {
      throw new NotReady(
          Reason.SCALED_TO_ZERO,
          resource.target()
              + " was set to 0 by something else: scale it to 1, and scaling goes on");
    }
    return workload;
  }

  /** Undoes a lower count, such as that of a manifest. This needs no optimizer. */
  private boolean restore(Autoscaler resource, Workload workload, Instant now) {
    int count = Math.min(desired.orElse(0), resource.max());
    if (workload.replicas() >= count) {
      return false;
    }
    if (restoredAt.filter(time -> isRecent(time, now)).isPresent()) {
      throw new NotReady(
          Reason.COUNT_CONTESTED,
          "something keeps lowering the count of %s: make it leave replicas alone"
              .formatted(resource.target()));
    }
    write(workload, count);
    restoredAt = Optional.of(now);
    reporter.restored(resource, workload, count);
    return true;
  }

  private Status scale(Autoscaler resource, Workload workload, Instant now) {
    Decision decision = decision(resource, workload, now);
    int replicas = workload.replicas();
    Stabilization.Verdict verdict =
        stabilization.observe(resource, decision.count(), replicas, now);
    boolean waits = verdict.count() < replicas && workload.rollingOut();
    int count = waits ? replicas : verdict.count();
    Status status =
        new Status(
            resource.generation(),
            OptionalInt.of(workload.running()),
            desired(decision, count),
            decision.reason(),
            Status.Figures.of(decision.answer()),
            Optional.of(
                    waits
                        ? Status.Scaling.at(verdict.count(), "the rollout holds the count")
                        : verdict.scaling())
                .filter(any -> !resource.isStatic()),
            List.of(
                new Status.Condition(
                    Status.READY, true, "Planned", "the optimizer plans the count"),
                limit(resource, workload, waits)));
    if (count != replicas) {
      if (count < replicas) {
        // If this controller dies or the answer is lost, the lower count must be known as ours.
        reporter.publish(resource, status, now);
        desired = status.desired();
      }
      write(workload, count);
      plan = plan.map(made -> new Plan(decision, made.generation(), count, made.madeAt()));
      stabilization.observe(resource, count, count, now);
      reporter.scaled(resource, workload, decision);
    }
    desired = status.desired();
    return status;
  }

  /**
   * Returns the count to restore from now on. Replicas that others have added beyond the plan are
   * no part of it, and an optimizer that only observes leaves the count to others.
   */
  private OptionalInt desired(Decision decision, int count) {
    return decision.answer().is("no_change") && count > 0
        ? OptionalInt.empty()
        : OptionalInt.of(Math.min(count, Math.max(desired.orElse(count), decision.count())));
  }

  /**
   * A plan from the load lasts for the interval. With a new one after each event, a scale would
   * cause the next, and the ramp would not hold.
   */
  private Decision decision(Autoscaler resource, Workload workload, Instant now) {
    plan =
        plan.filter(made -> resource.followsLoad() && made.generation() == resource.generation())
            .filter(made -> made.replicas() == workload.replicas())
            .filter(made -> isRecent(made.madeAt(), now));
    if (plan.isEmpty()) {
      Decision decision = setup.planner().plan(resource, workload, setup.cluster()::nodes);
      plan = Optional.of(new Plan(decision, resource.generation(), workload.replicas(), now));
    }
    return plan.get().decision();
  }

  private boolean isRecent(Instant time, Instant now) {
    return !now.isBefore(time) && now.isBefore(expiry(time));
  }

  private Instant expiry(Instant madeAt) {
    return madeAt.plus(setup.planner().interval());
  }

  private void write(Workload workload, int count) {
    lastRead = Optional.empty();
    setup.cluster().workloads().scale(workload, count);
    desired = OptionalInt.of(count);
  }

  private static Status.Condition limit(Autoscaler resource, Workload workload, boolean waits) {
    if (waits) {
      return new Status.Condition(
          LIMITED,
          true,
          "Rollout",
          "no replica is removed until the rollout of " + resource.target() + " has ended");
    }
    return workload
        .pods()
        .unschedulable()
        .map(
            why ->
                new Status.Condition(LIMITED, true, "Unschedulable", "a pod finds no node: " + why))
        .orElseGet(
            () ->
                new Status.Condition(
                    LIMITED, false, "NotLimited", "nothing in the cluster holds the count back"));
  }

  private Status refused(
      Autoscaler resource, Optional<Workload> workload, NotReady cause, Instant now) {
    plan = Optional.empty();
    stabilization.unseen(now);
    if (cause.reason().yields() && desired.orElse(0) > 0) {
      desired = OptionalInt.empty();
    }
    String message = Failure.explain(cause);
    return new Status(
        resource.generation(),
        workload.stream().mapToInt(Workload::running).findAny(),
        desired,
        "",
        Status.Figures.UNKNOWN,
        Optional.of(Status.Scaling.failed(message)).filter(any -> !resource.isStatic()),
        List.of(new Status.Condition(Status.READY, false, cause.reason().label, message)));
  }

  /** It runs again when the plan expires, or earlier at the end of a stabilization window. */
  private Duration untilNext(Status status, Instant now) {
    Instant expiry = expiry(plan.map(Plan::madeAt).orElse(now));
    Instant due =
        status.scaling().flatMap(Status.Scaling::ends).filter(expiry::isAfter).orElse(expiry);
    Duration wait = Duration.between(setup.clock().instant(), due);
    return Collections.min(List.of(wait, setup.planner().interval()));
  }
}
