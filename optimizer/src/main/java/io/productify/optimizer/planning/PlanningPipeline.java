package io.productify.optimizer.planning;

import io.productify.optimizer.engine.PlanProblem;
import io.productify.optimizer.planning.PlanningContext.PlanningSettings;
import io.productify.optimizer.planning.PlanningContext.Stage;
import io.productify.optimizer.planning.TrackingForecaster.ExpectedLoad;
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
    MetricsCollector observation,
    TrackingForecaster forecasting,
    Sizer sizing,
    SafetyShell shell,
    Committer delivery,
    Executor compute) {

  /**
   * Returns the decision. Fails with {@code MetricsUnavailableException} without metrics, and with
   * {@code InvalidCapacityException} if the size of a replica is unusable.
   */
  CompletionStage<Decision> plan(PlanningContext context) {
    return delivery
        .recalled(context)
        .thenCompose(known -> observation.read(known))
        .thenApplyAsync(this::decide, compute);
  }

  private Decision decide(MetricsCollector.Reading reading) {
    PlanningContext context = reading.context();
    Optional<ExpectedLoad> load = forecasting.expect(context, reading.collected());
    PlanProblem problem = sizing.problem(context, load).withSignals(reading.clusterSignals());
    Proposal proposal = context.solve(problem);
    context.begin(Stage.GUARD);
    SafePlan plan =
        shell.admit(proposal, context.inTimeLeft(problem), context.served(load, problem));
    reading.requireLoadUnlessRaised(plan);
    return delivery.deliver(context, Decision.of(context, load, problem, plan));
  }
}
