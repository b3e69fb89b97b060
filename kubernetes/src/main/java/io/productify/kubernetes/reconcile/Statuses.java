package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.control.Result;
import io.productify.control.Result.Rule;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Workload;
import io.productify.kubernetes.reconcile.Status.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Makes the status of a resource from the result of a reconciliation. */
final class Statuses {

  private static final Condition HAS_PLAN =
      new Condition(Status.PLANNED, true, "PlanAvailable", "the optimizer has a plan");

  private Statuses() {}

  static Status planned(Autoscaler resource, Workload workload, Result result, Decision decision) {
    return new Status(
        resource.generation(),
        OptionalInt.of(workload.running()),
        result.next().desired(),
        Status.Why.of(decision),
        Figures.of(decision.answer()),
        Optional.of(scaling(result)).filter(any -> !resource.isStatic()),
        List.of(
            resource.assists()
                ? Condition.ready(
                    "Assisting", "the plan sets the minimum of the workload's autoscaler")
                : Condition.ready("Planned", "the optimizer plans the count"),
            limit(resource, workload, result.isCorrectedBy(Rule.ROLLOUT)),
            HAS_PLAN));
  }

  /** Returns the status of a resource that observes or is paused. */
  static Status standingBy(
      Pass pass, OptionalInt desired, Optional<Decision> decision, Optional<NotReady> failure) {
    Autoscaler resource = pass.resource();
    Condition ready =
        pass.pause()
            .map(pause -> Condition.ready(pause.reason(), pause.message()))
            .orElseGet(() ->
                Condition.ready(
                    "Observing", "no count is changed until the mode is assist or serve"));
    return new Status(
        resource.generation(),
        OptionalInt.of(pass.workload().running()),
        desired,
        decision.map(Status.Why::of).orElse(Status.Why.NONE),
        decision.map(made -> Figures.of(made.answer())).orElse(Map.of()),
        Optional.empty(),
        List.of(
            ready,
            pass.pause()
                .filter(pause -> pause.reason().equals(Assistant.CONTESTED))
                .map(pause -> Condition.limited(pause.reason(), pause.message()))
                .orElseGet(() -> limit(resource, pass.workload(), false)),
            failure.map(cause -> condition(Status.PLANNED, false, cause)).orElse(HAS_PLAN)));
  }

  private static Condition condition(String type, boolean holds, NotReady cause) {
    return new Condition(type, holds, cause.reason().label, Failure.explain(cause));
  }

  /** Returns a written status as a controller leaves it behind. */
  static Json stopped(Json written, Instant now) {
    return written.with(
        "conditions",
        List.of(
            Map.of(
                "type", Status.READY,
                "status", "Unknown",
                "reason", "ControllerStopped",
                "message", "the count stays until a controller runs again",
                "lastTransitionTime", now.truncatedTo(ChronoUnit.SECONDS).toString())));
  }

  static Status notReady(
      Autoscaler resource, Optional<Workload> workload, OptionalInt desired, NotReady cause) {
    String message = Failure.explain(cause);
    return new Status(
        resource.generation(),
        workload.stream().mapToInt(Workload::running).findAny(),
        desired,
        Status.Why.NONE,
        Map.of(),
        Optional.of(Status.Scaling.failed(message)).filter(any -> !resource.isStatic()),
        Stream.of(
                Optional.of(condition(Status.READY, false, cause)),
                workload.flatMap(Statuses::obstacle),
                Optional.of(condition(Status.PLANNED, false, cause)))
            .flatMap(Optional::stream)
            .toList());
  }

  private static Status.Scaling scaling(Result result) {
    int wanted = result.wanted();
    if (result.isCorrectedBy(Rule.ROLLOUT)) {
      return Status.Scaling.at(wanted, "the rollout holds the count");
    }
    if (result.stabilized().isEmpty()) {
      return Status.Scaling.at(result.count(), "settled at " + result.count());
    }
    return result
        .stabilized()
        .flatMap(Result.Correction::until)
        .map(end -> Status.Scaling.after(wanted, end))
        .orElseGet(() -> Status.Scaling.at(result.count(), wanted + " is within the tolerance"));
  }

  /** An obstacle comes first, because it is also what keeps a rollout from ending. */
  private static Condition limit(Autoscaler resource, Workload workload, boolean heldByRollout) {
    return obstacle(workload)
        .orElseGet(() ->
            heldByRollout
                ? Condition.limited(
                    "Rollout",
                    "no replica is removed until the rollout of "
                        + resource.target()
                        + " has ended")
                : new Condition(
                    Status.LIMITED,
                    false,
                    "NotLimited",
                    "nothing in the cluster holds the count back"));
  }

  private static Optional<Condition> obstacle(Workload workload) {
    return workload
        .pods()
        .obstacle()
        .map(cause -> Condition.limited(cause.reason(), cause.message()));
  }
}
