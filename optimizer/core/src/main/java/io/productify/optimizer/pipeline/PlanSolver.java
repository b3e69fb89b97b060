package io.productify.optimizer.pipeline;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafetyShell.Proposal;

/** The stage {@code solve}: runs the engine of the request, or without the load its stand-in. */
final class PlanSolver {

  record Solved(PlanProblem problem, Proposal proposal) {}

  private PlanSolver() {}

  static Solved solve(PlanningContext context, PlanProblem problem, boolean hasLoad) {
    context.begin(Stage.SOLVE);
    Engine engine = context.engine();
    return new Solved(
        problem, Proposal.of(hasLoad ? engine : engine.standIn().orElse(engine), problem));
  }
}
