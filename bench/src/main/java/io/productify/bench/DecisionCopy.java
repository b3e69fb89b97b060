package io.productify.bench;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.request.DecisionStamp;
import java.time.Instant;
import java.util.Locale;

/** Repeats a decision for another application and time, to fill a store. */
final class DecisionCopy {

  private DecisionCopy() {}

  /**
   * @param number tells apart the copies of one millisecond
   */
  static DecisionSummary of(DecisionSummary made, ScalingTarget target, Instant at, long number) {
    return new DecisionSummary(
        new DecisionStamp(String.format(Locale.ROOT, "%012x-%016x", at.toEpochMilli(), number), at),
        target,
        made.check(),
        made.counts(),
        made.askedBefore(),
        made.method(),
        made.answer(),
        made.load(),
        made.triggers(),
        made.reason(),
        made.error(),
        made.shadows());
  }
}
