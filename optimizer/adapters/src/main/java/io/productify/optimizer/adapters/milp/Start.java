package io.productify.optimizer.adapters.milp;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.PlainPlan;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.QueueService;
import java.util.Optional;

/**
 * The starting plan of a search. It keeps every constraint, and is the answer if the search finds
 * no cheaper plan.
 *
 * <p>It must be complete, because SCIP drops an incomplete start and may then end with a trivial
 * plan.
 *
 * @param plan the plan
 * @param queueServed queue work served in each step, demand units; all zero without a separate
 *     queue
 * @param manner {@code exactly} or {@code plainly}, for the note in the plan
 */
record Start(Plan plan, double[] queueServed, String manner) {

  /** Returns the plan of an engine, or a {@link PlainPlan} if the engine finds none. */
  static Start of(PlanProblem problem, Optional<Engine> engine) {
    return engine
        .flatMap(exact -> exactly(problem, exact))
        .orElseGet(() -> of(problem, PlainPlan.of(problem), "plainly"));
  }

  private static Optional<Start> exactly(PlanProblem problem, Engine engine) {
    try {
      return Optional.of(of(problem, engine.plan(problem), "exactly"));

    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      // It has found no plan, or has a bug, which must not stop this engine.
      return Optional.empty();
    }
  }

  private static Start of(PlanProblem problem, Plan plan, String manner) {
    return new Start(plan, QueueService.cheapest(problem, plan.counts()), manner);
  }
}
