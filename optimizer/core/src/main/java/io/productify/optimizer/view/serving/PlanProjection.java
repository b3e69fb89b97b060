package io.productify.optimizer.view.serving;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Pause;
import java.time.Instant;
import java.util.Arrays;
import java.util.OptionalDouble;

/**
 * The next minutes as one decision sees them. The arrays of the load are empty if the engine does
 * not read it.
 *
 * @param grid beginning of each step
 * @param load expected requests per second
 * @param low requests per second that the load exceeds in 9 of 10 cases
 * @param high upper band, requests per second
 * @param needed replicas that each step needs, regardless of limits and ramp
 * @param replicas replicas that serve in each step, if the plan is followed
 * @param limits lowest and highest count, after calendar and schedule
 * @param served share of the load that these replicas are expected to serve, percent
 * @param recommended the count that would run now if earlier plans had been followed too
 * @param pause the directions that an operator has paused
 */
public record PlanProjection(
    TimeGrid grid,
    double[] load,
    double[] low,
    double[] high,
    int[] needed,
    int[] replicas,
    Limits limits,
    OptionalDouble served,
    int recommended,
    Pause pause) {

  private static final double[] NONE = {};

  /** Reads a decision. */
  public static PlanProjection of(Decision decision) {
    int[] replicas = replicas(decision);
    int steps = replicas.length;
    long start =
        TimeGrid.endingAt(decision.stamp().now(), decision.stepSeconds(), 1).endEpochSecond();
    TimeGrid grid = new TimeGrid(start, decision.stepSeconds(), steps);
    Limits limits =
        decision
            .problem()
            .map(posed -> posed.fleet().limits())
            .orElse(decision.request().counts().limits());
    if (decision.loadProblem().isEmpty()) {
      return new PlanProjection(
          grid,
          NONE,
          NONE,
          NONE,
          new int[0],
          replicas,
          limits,
          OptionalDouble.empty(),
          decision.plan().desired()[0],
          decision.parameters().pause());
    }
    PlanProblem problem = decision.loadProblem().get();
    Forecast forecast = decision.load().orElseThrow().forecast();
    double[] low = new double[steps];
    int[] needed = new int[steps];
    for (int step = 0; step < steps; step++) {
      double[] ascending = forecast.scenarios()[step];
      low[step] = Math.min(forecast.mean()[step], ascending[ascending.length / 10]);
      double[] coverage = problem.workload().coverage()[step + problem.stepsPassed()];
      needed[step] = problem.countFor(Proportional.coveredInMostCases(coverage));
    }
    return new PlanProjection(
        grid,
        Arrays.copyOf(forecast.mean(), steps),
        low,
        Arrays.copyOf(forecast.upper(), steps),
        needed,
        replicas,
        limits,
        served(forecast, replicas, problem.replica().requestsPerSecond()),
        decision.recommended(),
        decision.parameters().pause());
  }

  /**
   * Returns the running count until new replicas serve, then the answer, then the engine's plan.
   */
  private static int[] replicas(Decision decision) {
    int[] answer = decision.plan().desired();
    int[] plan = decision.plan().wholePlan();
    Pause pause = decision.parameters().pause();
    int passed = decision.problem().map(PlanProblem::stepsPassed).orElse(0);
    int startup = decision.served().first() - passed;
    int floor = decision.served().highestFloor().isPresent() ? answer[answer.length - 1] : 0;
    int[] replicas = new int[Math.max(plan.length - passed, startup + answer.length)];
    for (int step = 0; step < replicas.length; step++) {
      if (step < startup) {
        replicas[step] = decision.request().counts().current();
      } else if (step < startup + answer.length) {
        replicas[step] = answer[step - startup];
      } else {
        Instant time = decision.stamp().now().plusSeconds((long) step * decision.stepSeconds());
        replicas[step] =
            pause.allowed(replicas[step - 1], Math.max(floor, plan[step + passed]), time);
      }
      // Removed replicas stop at once.
      replicas[step] =
          step < answer.length ? Math.min(replicas[step], answer[step]) : replicas[step];
    }
    return replicas;
  }

  private static OptionalDouble served(Forecast forecast, int[] replicas, double perReplica) {
    double load = 0;
    double missed = 0;
    for (int step = 0; step < replicas.length; step++) {
      for (double rate : forecast.scenarios()[step]) {
        load += rate;
        missed += Math.max(0, rate - replicas[step] * perReplica);
      }
    }
    double served = load > 0 ? 100 * (1 - missed / load) : 100;
    return Double.isFinite(served) ? OptionalDouble.of(served) : OptionalDouble.empty();
  }

  public double replicaHours() {
    return Arrays.stream(replicas).asDoubleStream().sum() * grid.stepSeconds() / 3600;
  }

  /** Returns the step that contains a moment; the first or last one for a moment outside. */
  int stepAt(long epochSecond) {
    long step = (epochSecond - grid.startEpochSecond()) / grid.stepSeconds();
    return (int) Math.max(0, Math.min(grid.length() - 1, step));
  }

  /**
   * Returns the step that explains the plan: the first with the most replicas if the count rises,
   * with the fewest if it only falls, else the one that needs most.
   */
  public int decisiveStep(int running) {
    int most = firstHighest(replicas, 1);
    int fewest = firstHighest(replicas, -1);
    if (replicas[most] > running) {
      return most;
    }
    return replicas[fewest] < running ? fewest : firstHighest(needed, 1);
  }

  private static int firstHighest(int[] counts, int sign) {
    int found = 0;
    for (int step = 1; step < counts.length; step++) {
      found = sign * counts[step] > sign * counts[found] ? step : found;
    }
    return found;
  }

  /** Tells whether the expected load exceeds the capacity of the highest count. */
  boolean exceedsMax(double perReplica) {
    return Arrays.stream(load).anyMatch(rate -> rate > limits.ceiling() * perReplica);
  }
}
