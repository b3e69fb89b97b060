package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.AssistGuard;
import io.productify.optimizer.plan.safety.ContentionGuard;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.PauseGuard;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import io.productify.optimizer.plan.safety.SafetyShell;
import java.util.Optional;
import java.util.stream.Stream;

/** The stage {@code guard}: passes the plan of an engine through the safety rules. */
public record PlanGuard(SafetyShell shell) {

  /** A safe plan, its problem, and the steps of it that are answered. */
  record Guarded(PlanProblem problem, ServedSteps served, SafePlan plan) {

    Guarded within(PauseGuard pause) {
      return new Guarded(problem, served, pause.apply(plan));
    }
  }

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
    Optional<Floor> doubt =
        load.flatMap(expected -> expected.collected().load().quality().doubt())
            .or(quality::doubt)
            .map(why -> Floor.inDoubt(problem.fleet(), why));
    ServedSteps served =
        new ServedSteps(
            context.horizon().firstStep(),
            context.horizon().answerSteps(),
            problem.workload().demand()[0] > 0 || context.request().check().demandPresent(),
            Stream.concat(
                    doubt.stream(),
                    load.stream()
                        .flatMap(expected ->
                            Stream.concat(
                                expected.lesson().floors().stream(),
                                Stream.of(
                                    ScaleToZero.forNewRequests(context.request(), expected)))))
                .toList(),
            context.orderSteps());
    // The rescue engine gets the time that is left.
    PlanProblem inTime = problem.withTimeLimit(context.solverTimeLimit());
    int most =
        load.map(expected -> expected.lesson().next().safety().contention())
            .map(contention -> contention.most(context.now().getEpochSecond()))
            .orElse(Integer.MAX_VALUE);
    SafePlan safe =
        new ContentionGuard(most, context.parameters().typedRamp().maxDown())
            .apply(shell.admit(solved.proposal(), inTime, served), problem.fleet(), served);
    return new Guarded(
        problem,
        served,
        context
            .request()
            .reported()
            .assist()
            .filter(any -> load.isPresent() || safe.fallback())
            .map(assist ->
                new AssistGuard(assist.minimum(), highestMinimum(load))
                    .withoutTheReplicasOfOthers(safe, problem, served))
            .orElse(safe));
  }

  private static int highestMinimum(Optional<ExpectedLoad> load) {
    return load.map(ExpectedLoad::lesson)
        .filter(lesson -> lesson.quality().has(DataQuality.Defect.INCIDENT))
        .map(lesson -> lesson.floors().stream().mapToInt(Floor::replicas).max().orElse(0))
        .orElse(Integer.MAX_VALUE);
  }
}
