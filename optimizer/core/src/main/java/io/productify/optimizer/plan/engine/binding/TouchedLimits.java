package io.productify.optimizer.plan.engine.binding;

import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import io.productify.optimizer.plan.engine.CountEnvelope;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.Ramp;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the limits that a plan reaches although its demand asks for more, or for less.
 *
 * <p>For a plan without prices this is the demand that {@link Proportional} covers. With a separate
 * queue it is the highest demand of each step, plus the work that waits in the queue.
 */
final class TouchedLimits {

  private final PlanProblem problem;
  private final int[] counts;
  private final int[] wanted;

  private TouchedLimits(PlanProblem problem, int[] counts, int[] wanted) {
    this.problem = problem;
    this.counts = counts;
    this.wanted = wanted;
  }

  /** Returns the limits of a plan. */
  static Set<Limit> of(PlanProblem problem, Plan plan) {
    int[] counts = plan.counts();
    boolean plain = plan.solution().equals(Plan.Solution.NONE);
    int[] wanted = plain ? coveredInMostCases(problem) : bothStreams(problem, counts);
    TouchedLimits limits = new TouchedLimits(problem, counts, wanted);
    Set<Limit> touched = EnumSet.noneOf(Limit.class);
    limits.addCountLimits(touched);
    limits.addRamp(touched);
    if (!plain) {
      limits.addSums(touched);
    }
    return touched;
  }

  private static int[] coveredInMostCases(PlanProblem problem) {
    return Arrays.stream(problem.workload().coverage())
        .mapToInt(step -> problem.countFor(Proportional.coveredInMostCases(step)))
        .toArray();
  }

  private static int[] bothStreams(PlanProblem problem, int[] counts) {
    DeferrableStream queue = problem.workload().deferrable().orElseThrow();
    int[] wanted = new int[counts.length];
    double waiting = queue.initialBacklog();
    for (int t = 0; t < counts.length; t++) {
      waiting += queue.arrivals()[t];
      double covered = Arrays.stream(problem.workload().coverage()[t]).max().orElse(0);
      wanted[t] = problem.countFor(covered + waiting);
      double spare = problem.replica().capacity() * counts[t] - covered;
      waiting -= Math.min(waiting, Math.max(0, spare));
    }
    return wanted;
  }

  private void addCountLimits(Set<Limit> touched) {
    for (int t = 1; t < counts.length; t++) {
      if (counts[t] == problem.fleet().limits().min() && wanted[t] < counts[t]) {
        touched.add(Limit.MIN);
      }
      if (counts[t] == problem.fleet().limits().ceiling() && wanted[t] > counts[t]) {
        touched.add(Limit.MAX);
      }
    }
  }

  private void addRamp(Set<Limit> touched) {
    Ramp ramp = problem.fleet().ramp();
    for (int t = 1; t < counts.length; t++) {
      int change = counts[t] - counts[t - 1] - problem.arrivingAt(t);
      boolean mayRise = t >= problem.firstStep();
      if (mayRise && change == ramp.maxUp() && wanted[t] > counts[t]) {
        touched.add(Limit.RAMP_UP);
      }
      if (change == -ramp.maxDown() && wanted[t] < counts[t]) {
        touched.add(Limit.RAMP_DOWN);
      }
    }
  }

  private void addSums(Set<Limit> touched) {
    long spend = Arrays.stream(counts).asLongStream().sum();
    long left = problem.terms().budgetReplicaSteps().orElse(Long.MAX_VALUE) - spend;
    // A rest that is too small for a replica in each step that lacks one may not be worth a start.
    long lacking =
        IntStream.range(problem.firstStep(), counts.length)
            .filter(t -> counts[t] < Math.min(wanted[t], problem.fleet().limits().ceiling()))
            .count();
    if (left <= 0 || left < lacking) {
      touched.add(Limit.BUDGET);
    }
    int floor = CountEnvelope.of(problem).terminalFloor();
    int last = counts.length - 1;
    if (last > 0 && counts[last] == floor && counts[last - 1] < floor) {
      touched.add(Limit.TERMINAL);
    }
  }
}
