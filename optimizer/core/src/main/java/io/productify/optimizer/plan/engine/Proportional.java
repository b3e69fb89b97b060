package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.engine.Engine.Need;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * The simplest engine: each step gets the count that covers its demand, as far as limits, ramp and
 * startup delay allow.
 *
 * <p>Of several equally likely demands it covers 90 %. It ignores prices and budget, and always
 * finds a plan.
 */
public final class Proportional implements Engine {

  private static final double COVERED_SHARE = 0.9;

  @Override
  public String name() {
    return "proportional";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.LOAD);
  }

  @Override
  public Plan plan(PlanProblem problem) {
    int[] counts = counts(problem, Proportional::coveredInMostCases);
    return Plan.priced(problem, counts, Plan.Solution.NONE, List.of());
  }

  /**
   * Returns the count for each step, as far as limits, ramp and startup delay allow.
   *
   * @param covered gives the demand to cover from the equally likely demands of a step
   */
  static int[] counts(PlanProblem problem, ToDoubleFunction<double[]> covered) {
    int[] counts = new int[problem.steps()];
    counts[0] = problem.fleet().start();
    for (int t = 1; t < counts.length; t++) {
      double demand = covered.applyAsDouble(problem.workload().coverage()[t]);
      counts[t] = towards(problem, t, demand, counts[t - 1]);
    }
    return counts;
  }

  /**
   * Returns the count for a demand, as far as limits, ramp and startup delay allow.
   *
   * @param before count of the step before
   */
  static int towards(PlanProblem problem, int step, double demand, int before) {
    int base = before + problem.arrivingAt(step);
    long highest = (long) base + problem.maxUp(step);
    long lowest = (long) base - problem.maxDown();
    int reached = (int) Math.max(0, Math.max(lowest, Math.min(highest, problem.countFor(demand))));
    return problem.fleet().limits().clamp(reached);
  }

  /** Returns the demand that covers 90 % of the equally likely demands of a step. */
  public static double coveredInMostCases(double[] coverage) {
    double[] sorted = coverage.clone();
    Arrays.sort(sorted);
    return sorted[(int) Math.ceil(COVERED_SHARE * sorted.length) - 1];
  }
}
