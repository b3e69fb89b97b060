package io.productify.optimizer.telemetry;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.MadeDecisions;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.binding.Limit;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.plan.safety.SafePlan.EngineFault;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.serving.ServingStates;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class DecisionMetricsTest {

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final DecisionMetrics metrics = metricsIn(meters);

  private static DecisionMetrics metricsIn(MeterRegistry meters) {
    return new DecisionMetrics(
        meters,
        new SmallRyeConfigBuilder()
            .withMapping(OptimizerConfig.class)
            .withSources(
                new PropertiesConfigSource(Map.of("optimizer.serving-capacity", "2"), "test", 100))
            .build()
            .getConfigMapping(OptimizerConfig.class),
        new EngineRegistry(
            List.of(new Hold(), new Proportional()),
            new EngineRegistry.Roles("hold", Optional.empty(), Set.of("proportional"))),
        new ServingStates(2, new ApplicationRegistry(2, StateStore.NONE)));
  }

  private static PlanRequest request(String app) {
    return request("web", app);
  }

  private static PlanRequest request(String group, String app) {
    return new PlanRequest(
        ScalingTarget.of(group, app, "server"),
        new Check("check", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(1, 0, new Limits(1, 10)),
        new PlanRequest.Options(60, Optional.empty(), Map.of()));
  }

  private static Decision answer(PlanRequest request, int... desired) {
    return MadeDecisions.of(request, Instant.EPOCH, MadeDecisions.plan(desired));
  }

  private static Decision answer(
      boolean fallback, List<Correction> corrections, Plan.Note... notes) {
    int[] desired = {3};
    Plan plan = new Plan(desired, Optional.empty(), Plan.Solution.NONE, List.of(notes));
    SafePlan safe =
        new SafePlan(desired, desired, Optional.of(plan), fallback, corrections, List.of());
    return MadeDecisions.of(request("shop"), Instant.EPOCH, safe);
  }

  private static ShadowPlan planned(String app, int... desired) {
    return shadow(app, ShadowPlan.Outcome.PLANNED, Arrays.stream(desired).boxed().toList());
  }

  private static ShadowPlan shadow(String app, ShadowPlan.Outcome outcome, List<Integer> planned) {
    return new ShadowPlan(
        "id", ScalingTarget.of("web", app, "server"), "proportional", outcome, planned, "", 1);
  }

  private double counter(String name, String... tags) {
    return meters.get(name).tags(tags).counter().count();
  }

  private double gauge(String name, String app) {
    return meters.get("pfy_optimizer_" + name).tag("app", app).gauge().value();
  }

  @Test
  void tellsTheLatestDecisionOfEachApplication() {
    metrics.decided(answer(request("shop"), 3, 4));
    metrics.decided(answer(request("blog"), 7));
    assertThat(gauge("desired_replicas", "shop")).isEqualTo(3);
    metrics.decided(answer(request("shop"), 5));
    assertThat(gauge("desired_replicas", "shop")).isEqualTo(5);
    assertThat(gauge("desired_replicas", "blog")).isEqualTo(7);
    assertThat(gauge("demand", "shop")).isNaN();
  }

  @Test
  void twoGroupsWithAnApplicationOfOneNameBothShow() {
    metrics.decided(answer(request("web", "shop"), 3));
    metrics.decided(answer(request("", "shop"), 5));
    assertThat(desired("web")).isEqualTo(3);
    assertThat(desired("")).isEqualTo(5);
  }

  private double desired(String group) {
    return meters
        .get("pfy_optimizer_desired_replicas")
        .tags("app", "shop", "group", group)
        .gauge()
        .value();
  }

  @Test
  void anApplicationHasOneRegimeAndLosesItWithItsOtherSeries() {
    metrics.decided(answer(request("shop"), 3));
    metrics.decided(answer(request("shop"), 4));
    assertThat(meters.find("pfy_optimizer_regime_info").gauges()).hasSize(1);
    assertThat(meters.get("pfy_optimizer_regime_info").tag("regime", "unknown").gauge().value())
        .isEqualTo(1);
    int series = meters.getMeters().size();
    metrics.decided(answer(request("blog"), 1));
    metrics.decided(answer(request("wiki"), 1));
    metrics.decided(answer(request("news"), 1));
    assertThat(meters.find("pfy_optimizer_regime_info").tag("app", "shop").gauge()).isNull();
    assertThat(meters.find("pfy_optimizer_band_coverage_ratio").tag("app", "shop").gauge())
        .isNull();
    // Two applications are kept, so there are the gauges of one more than at the start.
    int ofOne =
        (int)
            meters.getMeters().stream().filter(m -> "news".equals(m.getId().getTag("app"))).count();
    assertThat(meters.getMeters()).hasSize(series + ofOne);
    assertThat(ofOne).as("as docs/reference/metrics.md says").isEqualTo(42);
  }

  @Test
  void requestsWithoutMetricsLackTheRequestRate() {
    metrics.failed(failed(new IllegalStateException("a bug")));
    assertThat(counter("pfy_optimizer_missing_series", "series", "request_rate")).isZero();
    metrics.failed(failed(new MetricsUnavailableException("empty", List.of("pfy_requests"))));
    assertThat(counter("pfy_optimizer_missing_series", "series", "request_rate")).isEqualTo(1);
    assertThat(counter("pfy_optimizer_missing_series", "series", "queue_waiting")).isZero();
  }

  private static DecisionSummary failed(Throwable cause) {
    return MadeDecisions.failed(request("shop"), Instant.EPOCH, cause);
  }

  @Test
  void allStagesTogetherAreTheTotal() {
    metrics.timed(Map.of(Stage.METRICS, 20.0, Stage.SOLVE, 30.0));
    assertThat(
            meters.get("pfy_optimizer_stage").tag("stage", "total").timer().totalTime(MILLISECONDS))
        .isEqualTo(50);
    assertThat(
            meters.get("pfy_optimizer_stage").tag("stage", "solve").timer().totalTime(MILLISECONDS))
        .isEqualTo(30);
  }

  /** An answer holds windows, scenarios and the long history: 26 kB and more an application. */
  @Test
  void keepsNumbersAndNotTheAnswer() {
    int[] desired = {3};
    metrics.decided(answer(request("shop"), desired));
    desired[0] = 9;
    assertThat(gauge("desired_replicas", "shop")).isEqualTo(3);
  }

  @Test
  void theLeastRecentlyServedApplicationLosesItsSeries() {
    metrics.decided(answer(request("shop"), 1));
    metrics.decided(answer(request("blog"), 1));
    metrics.decided(answer(request("shop"), 1));
    metrics.decided(answer(request("wiki"), 1));
    assertThat(meters.find("pfy_optimizer_desired_replicas").tag("app", "blog").gauge()).isNull();
    assertThat(gauge("desired_replicas", "shop")).isEqualTo(1);
    assertThat(gauge("desired_replicas", "wiki")).isEqualTo(1);
  }

  /** The service has such a registry. */
  @Test
  void anApplicationLosesAndRegainsItsSeriesInACompositeRegistry() {
    DecisionMetrics composite = metricsIn(new CompositeMeterRegistry().add(meters));
    List.of("shop", "blog", "wiki").forEach(app -> composite.decided(answer(request(app), 1)));
    assertThat(meters.find("pfy_optimizer_desired_replicas").tag("app", "shop").gauge()).isNull();

    composite.decided(answer(request("shop"), 4));
    assertThat(gauge("desired_replicas", "shop")).isEqualTo(4);
  }

  @Test
  void everyCounterIsThereFromTheStartAtZero() {
    for (Correction.Kind kind : Correction.Kind.values()) {
      assertThat(counter("pfy_safety_corrections", "kind", kind.name().toLowerCase(Locale.ROOT)))
          .isZero();
    }
    for (String engine : List.of("hold", "proportional")) {
      assertThat(counter("pfy_ml_engine_fallback", "engine", engine)).isZero();
    }
    for (String kind : List.of("budget_relaxed", "solver_late")) {
      assertThat(counter("pfy_optimizer_plan_remarks", "kind", kind)).isZero();
    }
    for (String outcome : List.of("planned", "failed", "dropped")) {
      assertThat(counter("pfy_shadow_plans", "engine", "proportional", "outcome", outcome))
          .isZero();
    }
    assertThat(meters.find("pfy_shadow_plans").tag("engine", "hold").counter()).isNull();
  }

  @Test
  void anAnswerThatNeededNothingRaisesNoCounter() {
    metrics.decided(answer(request("shop"), 3));
    assertThat(counter("pfy_ml_engine_fallback", "engine", "hold")).isZero();
    assertThat(counter("pfy_safety_corrections", "kind", "unusable")).isZero();
    assertThat(counter("pfy_optimizer_plan_remarks", "kind", "budget_relaxed")).isZero();
  }

  @Test
  void countsReplacedPlansByEngineAndCorrectionsAndRemarksByKind() {
    metrics.decided(
        answer(
            true,
            List.of(
                new Correction(Correction.Kind.UNUSABLE, "engine hold failed"),
                new Correction(Correction.Kind.RAMP, "the ramp changed 4 to 3")),
            Plan.Note.budgetRelaxed(9)));
    assertThat(counter("pfy_ml_engine_fallback", "engine", "hold")).isEqualTo(1);
    assertThat(counter("pfy_ml_engine_fallback", "engine", "proportional")).isZero();
    assertThat(counter("pfy_safety_corrections", "kind", "unusable")).isEqualTo(1);
    assertThat(counter("pfy_safety_corrections", "kind", "ramp")).isEqualTo(1);
    assertThat(counter("pfy_safety_corrections", "kind", "limits")).isZero();
    assertThat(counter("pfy_optimizer_plan_remarks", "kind", "budget_relaxed")).isEqualTo(1);
    assertThat(counter("pfy_optimizer_plan_remarks", "kind", "solver_late")).isZero();
  }

  @Test
  void aMereCorrectionIsNoReplacedPlan() {
    metrics.decided(
        answer(
            false, List.of(new Correction(Correction.Kind.LIMITS, "the limits changed 4 to 3"))));
    assertThat(counter("pfy_safety_corrections", "kind", "limits")).isEqualTo(1);
    assertThat(counter("pfy_ml_engine_fallback", "engine", "hold")).isZero();
  }

  /** In observe mode the answer is no fallback, and the plan was replaced all the same. */
  @Test
  void observeModeShowsBothCountsAndCountsReplacedPlans() {
    metrics.decided(MadeDecisions.observed(answer(true, List.of())));
    assertThat(gauge("desired_replicas", "shop")).isEqualTo(1);
    assertThat(gauge("planned_replicas", "shop")).isEqualTo(3);
    assertThat(counter("pfy_ml_engine_fallback", "engine", "hold")).isEqualTo(1);
  }

  @Test
  void inServeModePlannedAndDesiredAreOne() {
    metrics.decided(answer(request("shop"), 3));
    assertThat(gauge("planned_replicas", "shop")).isEqualTo(gauge("desired_replicas", "shop"));
  }

  @Test
  void countsThePlansOfAnApplicationAndThoseThatALimitHoldsBack() {
    metrics.decided(steady("shop", 3, new Limits(1, 10)));
    assertThat(counter("pfy_optimizer_plans", "app", "shop", "group", "web")).isEqualTo(1);
    for (Limit limit : Limit.values()) {
      assertThat(limited("shop", limit)).as("there from the start").isZero();
    }
    metrics.decided(steady("shop", 2, new Limits(1, 2)));
    metrics.decided(steady("blog", 5, new Limits(5, 10)));
    assertThat(counter("pfy_optimizer_plans", "app", "shop", "group", "web")).isEqualTo(2);
    assertThat(limited("shop", Limit.MAX)).isEqualTo(1);
    assertThat(limited("shop", Limit.MIN)).isZero();
    assertThat(limited("blog", Limit.MIN)).isEqualTo(1);
  }

  /** Without a load it is not known what a plan would have been without its limits. */
  @Test
  void anAnswerWhoseLimitsAreNotKnownIsNoPlanWithoutLimits() {
    metrics.decided(answer(request("shop"), 10));
    assertThat(counter("pfy_optimizer_plans", "app", "shop", "group", "web")).isZero();
    assertThat(limited("shop", Limit.MAX)).isZero();
  }

  private double limited(String app, Limit limit) {
    return counter("pfy_optimizer_plans_limited", "app", app, "limit", limit.label());
  }

  /** Returns an answer to a load that needs three replicas. */
  private static Decision steady(String app, int current, Limits limits) {
    PlanRequest request = request(app);
    return MadeDecisions.ofSteadyLoad(
        new PlanRequest(
            request.target(),
            request.check(),
            new PlanRequest.Counts(current, 0, limits),
            request.options()));
  }

  private double slo(String name) {
    return meters.get("pfy_" + name + "_ratio").tags("app", "shop", "group", "web").gauge().value();
  }

  private double requests(String name) {
    return meters.get("pfy_" + name + "_requests").tag("app", "shop").functionCounter().count();
  }

  @Test
  void showsThePromiseWhatWasServedAndWhatIsLeftOfTheErrorBudget() {
    SloStatus slo =
        new SloStatus(99.5, 7, 99.75, 0.5, false, 8000, 20, 5, 8000, 0, Optional.empty());
    metrics.decided(MadeDecisions.promising(request("shop"), slo));
    assertThat(slo("service_level")).isEqualTo(0.995);
    assertThat(slo("served")).isEqualTo(0.9975);
    assertThat(slo("error_budget_remaining")).isEqualTo(0.5);
    assertThat(requests("load")).isEqualTo(8000);
    assertThat(requests("unserved")).isEqualTo(20);
    assertThat(requests("scale_down_test_lost")).isEqualTo(5);
  }

  @Test
  void anAnswerWithoutTheLoadLeavesThePromiseAsItWas() {
    SloStatus slo =
        new SloStatus(99.5, 7, 99.75, 0.5, false, 8000, 20, 5, 8000, 0, Optional.empty());
    metrics.decided(MadeDecisions.promising(request("shop"), slo));
    metrics.decided(answer(request("shop"), 3));
    assertThat(slo("error_budget_remaining")).isEqualTo(0.5);
    assertThat(requests("load")).isEqualTo(8000);
  }

  @Test
  void whenThePromiseEndsItsGaugesAreUnknownAndItsCountersStay() {
    metrics.decided(priced());
    assertThat(slo("error_budget_remaining")).isNaN();
    assertThat(requests("load")).as("there from the start").isZero();
    SloStatus slo =
        new SloStatus(99.5, 7, 99.75, 0.5, false, 8000, 20, 5, 8000, 0, Optional.empty());
    metrics.decided(MadeDecisions.promising(request("shop"), slo));
    metrics.decided(priced());
    assertThat(slo("service_level")).isNaN();
    assertThat(slo("error_budget_remaining")).isNaN();
    assertThat(requests("load")).isEqualTo(8000);
    assertThat(requests("unserved")).isEqualTo(20);
  }

  /** Returns an answer from the load without a promised service level. */
  private static Decision priced() {
    PlanRequest request = request("shop");
    return MadeDecisions.ofSteadyLoad(
        new PlanRequest(
            request.target(),
            request.check(),
            request.counts(),
            new PlanRequest.Options(60, Optional.empty(), Map.of(Parameter.SERVICE_LEVEL, 0.0))));
  }

  @Test
  void showsWhatAShadowWouldServeAndNothingWhereItHasNoPlan() {
    metrics.decided(answer(request("shop"), 3));
    metrics.shadowed(planned("shop", 4, 5));
    assertThat(shadowGauge("shop").value()).isEqualTo(4);
    assertThat(counter("pfy_shadow_plans", "engine", "proportional", "outcome", "planned"))
        .isEqualTo(1);
    for (ShadowPlan.Outcome outcome :
        List.of(ShadowPlan.Outcome.FAILED, ShadowPlan.Outcome.DROPPED)) {
      metrics.shadowed(planned("shop", 6));
      assertThat(shadowGauge("shop").value()).isEqualTo(6);
      metrics.shadowed(shadow("shop", outcome, List.of()));
      assertThat(shadowGauge("shop").value()).as("missing is never an old count").isNaN();
      assertThat(counter("pfy_shadow_plans", "engine", "proportional", "outcome", outcome.label()))
          .isEqualTo(1);
    }
  }

  @Test
  void aShadowsGaugeLeavesWithItsApplicationAndDoesNotComeBackWithoutIt() {
    metrics.decided(answer(request("shop"), 1));
    metrics.shadowed(planned("shop", 4));
    metrics.decided(answer(request("blog"), 1));
    metrics.decided(answer(request("wiki"), 1));
    assertThat(meters.find("pfy_shadow_desired_replicas").gauge()).isNull();
    metrics.shadowed(planned("shop", 4));
    assertThat(meters.find("pfy_shadow_desired_replicas").gauge()).isNull();
    assertThat(counter("pfy_shadow_plans", "engine", "proportional", "outcome", "planned"))
        .isEqualTo(2);
  }

  private Gauge shadowGauge(String app) {
    return meters
        .get("pfy_shadow_desired_replicas")
        .tags("app", app, "engine", "proportional")
        .gauge();
  }

  /** A bug that shows at every request would bury the log. */
  @Test
  void aFaultIsLoggedOnceForEachEngineAndKind() {
    List<LogRecord> logged = new CopyOnWriteArrayList<>();
    Handler handler =
        new Handler() {
          @Override
          public void publish(LogRecord line) {
            logged.add(line);
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger logger = Logger.getLogger(DecisionMetrics.class.getName());
    logger.addHandler(handler);
    try {
      metrics.engineFailed(new EngineFault("hold", new IllegalStateException("one")));
      metrics.engineFailed(new EngineFault("hold", new IllegalStateException("two")));
      assertThat(logged).hasSize(1);
      assertThat(logged.get(0).getThrown()).hasMessage("one");
      metrics.engineFailed(new EngineFault("hold", new StackOverflowError()));
      metrics.engineFailed(new EngineFault("milp", new IllegalStateException("three")));
      assertThat(logged).hasSize(3);
    } finally {
      logger.removeHandler(handler);
    }
  }
}
