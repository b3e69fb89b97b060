package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.overload.Overload;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import io.productify.optimizer.plan.safety.SafetyShell;
import java.util.Optional;

/** The stage {@code guard}: passes the plan of an engine through the safety rules. */
public record PlanGuard(SafetyShell shell) {

  /** A safe plan, its problem, and the steps of it that are answered. */
  record Guarded(PlanProblem problem, ServedSteps served, SafePlan plan) {}

  /**
   * @param quality of the inputs beside the load
   */
  Guarded guard(
      PlanningContext context,
      PlanSolver.Solved solved,
      Optional<ExpectedLoad> load,
      DataQuality quality) {
    context.begin(Stage.GUARD);
    PlanProblem problem = solved.problem();
    ServedSteps served =
        new ServedSteps(
            context.horizon().firstStep(),
            context.horizon().answerSteps(),
            problem.workload().demand()[0] > 0 || context.request().check().demandPresent(),
            load.flatMap(expected -> expected.collected().load().quality().doubt())
                .or(quality::doubt),
            load.map(expected -> expected.overload().minReplicas()).orElse(0),
            load.map(expected -> knownGood(context, problem, expected)).orElse(0),
            context.orderSteps());
    // The rescue engine gets the time that is left.
    PlanProblem inTime = problem.withTimeLimit(context.solverTimeLimit());
    return new Guarded(problem, served, shell.admit(solved.proposal(), inTime, served));
  }

  /** A count comes back in one order, unless the user has limited that. */
  private static int knownGood(PlanningContext context, PlanProblem problem, ExpectedLoad load) {
    int count = load.overload().measured().map(Overload.Findings::knownGood).orElse(0);
    return context.parameters().isScaleUpTyped()
        ? Math.min(count, problem.fleet().highestNext())
        : count;
  }
}
