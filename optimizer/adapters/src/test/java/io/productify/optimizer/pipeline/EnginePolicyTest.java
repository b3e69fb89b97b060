package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.adapters.milp.MilpEngine;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.Reactive;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two replicas run, and the load needs five. */
class EnginePolicyTest {

  private final List<String> warnings = new ArrayList<>();

  static List<Engine> engines() {
    return List.of(
        new MilpEngine(ExactEngine.asStarter(), () -> 0),
        new ExactEngine(),
        new Proportional(),
        new Hybrid(new ExactEngine()));
  }

  private Decision plan(Engine engine, Map<String, Object> defaults, PlanRequest.Options options) {
    PolicyCatalog file = new PolicyCatalog(defaults, Map.of(), Map.of());
    SignalCollector signals =
        new SignalCollector(
            (target, now) -> CompletableFuture.completedStage(SignalReading.NONE),
            (policy, now) -> CompletableFuture.completedStage(Optional.empty()),
            new PolicyResolver(() -> file, warnings::add));
    return Pipelines.plan(
        Pipelines.pipeline(
            Pipelines.sources(
                Pipelines.source(Pipelines.window(480)),
                Pipelines.NO_HISTORY,
                app -> LocalCalendar.UTC,
                signals),
            Pipelines.deciders(
                List.of(engine),
                engine,
                Pipelines.committer(Decision.Mode.SERVE, new RecordingListener()))),
        Pipelines.request(2, new Limits(1, 20), options));
  }

  private Decision plan(Engine engine, Map<String, Object> requested) {
    return plan(
        engine,
        Map.of(),
        new PlanRequest.Options(15, Optional.empty(), Map.of(), requested, false));
  }

  @ParameterizedTest
  @MethodSource("engines")
  void theSwitchAndTheLimitsActWithEveryEngine(Engine engine) {
    assertThat(plan(engine, Map.of()).desired()[0]).isBetween(5, 7);
    assertThat(plan(engine, Map.of("max_replicas", "3")).desired()).containsOnly(3);
    assertThat(plan(engine, Map.of("min_replicas", 9)).desired()).containsOnly(9);
    Decision off = plan(engine, Map.of("enabled", "false", "min_replicas", 9));
    assertThat(off.desired()).containsOnly(2);
    assertThat(off.noChange()).isTrue();
    assertThat(off.reason()).contains("scaling is switched off");
    assertThat(warnings).isEmpty();
  }

  @Test
  void thePolicyFileActsLikeTheRequest() {
    PlanRequest.Options plain = new PlanRequest.Options(15, Optional.empty(), Map.of());
    assertThat(plan(new ExactEngine(), Map.of("enabled", "no"), plain).desired()).containsOnly(2);
    assertThat(plan(new ExactEngine(), Map.of("max_replicas", 4), plain).desired()).containsOnly(4);
  }

  @Test
  void aSettingWithoutEffectIsNamed() {
    plan(new ExactEngine(), Map.of("scale_up_cpu_avg", 60, "node_class", "big", "pool", "a"));
    plan(new ExactEngine(), Map.of("min_replicas", 9, "max_replicas", 3));
    Map<Parameter, Object> promise =
        Map.of(Parameter.SERVICE_LEVEL, 99.0, Parameter.MAX_SCALE_UP, 3);
    plan(new Reactive(), Map.of(), new PlanRequest.Options(15, Optional.empty(), promise));
    assertThat(warnings)
        .containsExactly(
            "shop: the engine exact does not use node_class, scale_up_cpu_avg",
            "shop: min_replicas and max_replicas of the policy leave no count, and are ignored",
            "shop: the engine reactive does not use service_level");
  }

  @Test
  void aLatencyPercentWithoutItsLimitIsNamed() {
    Map<Parameter, Object> both =
        Map.of(Parameter.LATENCY_PERCENT, 99.0, Parameter.LATENCY_MS, 200.0);
    PlanRequest.Options options = new PlanRequest.Options(15, Optional.empty(), both);
    assertThatThrownBy(() -> plan(new ExactEngine(), Map.of(), options))
        .hasMessageContaining("latency_ms needs a histogram");
    assertThat(warnings).isEmpty();

    Map<Parameter, Object> alone = Map.of(Parameter.LATENCY_PERCENT, 99.0);
    plan(new ExactEngine(), Map.of(), new PlanRequest.Options(15, Optional.empty(), alone));
    assertThat(warnings).containsExactly("shop: latency_percent has no effect without latency_ms");
  }

  @Test
  void aStartupDelayWithAUnitIsRoundedUpToSteps() {
    Map<Parameter, Object> delay =
        Map.of(Parameter.STARTUP_DELAY, Parameter.STARTUP_DELAY.accept("91s"));
    Decision decision =
        plan(new ExactEngine(), Map.of(), new PlanRequest.Options(15, Optional.empty(), delay));
    assertThat(decision.parameters().startupDelaySteps()).isEqualTo(7);
  }

  @Test
  void aKeyForRefusalsOnALoadWithoutStatusesIsNamed() {
    plan(
        new ExactEngine(),
        Map.of(),
        new PlanRequest.Options(
            15, Optional.empty(), Map.of(Parameter.REFUSALS_ARE_OVERLOAD, false)));

    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("shop: refusals_are_overload has no effect");
  }
}
