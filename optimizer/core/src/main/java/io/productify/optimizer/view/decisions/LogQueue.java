package io.productify.optimizer.view.decisions;

import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;

/** Port: takes rows for the decision log without waiting for the database. Thread-safe. */
public interface LogQueue {

  /** Takes a decision. If too many rows wait already, it is dropped and counted. */
  void add(DecisionSummary decision);

  /** Takes the plan of a shadow engine, whose decision may not be written yet. */
  void add(ShadowPlan answer);
}
