package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.safety.SafePlan;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The plan of a shadow engine for a request that another engine answered.
 *
 * @param decisionId id of the served decision
 * @param target the group whose replicas were planned
 * @param engine name of the shadow engine
 * @param outcome whether there is a plan
 * @param planned the counts, one for each step; none without a plan
 * @param failure why there is no plan; empty with one
 * @param millis duration, milliseconds; 0 if dropped
 */
public record ShadowPlan(
    String decisionId,
    ScalingTarget target,
    String engine,
    Outcome outcome,
    List<Integer> planned,
    String failure,
    double millis) {

  /** The result of a shadow engine. */
  public enum Outcome {
    /** There is a plan. */
    PLANNED,
    /** The engine found no usable plan, or threw an exception. */
    FAILED,
    /** The engine was too busy to plan. */
    DROPPED;

    /** Returns the name in lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public ShadowPlan {
    planned = List.copyOf(planned);
  }

  static ShadowPlan of(Decision served, String engine, SafePlan safe, double millis) {
    return safe.plan().isPresent()
        ? new ShadowPlan(
            served.stamp().decisionId(),
            served.request().target(),
            engine,
            Outcome.PLANNED,
            Arrays.stream(safe.desired()).boxed().toList(),
            "",
            millis)
        : failed(served, engine, safe.corrections().get(0).reason(), millis);
  }

  static ShadowPlan failed(Decision served, String engine, String failure, double millis) {
    return new ShadowPlan(
        served.stamp().decisionId(),
        served.request().target(),
        engine,
        Outcome.FAILED,
        List.of(),
        failure,
        millis);
  }

  static ShadowPlan dropped(Decision served, String engine) {
    return new ShadowPlan(
        served.stamp().decisionId(),
        served.request().target(),
        engine,
        Outcome.DROPPED,
        List.of(),
        "too many plans are waiting",
        0);
  }
}
