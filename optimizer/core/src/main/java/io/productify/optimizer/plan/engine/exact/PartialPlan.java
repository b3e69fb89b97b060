package io.productify.optimizer.plan.engine.exact;

import org.jspecify.annotations.Nullable;

/**
 * The first part of a plan, up to some step.
 *
 * @param before the plan up to the step before; null at the start
 * @param count replicas at the step
 * @param tie decides between plans of the same cost: the lower one is taken, see {@link
 *     CountRows#changeTie}
 */
record PartialPlan(@Nullable PartialPlan before, int count, long tie) {

  /**
   * Compares two plans of the same cost up to the same step. The lower tie is taken, then the lower
   * count at the earliest step where they differ.
   *
   * @return below 0 if this plan is taken, above 0 if the other one is
   */
  int preferredTo(PartialPlan other) {
    int byTie = Long.compare(tie, other.tie);
    return byTie != 0 ? byTie : earliestDifference(this, other);
  }

  @SuppressWarnings("ReferenceEquality") // Both can begin with the same object.
  private static int earliestDifference(PartialPlan one, PartialPlan other) {
    int difference = 0;
    PartialPlan a = one;
    PartialPlan b = other;
    while (a != null && b != null && a != b) {
      difference = a.count() == b.count() ? difference : Integer.compare(a.count(), b.count());
      a = a.before();
      b = b.before();
    }
    return difference;
  }

  /** Returns the counts of all steps. */
  int[] counts(int steps) {
    int[] counts = new int[steps];
    int step = steps;
    for (PartialPlan plan = this; plan != null; plan = plan.before()) {
      counts[--step] = plan.count();
    }
    return counts;
  }
}
