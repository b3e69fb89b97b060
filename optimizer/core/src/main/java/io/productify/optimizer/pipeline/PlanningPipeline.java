package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.pipeline.PlanGuard.Guarded;
import io.productify.optimizer.pipeline.PlanSolver.Solved;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.learning.Lesson;
import io.productify.optimizer.plan.limits.EffectiveLimits;
import io.productify.optimizer.plan.limits.LimitsResolver;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.state.ApplicationState;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * Answers a planning request. Each line of {@link #decide} is a stage: it reads the state of the
 * application and returns a value, and only the last one changes that state.
 *
 * @param settings engines and parameters
 * @param compute threads for the stages after the metrics, one a core
 */
public record PlanningPipeline(
    PlanningSettings settings,
    MetricsCollector collector,
    LimitsResolver resolver,
    TrackingForecaster forecaster,
    Sizer sizer,
    PlanGuard guard,
    FloorPlanner floors,
    Committer committer,
    Executor compute) {

  /**
   * Returns the decision. Fails with {@code MetricsUnavailableException} without metrics, and with
   * {@code InvalidCapacityException} if the size of a replica is unusable. A recorder sees the
   * loaded state.
   */
  public CompletionStage<Decision> plan(
      PlanningContext asked, UnaryOperator<ApplicationState> loaded) {
    MetricsSource source = collector.sources().windows();
    PlanningContext configured =
        SettingsInForce.configured(asked, committer.mode(), resolver, source);
    configured.begin(Stage.METRICS);
    return committer
        .load(configured)
        .thenApply(loaded)
        .thenCompose(state ->
            collector.collectMetrics(
                SettingsInForce.of(configured, state.learned(), source), state))
        .whenComplete((_, _) -> configured.timer().enter(Stage.QUEUE))
        .thenApplyAsync(read -> decide(read.context(), read), compute);
  }

  private Decision decide(PlanningContext context, CollectedMetrics read) {
    EffectiveLimits limits = resolver.resolveLimits(context, read.state().lastCount());
    Optional<Lesson> lesson = CapacityLearning.learn(context, read, limits);
    Optional<ExpectedLoad> load = forecaster.forecast(context, read, lesson);
    PlanProblem problem = sizer.size(context, read, limits.fleet(), load);
    Solved solved = PlanSolver.solve(context, problem, load.isPresent());
    Guarded safe = guard.guard(context, solved, load, read.quality());
    Guarded plan = floors.addFloors(context, limits, load, safe).within(limits.pause());
    return committer.commit(context, read, lesson, Decision.of(context, limits, load, plan));
  }
}
