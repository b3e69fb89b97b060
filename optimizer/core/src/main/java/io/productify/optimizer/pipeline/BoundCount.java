package io.productify.optimizer.pipeline;

import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.binding.BindingLimits;
import io.productify.optimizer.plan.engine.binding.Limit;
import io.productify.optimizer.plan.safety.SafePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Names the limits that keep the first count of a plan from the one that the load needs. */
final class BoundCount {

  /** Prices leave less of a load unserved than this factor, so only a limit explains more. */
  private static final double FAR = 1.25;

  private final PlanProblem problem;
  private final SafePlan safe;
  private final int count;
  private final int needed;

  private BoundCount(PlanProblem problem, int step, SafePlan safe) {
    this.problem = problem;
    this.safe = safe;
    this.count = safe.raw()[0];
    this.needed =
        problem.countFor(Proportional.coveredInMostCases(problem.workload().coverage()[step]));
  }

  /** Returns the part of a reason that names them; empty if none binds. */
  static String remarks(PlanProblem problem, int step, SafePlan safe, int min) {
    BoundCount bound = new BoundCount(problem, step, safe);
    List<String> limits = bound.needed > bound.count ? bound.upper() : bound.lower(step, min);
    return limits.isEmpty() || safe.plan().isEmpty()
        ? ""
        : "; %s, the load needs %d".formatted(String.join(" and ", limits), bound.needed);
  }

  private List<String> upper() {
    Fleet fleet = problem.fleet();
    List<String> limits = new ArrayList<>();
    if (count >= fleet.limits().ceiling() && fleet.limits().max() > 0 && binds(Limit.MAX)) {
      limits.add("capped at max " + fleet.limits().max());
    }
    if (count - fleet.start() - fleet.arriving() >= fleet.ramp().maxUp() && binds(Limit.RAMP_UP)) {
      limits.add("max_scale_up allows %d more a step".formatted(fleet.ramp().maxUp()));
    }
    long budget = problem.terms().budgetReplicaSteps().orElse(Long.MAX_VALUE);
    if (budget / problem.steps() < needed && binds(Limit.BUDGET)) {
      limits.add(
          String.format(
              Locale.ROOT,
              "cost_budget_per_hour allows a mean of %.2f",
              (double) budget / problem.steps()));
    }
    return limits;
  }

  /**
   * A schedule or a reset count can lie above the minimum of the policy, and has its own remark.
   */
  private List<String> lower(int step, int min) {
    Fleet fleet = problem.fleet();
    if (needed == count) {
      return List.of();
    }
    if (count <= fleet.limits().min()) {
      return List.of((count <= min ? "held at min " : "held at ") + count);
    }
    boolean fastest = fleet.start() - count >= (long) fleet.ramp().maxDown() * step;
    return fastest && binds(Limit.RAMP_DOWN)
        ? List.of("max_scale_down allows %d fewer a step".formatted(fleet.ramp().maxDown()))
        : List.of();
  }

  /** Beside the cost of a huge shortfall, the price of one replica is lost in the rounding. */
  private boolean binds(Limit limit) {
    return needed > FAR * count + 1
        || safe.plan()
            .filter(plan -> BindingLimits.of(problem, plan).contains(limit.label()))
            .isPresent();
  }
}
