package io.productify.optimizer.view.decisions;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.state.ApplicationRegistry;

/** Puts every decision and every failed request into the log, with the count answered before. */
public record DecisionRecorder(LogQueue queue, ApplicationRegistry states)
    implements DecisionListener {

  @Override
  public void decided(Decision decision) {
    add(DecisionSummary.of(decision));
  }

  @Override
  public void failed(DecisionSummary failure) {
    add(failure);
  }

  private void add(DecisionSummary row) {
    queue.add(row.withAskedBefore(states.lastAnswer(row.target())));
  }

  @Override
  public void shadowed(ShadowPlan shadow) {
    queue.add(shadow);
  }
}
