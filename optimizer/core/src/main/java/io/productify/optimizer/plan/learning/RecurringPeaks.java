package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.Sample;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.outcomes.WindowMeans;

/**
 * Counts the rate of short peaks that recur as served. The count must cover such a peak, while the
 * capacity is learned from means of two or five minutes, which are far lower.
 */
record RecurringPeaks(WindowMeans means, CapacityLearner learner, Conditions conditions) {
  private static final int PEAK_SECONDS = 60;

  /** Proves the peak of a window that was served well, as far as it recurs. */
  void proveWithin(Sample window) {
    double peak = means.peak(PEAK_SECONDS, window.seconds() - PEAK_SECONDS, 0);
    learner.proveSpikes(
        Math.min(peak, means.recurringPeak(PEAK_SECONDS)),
        window.load(),
        window.load() / window.rate(),
        conditions);
  }

  /** Proves the peaks before the first plan, if the history shows their means as served well. */
  void proveBefore(PastCapacity history, int running) {
    learner.proveSpikes(
        means.recurringPeak(PEAK_SECONDS),
        means.recurringPeak(LatencyCapacity.STEP_SECONDS),
        Math.max(running, history.newestReplicas()),
        conditions);
  }
}
