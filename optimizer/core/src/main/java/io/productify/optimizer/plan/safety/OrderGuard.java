package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.util.Arrays;

/**
 * The rule for an orchestrator that refuses orders for a while after each one, as Nomad does during
 * a deployment. A changed count is raised to the plan's highest in that time:
 *
 * <pre>
 *   asked[i] = max(asked[i], max over j from i + 1 to i + orderSteps - 1 of x[first + j])
 * </pre>
 *
 * <p>The steps until then keep this count. A scale-down is only made smaller or dropped, and a
 * count that stays is left alone: it blocks nothing.
 */
final class OrderGuard {

  private final PlanProblem problem;
  private final ServedSteps served;

  OrderGuard(PlanProblem problem, ServedSteps served) {
    this.problem = problem;
    this.served = served;
  }

  /** Applies the rule. With a budget it does not apply, because the plan may have spent it all. */
  SafePlan untilTheNextOrder(SafePlan safe) {
    boolean planned = safe.plan().filter(plan -> !plan.changesNothing()).isPresent();
    if (!planned || served.orderSteps() <= 1 || problem.terms().budgetReplicaSteps().isPresent()) {
      return safe;
    }
    int[] desired = safe.desired().clone();
    int before = problem.fleet().running();
    int free = 0;
    for (int i = 0; i < desired.length; i++) {
      if (i < free) {
        desired[i] = Math.max(desired[i], before);
      } else if (desired[i] != before) {
        int highest = highest(safe.plan().orElseThrow(), i);
        desired[i] =
            Math.max(desired[i], desired[i] < before ? Math.min(before, highest) : highest);
        free = desired[i] == before ? free : i + served.orderSteps();
      }
      before = problem.fleet().limits().clamp(desired[i]);
      desired[i] = before;
    }
    int first = Arrays.mismatch(desired, safe.desired());
    if (first < 0) {
      return safe;
    }
    String reason =
        "%d instead of %d, to last until the next change can take effect"
            .formatted(desired[first], safe.desired()[first]);
    return safe.corrected(desired, new Correction(Correction.Kind.NEXT_ORDER, reason));
  }

  /** Returns the plan's highest count in the steps that an order in {@code step} blocks. */
  private int highest(Plan plan, int step) {
    int[] counts = plan.counts();
    int end = Math.min(counts.length, served.first() + step + served.orderSteps());
    return Arrays.stream(counts, Math.min(end, served.first() + step + 1), end).max().orElse(0);
  }
}
