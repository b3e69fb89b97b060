package io.productify.optimizer.plan.engine.exact;

import io.productify.optimizer.plan.engine.CountEnvelope;
import io.productify.optimizer.plan.engine.PlanProblem;
import java.util.Arrays;

/**
 * The counts that a plan may have at each step.
 *
 * <p>Each count can be reached within the ramp, still leads to the terminal floor, and is not
 * higher than useful. So a plan can be continued from every count.
 *
 * @param lowest lowest count of each step
 * @param highest highest count of each step
 */
record CountRows(int[] lowest, int[] highest) {

  static CountRows of(PlanProblem problem) {
    CountEnvelope envelope = CountEnvelope.of(problem);
    int useful = envelope.usefulCount(problem);
    int[] highest = new int[problem.steps()];
    for (int t = 0; t < highest.length; t++) {
      highest[t] = Math.min(envelope.highest()[t], useful);
    }
    return new CountRows(envelope.smallestPlan(problem), highest);
  }

  int steps() {
    return lowest.length;
  }

  /** Returns the number of counts of a step. */
  int width(int step) {
    return highest[step] - lowest[step] + 1;
  }

  /** Returns the number of counts of all steps together. */
  long states() {
    long states = 0;
    for (int t = 0; t < lowest.length; t++) {
      states += (long) highest[t] - lowest[t] + 1;
    }
    return states;
  }

  /** Returns the replica-steps of the smallest plan. */
  long leastSpend() {
    return Arrays.stream(lowest).asLongStream().sum();
  }

  /** Returns the replica-steps of a plan beyond {@link #leastSpend}. */
  long spareSpend(int[] counts) {
    return Arrays.stream(counts).asLongStream().sum() - leastSpend();
  }

  /**
   * Returns the weight of a change in the rule for plans of the same cost.
   *
   * <p>Of such plans the one with the fewest replicas started and stopped is taken, then the one
   * with the fewest replica-steps. Both are in one number, called tie: a replica-step weighs 1, and
   * a change weighs more than all possible replica-steps together.
   */
  long changeTie() {
    return states() + 1;
  }
}
