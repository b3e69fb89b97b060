package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.StepShortfall;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.util.Arrays;

/**
 * The rules on scale-downs: none below a {@link Floor}, and none before the load has fallen.
 *
 * <p>Removals take effect immediately, additions after {@code first} steps. A plan's count for a
 * step is therefore requested {@code first} steps earlier, and a lower count would remove replicas
 * that the steps until then still need:
 *
 * <pre>
 *   asked[i] = max(x[first + i], min(asked[i - 1], max over j from i to first + i - 1 of need[j]))
 *   need[j]  = the count of least replicaCost * n + shortfall(j, n)
 * </pre>
 */
final class RemovalGuard {

  private final PlanProblem problem;

  RemovalGuard(PlanProblem problem) {
    this.problem = problem;
  }

  /** Raises every count to a floor, as far as limits and budget allow. */
  SafePlan atLeast(Floor floor, SafePlan safe) {
    long affordable = problem.terms().budgetReplicaSteps().orElse(Long.MAX_VALUE) / problem.steps();
    int count = problem.fleet().limits().clamp((int) Math.min(affordable, floor.replicas()));
    if (changesNothing(safe) || Arrays.stream(safe.desired()).allMatch(each -> each >= count)) {
      return safe;
    }
    int[] desired = Arrays.stream(safe.desired()).map(each -> Math.max(each, count)).toArray();
    return safe.corrected(
        desired,
        new Correction(floor.kind(), "no fewer than %d: %s".formatted(count, floor.reason())));
  }

  /**
   * Delays scale-downs until the load has fallen. With a budget there is no delay, because the plan
   * may have spent the whole budget on other steps.
   */
  SafePlan untilTheLoadHasFallen(SafePlan safe) {
    boolean budgeted = problem.terms().budgetReplicaSteps().isPresent();
    if (safe.plan().isEmpty() || changesNothing(safe) || budgeted || problem.actsAtOnce()) {
      return safe;
    }
    int[] desired = safe.desired().clone();
    int before = problem.fleet().start();
    for (int i = 0; i < desired.length; i++) {
      if (desired[i] < before) {
        desired[i] = Math.max(desired[i], Math.min(before, needed(i, before)));
      }
      before = desired[i];
    }
    int first = Arrays.mismatch(desired, safe.desired());
    if (first < 0) {
      return safe;
    }
    int kept = desired[first] - safe.desired()[first];
    String reason = "%d stay until the load has fallen".formatted(kept);
    return safe.corrected(desired, new Correction(Correction.Kind.REMOVAL, reason));
  }

  private static boolean changesNothing(SafePlan safe) {
    return safe.plan().filter(Plan::changesNothing).isPresent();
  }

  /** Returns the replicas needed from a step until an addition requested in it would serve. */
  private int needed(int step, int most) {
    int needed = 0;
    for (int j = step; j < step + problem.firstStep(); j++) {
      needed = Math.max(needed, cheapest(j, most));
    }
    return needed;
  }

  /** The cost of a step is convex in its count, so bisection finds the cheapest one. */
  private int cheapest(int step, int most) {
    int low = 0;
    int high = most;
    while (low < high) {
      int count = (low + high + 1) / 2;
      if (cost(step, count - 1) <= cost(step, count)) {
        high = count - 1;
      } else {
        low = count;
      }
    }
    return low;
  }

  private double cost(int step, int count) {
    return problem.replica().costPerHour() * count + StepShortfall.costOf(problem, step, count);
  }
}
