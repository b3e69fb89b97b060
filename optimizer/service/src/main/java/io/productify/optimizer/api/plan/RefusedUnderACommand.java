package io.productify.optimizer.api.plan;

import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.request.Command;

/**
 * A refused policy whose application must not scale up. It gets an answer in place of an error,
 * because after an error the caller would raise the count by the floors of its last plan.
 */
final class RefusedUnderACommand extends RuntimeException {

  private final transient OptimizeResponse response;

  RefusedUnderACommand(DecisionSummary refusal, Command command) {
    super(refusal.reason(), null, false, false);
    this.response = OptimizeResponse.held(refusal, command);
  }

  OptimizeResponse response() {
    return response;
  }
}
