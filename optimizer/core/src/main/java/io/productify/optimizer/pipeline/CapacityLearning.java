package io.productify.optimizer.pipeline;

import io.productify.optimizer.plan.learning.Lesson;
import io.productify.optimizer.plan.limits.EffectiveLimits;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import java.util.Optional;

/** The stage {@code overload}: learns from the newest interval. Without a load it has no result. */
final class CapacityLearning {

  private CapacityLearning() {}

  static Optional<Lesson> learn(
      PlanningContext context, CollectedMetrics metrics, EffectiveLimits limits) {
    context.begin(Stage.LEARN);
    return metrics.load().map(read -> read.evidence().learn(limits.reachable(), read.load()));
  }
}
