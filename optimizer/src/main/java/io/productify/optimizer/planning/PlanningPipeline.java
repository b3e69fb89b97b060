package io.productify.optimizer.planning;

import io.productify.optimizer.engine.PlanProblem;
import io.productify.optimizer.planning.Evaluation.PlanningSettings;
import io.productify.optimizer.planning.Evaluation.Stage;
import io.productify.optimizer.planning.Forecasting.ExpectedLoad;
import io.productify.optimizer.safety.SafePlan;
import io.productify.optimizer.safety.SafetyShell;
import io.productify.optimizer.safety.SafetyShell.Proposal;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Answers a planning request: reads the load, forecasts it, plans replicas and makes the plan safe.
 * Each line of {@link #decide} is a stage.
 *
 * @param settings engines and parameters
 * @param observation reads the load
 * @param forecasting forecasts the load
 * @param sizing turns the forecast into a planning problem
 * @param shell applies the safety rules
 * @param delivery records the decision
 * @param compute threads for the stages after the read, one a core
 */
public record PlanningPipeline(
    PlanningSettings settings,
    Observation observation,
    Forecasting forecasting,
    Sizing sizing,
    SafetyShell shell,
    Delivery delivery,
    Executor compute) {

  /**
   * Returns the decision. Fails with {@code MetricsUnavailableException} without metrics, and with
   * {@code InvalidCapacityException} if the size of a replica is unusable.
   */
  CompletionStage<Decision> plan(Evaluation evaluation) {
    return delivery
        .recalled(evaluation)
        .thenCompose(known -> observation.read(known))
        .thenApplyAsync(this::decide, compute);
  }

  private Decision decide(Observation.Reading reading) {
    Evaluation evaluation = reading.evaluation();
    Optional<ExpectedLoad> load = forecasting.expect(evaluation, reading.observed());
    PlanProblem problem = sizing.problem(evaluation, load).sensing(reading.senses());
    Proposal proposal = evaluation.solve(problem);
    evaluation.begin(Stage.GUARD);
    SafePlan plan =
        shell.admit(proposal, evaluation.inTimeLeft(problem), evaluation.served(load, problem));
    reading.requireLoadUnlessRaised(plan);
    return delivery.deliver(evaluation, Decision.of(evaluation, load, problem, plan));
  }
}
