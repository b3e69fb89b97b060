package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.util.Arrays;

/**
 * The rule for an answer that becomes the minimum of another autoscaler. The ramp, a doubt and the
 * fallback all keep replicas because they run. As a minimum they would keep that autoscaler from
 * ever removing the replicas which it has added. So only a need or an order raises the minimum:
 *
 * <pre>
 *   asked[i] = min(asked[i], max(minimum, need))    unless asked[i] adds replicas
 * </pre>
 *
 * @param minimum the minimum in force
 * @param most the highest minimum: a load that retries may have inflated raises none
 */
public record AssistGuard(int minimum, int most) {

  /** Applies the rule to a plan from the load, or to the fallback. */
  public SafePlan withoutTheReplicasOfOthers(
      SafePlan safe, PlanProblem problem, ServedSteps served) {
    int highest = problem.fleet().limits().clamp(Math.max(minimum, most));
    int own =
        Math.min(highest, problem.fleet().limits().clamp(Math.max(minimum, served.need(problem))));
    int[] desired =
        Arrays.stream(safe.desired())
            .map(count ->
                count > problem.fleet().withPending()
                    ? Math.min(count, highest)
                    : Math.min(count, own))
            .toArray();
    return Arrays.equals(desired, safe.desired())
        ? safe
        : safe.corrected(
            desired,
            new Correction(
                Correction.Kind.ASSIST,
                "a minimum of %d leaves the rest to the HPA".formatted(own)));
  }
}
