package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.PlanTerms;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.plan.request.StageTimer;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decisions, and requests without one, made by hand. */
public final class MadeDecisions {

  private static final PlanningSettings SETTINGS =
      new PlanningSettings(
          new EngineRegistry(List.of(new Hold()), EngineRegistry.Roles.only("hold")), Map.of(), 15);

  private MadeDecisions() {}

  /** Returns a plan that no safety rule changed. */
  public static SafePlan plan(int... desired) {
    Plan plan = new Plan(desired, Optional.empty(), Plan.Solution.NONE, List.of());
    return new SafePlan(desired, desired, Optional.of(plan), false, List.of(), List.of());
  }

  /** Returns a decision of {@code hold}, chosen by the canary, with steps of 15 s. */
  public static Decision of(PlanRequest request, Instant at, SafePlan plan) {
    return new Decision(
        request,
        new DecisionStamp("id " + plan.desired()[0], at),
        new EngineRoute("hold", EngineRoute.Origin.CANARY),
        Mode.SERVE,
        new PlanningParameters(Map.of(), Map.of()),
        15,
        new ServedSteps(1, plan.desired().length, true),
        Optional.empty(),
        Optional.empty(),
        plan,
        "a reason",
        Map.of());
  }

  /** Returns the same decision in observe mode. */
  public static Decision observed(Decision decision) {
    return decision.observed();
  }

  /** Returns the decision of {@code proportional} for a steady load that needs three replicas. */
  public static Decision ofSteadyLoad(PlanRequest request) {
    Proportional engine = new Proportional();
    return Pipelines.plan(
        Pipelines.pipeline(Pipelines.source(Pipelines.window(250)), List.of(engine), Runnable::run),
        request);
  }

  /** Returns the decision of {@link #ofSteadyLoad} with an SLO. */
  public static Decision promising(PlanRequest request, SloStatus slo) {
    Decision decision = ofSteadyLoad(request);
    PlanProblem problem = decision.problem().orElseThrow();
    PlanTerms terms = problem.terms();
    return new Decision(
        decision.request(),
        decision.stamp(),
        decision.route(),
        decision.mode(),
        decision.parameters(),
        decision.stepSeconds(),
        decision.served(),
        decision.load(),
        Optional.of(
            problem.withTerms(
                new PlanTerms(
                    terms.prices(),
                    terms.startupDelaySteps(),
                    terms.budgetReplicaSteps(),
                    terms.timeLimit(),
                    Optional.of(
                        new Headroom(new double[0], slo, List.of(), "", new double[0], 0))))),
        decision.plan(),
        decision.reason(),
        decision.stageMillis());
  }

  /** Returns a request that ended without an answer. */
  public static DecisionSummary failed(PlanRequest request, Instant at, Throwable cause) {
    StageTimer timer = new StageTimer(() -> 0, 0, 1000);
    PlanningContext context = SETTINGS.context(request, new DecisionStamp("id", at), timer);
    return DecisionSummary.ofFailure(context, Mode.SERVE, cause);
  }

  /**
   * Returns the decision of the engine {@code proportional} after five minutes of a constant load.
   */
  public static Decision ofLoad(PlanRequest request, Instant at, double requestsPerSecond) {
    double[] rates = new double[20];
    Arrays.fill(rates, requestsPerSecond);
    MetricsWindow window =
        new MetricsWindow(
            TimeGrid.endingAt(at, Pipelines.STEP_SECONDS, rates.length),
            Map.of(Series.REQUEST_RATE, rates));
    return Pipelines.plan(
        Pipelines.pipeline(Pipelines.source(window), List.of(new Proportional()), Runnable::run),
        request,
        at);
  }
}
