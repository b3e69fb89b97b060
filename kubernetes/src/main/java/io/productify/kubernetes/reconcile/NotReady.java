package io.productify.kubernetes.reconcile;

import io.productify.client.Failure;
import io.productify.kubernetes.cluster.ApiFailure;

/** A resource is not scaled now. Reason and message are those of its condition {@code Ready}. */
final class NotReady extends Failure {

  private final Reason reason;

  enum Reason {
    CONFLICTING_AUTOSCALER("ConflictingAutoscaler"),
    COUNT_CONTESTED("CountContested"),
    NO_AUTOSCALER("NoAutoscaler"),
    TARGET_IS_CANARY("TargetIsCanary"),
    TARGET_NOT_FOUND("TargetNotFound"),
    FORBIDDEN("Forbidden"),
    WRITE_REFUSED("WriteRefused"),
    API_UNAVAILABLE("ApiUnavailable"),
    SCALED_TO_ZERO("ScaledToZero"),
    INVALID_SPEC("InvalidSpec"),
    INVALID_ANNOTATION("InvalidAnnotation"),
    OPTIMIZER_UNAVAILABLE("OptimizerUnavailable"),
    NO_PLAN("NoPlan");

    final String label;

    Reason(String label) {
      this.label = label;
    }

    /** Tells whether nothing is wrong with the resource, which only waits for a plan. */
    static boolean isMissingPlan(String label) {
      return label.equals(OPTIMIZER_UNAVAILABLE.label) || label.equals(NO_PLAN.label);
    }

    /** Tells whether the count is in other hands, so that the last one must not be restored. */
    boolean yields() {
      return this == CONFLICTING_AUTOSCALER || this == SCALED_TO_ZERO || this == INVALID_ANNOTATION;
    }
  }

  NotReady(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Returns the cause of any failure. Those of the optimizer have one already. */
  static NotReady of(Failure failure) {
    String message = Failure.explain(failure);
    if (failure instanceof ApiFailure refusal && refusal.isNotFound()) {
      return new NotReady(Reason.TARGET_NOT_FOUND, message + ": check scaleTargetRef");
    }
    if (failure instanceof ApiFailure refusal && refusal.isForbidden()) {
      return new NotReady(
          Reason.FORBIDDEN, message + ": add the kind to the chart's value scaleTargets");
    }
    if (failure instanceof ApiFailure refusal && refusal.isConflict()) {
      return new NotReady(
          Reason.WRITE_REFUSED, message + ": stop the tool that keeps changing the object");
    }
    if (failure instanceof ApiFailure refusal && refusal.isRejected()) {
      return new NotReady(
          Reason.WRITE_REFUSED, message + ": change that rule, or the limits of the resource");
    }
    return failure instanceof NotReady known
        ? known
        : new NotReady(Reason.API_UNAVAILABLE, message);
  }

  Reason reason() {
    return reason;
  }
}
