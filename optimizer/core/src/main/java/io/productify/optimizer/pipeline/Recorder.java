package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Port: runs the stages of a request, and may keep their inputs for a replay. */
@FunctionalInterface
public interface Recorder {
  Recorder NONE = (stages, context) -> stages.plan(context, UnaryOperator.identity());

  CompletionStage<Decision> plan(PlanningPipeline stages, PlanningContext context);

  /** Tells whether the inputs of an application's plans are kept now. */
  default boolean records(ScalingTarget target) {
    return false;
  }
}
