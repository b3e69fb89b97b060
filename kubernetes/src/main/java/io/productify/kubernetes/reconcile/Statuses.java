package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.control.Result;
import io.productify.control.Result.Rule;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Workload;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Makes the status of a resource from the result of a reconciliation. */
final class Statuses {

  private static final String LIMITED = "ScalingLimited";

  private Statuses() {}

  static Status planned(Autoscaler resource, Workload workload, Result result, Decision decision) {
    return new Status(
        resource.generation(),
        OptionalInt.of(workload.running()),
        result.next().desired(),
        result.cause(),
        Status.Figures.of(decision.answer()),
        Optional.of(scaling(result)).filter(any -> !resource.isStatic()),
        List.of(
            new Status.Condition(Status.READY, true, "Planned", "the optimizer plans the count"),
            limit(resource, workload, result)));
  }

  static Status notReady(
      Autoscaler resource, Optional<Workload> workload, OptionalInt desired, NotReady cause) {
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

  private static Status.Condition limit(Autoscaler resource, Workload workload, Result result) {
    if (result.isCorrectedBy(Rule.ROLLOUT)) {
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
}
