package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.engine.policy.Limits;
import java.util.Arrays;

/**
 * The lowest and highest count that a plan can reach at each step within limits, ramp and startup
 * delay.
 *
 * <pre>
 *   lowest[t]  = max(min, lowest[t-1]  + arriving[t] - maxDown)
 *   highest[t] = min(max, highest[t-1] + arriving[t] + (t >= first ? maxUp : 0))
 * </pre>
 *
 * @param lowest lowest count of each step
 * @param highest highest count of each step
 * @param terminalFloor least count of the last step: enough for its expected demand, as far as this
 *     can be reached, and at least the lowest allowed count
 */
public record CountEnvelope(int[] lowest, int[] highest, int terminalFloor) {

  /** Returns the envelope of a problem. */
  public static CountEnvelope of(PlanProblem problem) {
    int steps = problem.steps();
    Limits limits = problem.fleet().limits();
    int[] lowest = new int[steps];
    int[] highest = new int[steps];
    lowest[0] = problem.fleet().start();
    highest[0] = problem.fleet().start();
    for (int t = 1; t < steps; t++) {
      int arriving = problem.arrivingAt(t);
      lowest[t] = Math.max(limits.min(), lowest[t - 1] + arriving - problem.maxDown());
      highest[t] = cappedSum(limits.ceiling(), highest[t - 1], arriving + problem.maxUp(t));
    }
    int need = problem.countFor(problem.workload().demand()[steps - 1]);
    int floor = Math.max(limits.min(), Math.min(need, highest[steps - 1]));
    return new CountEnvelope(lowest, highest, floor);
  }

  private static int cappedSum(int ceiling, int a, int b) {
    return (int) Math.min(ceiling, (long) a + b);
  }

  /**
   * Returns the highest useful count: more replicas would have nothing to serve at any step. With a
   * separate queue the count covers the highest demand of a step and all queue work waiting in it.
   */
  public int usefulCount(PlanProblem problem) {
    int started = problem.fleet().start() + problem.fleet().arriving();
    int needed = problem.countFor(problem.workload().mostWork());
    return Math.max(Math.max(started, needed), terminalFloor);
  }

  /**
   * Returns the most demand units that one replica can serve in a step, above 0: its capacity, or
   * all possible work if that is less.
   */
  public double workOfOneReplica(PlanProblem problem) {
    double most = problem.workload().mostWork();
    return most > 0 ? Math.min(most, problem.replica().capacity()) : problem.replica().capacity();
  }

  /**
   * Returns the plan with the fewest replica-steps that keeps limits and ramp and reaches the
   * terminal floor.
   */
  public int[] smallestPlan(PlanProblem problem) {
    int[] counts = lowest.clone();
    int last = counts.length - 1;
    counts[last] = Math.max(counts[last], terminalFloor);
    for (int t = last - 1; t > 0; t--) {
      int reachesNext = counts[t + 1] - problem.arrivingAt(t + 1) - problem.maxUp(t + 1);
      counts[t] = Math.max(counts[t], reachesNext);
    }
    return counts;
  }

  /** Returns the replica-steps of {@link #smallestPlan}. */
  public long smallestSpend(PlanProblem problem) {
    return Arrays.stream(smallestPlan(problem)).asLongStream().sum();
  }
}
