package io.productify.optimizer.plan.engine.binding;

import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanPrice;
import io.productify.optimizer.plan.engine.PlanProblem;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the limits that bind a plan: without the limit, a cheaper plan would exist.
 *
 * <p>The check compares the plan with its neighbours, which have one replica more or less in some
 * steps. A limit binds if it alone forbids a cheaper neighbour. If only several limits together do,
 * each of them binds. For plans without prices and for plans with a separate queue, {@link
 * TouchedLimits} decides.
 */
public final class BindingLimits {

  /** Savings below this share of the plan's cost count as rounding errors. */
  private static final double ROUNDING = 1e-9;

  private static final Set<Limit> ONE_BY_ONE = EnumSet.complementOf(EnumSet.of(Limit.BUDGET));

  private final PlanProblem problem;
  private final int[] counts;
  private final NearbyPlans nearby;
  private final double noise;

  private BindingLimits(PlanProblem problem, Plan plan) {
    this.problem = problem;
    this.counts = plan.counts();
    this.nearby = new NearbyPlans(problem, counts);
    this.noise = ROUNDING * plan.price().map(PlanPrice::total).orElse(0.0);
  }

  /** Returns the names of the limits that bind a plan, in the order of {@link Limit}. */
  public static List<String> of(PlanProblem problem, Plan plan) {
    boolean priced = !plan.solution().equals(Plan.Solution.NONE);
    boolean oneStream = problem.workload().deferrable().isEmpty();
    Set<Limit> binding =
        priced && oneStream
            ? new BindingLimits(problem, plan).byPrice()
            : TouchedLimits.of(problem, plan);
    return binding.stream().map(Limit::label).toList();
  }

  private Set<Limit> byPrice() {
    double within = nearby.saving(EnumSet.noneOf(Limit.class));
    double beyond = nearby.saving(ONE_BY_ONE);
    Set<Limit> binding = EnumSet.noneOf(Limit.class);
    if (beyond > within + noise) {
      binding = alone(within);
      binding = binding.isEmpty() ? together(beyond) : binding;
    }
    if (budgetBinds()) {
      binding.add(Limit.BUDGET);
    }
    return binding;
  }

  private Set<Limit> alone(double within) {
    Set<Limit> binding = EnumSet.noneOf(Limit.class);
    for (Limit limit : ONE_BY_ONE) {
      if (nearby.saving(EnumSet.of(limit)) > within + noise) {
        binding.add(limit);
      }
    }
    return binding;
  }

  private Set<Limit> together(double beyond) {
    Set<Limit> binding = EnumSet.noneOf(Limit.class);
    for (Limit limit : ONE_BY_ONE) {
      Set<Limit> others = EnumSet.copyOf(ONE_BY_ONE);
      others.remove(limit);
      if (nearby.saving(others) < beyond - noise) {
        binding.add(limit);
      }
    }
    return binding;
  }

  /** A budget below the cheapest possible plan always binds. */
  private boolean budgetBinds() {
    long spend = Arrays.stream(counts).asLongStream().sum();
    long budget = problem.terms().budgetReplicaSteps().orElse(Long.MAX_VALUE);
    boolean near = budget - spend < counts.length;
    return spend > budget || (near && nearby.savingOfMore() > noise);
  }
}
