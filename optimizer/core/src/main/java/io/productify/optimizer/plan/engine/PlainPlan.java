package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A valid plan without a search: the cheapest of a few simple candidates. Its cost is an upper
 * bound for the cheapest plan, and it is the answer if no better plan is found.
 *
 * <p>The candidates are the smallest valid plan, and proportional plans that cover 90 % and 100 %
 * of the equally likely demands. With a separate queue there are two more: one serves waiting work
 * as soon as possible, the other evenly.
 *
 * <p>Each candidate is raised at least to the smallest valid plan, and limited to the highest count
 * that the budget allows. This keeps the ramp, because the maximum or minimum of two plans within
 * the ramp is within the ramp, too.
 */
public final class PlainPlan {

  private final PlanProblem problem;
  private final int[] smallest;
  private final long budget;

  private PlainPlan(PlanProblem problem) {
    this.problem = problem;
    this.smallest = CountEnvelope.of(problem).smallestPlan(problem);
    this.budget = problem.terms().budgetReplicaSteps().orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the plan with its price.
   *
   * @param problem a problem whose budget, if any, can be kept
   */
  public static Plan of(PlanProblem problem) {
    PlainPlan plans = new PlainPlan(problem);
    return plans
        .candidates()
        .map(plans::priced)
        .min(Comparator.comparingDouble(plan -> plan.price().orElseThrow().total()))
        .orElseThrow();
  }

  private Stream<int[]> candidates() {
    int[] usual = Proportional.counts(problem, Proportional::coveredInMostCases);
    int[] whole = Proportional.counts(problem, demands -> Arrays.stream(demands).max().orElse(0));
    Stream<int[]> queued =
        problem.workload().deferrable().stream()
            .flatMap(queue -> Stream.of(atOnce(queue), evenly(queue)));
    return Stream.concat(
        Stream.of(smallest), Stream.concat(Stream.of(usual, whole), queued).map(this::affordable));
  }

  /** Returns the counts that cover 90 % of the demands and all waiting work at each step. */
  private int[] atOnce(DeferrableStream queue) {
    int[] counts = new int[problem.steps()];
    double waiting = queue.initialBacklog();
    for (int t = 0; t < counts.length; t++) {
      waiting += queue.arrivals()[t];
      double usual = Proportional.coveredInMostCases(problem.workload().coverage()[t]);
      counts[t] =
          t == 0
              ? problem.fleet().start()
              : Proportional.towards(problem, t, usual + waiting, counts[t - 1]);
      double spare = Math.max(0, problem.replica().capacity() * counts[t] - usual);
      waiting = Math.max(0, waiting - spare);
    }
    return counts;
  }

  /** Returns the counts that cover 90 % of the demands and an equal share of all queue work. */
  private int[] evenly(DeferrableStream queue) {
    double all = queue.initialBacklog() + Arrays.stream(queue.arrivals()).sum();
    double share = all / problem.steps();
    return Proportional.counts(
        problem, demands -> Proportional.coveredInMostCases(demands) + share);
  }

  private Plan priced(int[] counts) {
    return Plan.priced(problem, counts, Plan.Solution.NONE, List.of());
  }

  private int[] affordable(int[] wanted) {
    int kept = 0;
    int refused = Arrays.stream(wanted).max().orElse(0) + 1;
    int level = refused - 1;
    while (refused - kept > 1) {
      if (spend(cutOff(wanted, level)) <= budget) {
        kept = level;
      } else {
        refused = level;
      }
      level = kept + (refused - kept) / 2;
    }
    int[] counts = cutOff(wanted, kept);
    // Only replicas that arrive while the count is cut off can break the ramp.
    return keepsRamp(counts) ? counts : smallest;
  }

  private int[] cutOff(int[] wanted, int level) {
    int[] counts = new int[wanted.length];
    Arrays.setAll(counts, t -> Math.max(smallest[t], Math.min(wanted[t], level)));
    return counts;
  }

  private static long spend(int[] counts) {
    return Arrays.stream(counts).asLongStream().sum();
  }

  private boolean keepsRamp(int[] counts) {
    for (int t = 1; t < counts.length; t++) {
      int change = counts[t] - counts[t - 1] - problem.arrivingAt(t);
      if (change > problem.maxUp(t) || change < -problem.maxDown()) {
        return false;
      }
    }
    return true;
  }
}
