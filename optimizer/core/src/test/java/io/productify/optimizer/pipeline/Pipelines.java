package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.HistoryMemory.HistorySettings;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Persistence;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.quality.ReadingRules;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.demand.DemandModel;
import io.productify.optimizer.plan.demand.ReplicaProfile.CostModel;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.limits.LimitsResolver;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.plan.request.StageTimer;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.time.VirtualScheduler;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Pipelines over windows made by hand, at a fixed moment. One replica holds 500 MHz and so serves
 * 100 requests a second of 0.1 s.
 */
final class Pipelines {

  static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  static final int STEP_SECONDS = 15;
  static final Allocation FALLBACK_SIZE = new Allocation(100, 16 << 20);
  private static final int POINTS = 240;
  private static final long AN_HOUR_MILLIS = 3_600_000;

  /** Switched off, and so without state. */
  static final HistoryMemory NO_HISTORY =
      new HistoryMemory(
          (target, grid) -> CompletableFuture.failedStage(new AssertionError("is switched off")),
          new HistorySettings(0, 300, 3600),
          1);

  private Pipelines() {}

  static MetricsWindow window(double... tail) {
    double[] rate = new double[POINTS];
    Arrays.fill(rate, tail[0]);
    System.arraycopy(tail, 0, rate, POINTS - tail.length, tail.length);
    double[] responseTime = new double[POINTS];
    Arrays.fill(responseTime, 0.1);
    return new MetricsWindow(
        TimeGrid.endingAt(NOW, STEP_SECONDS, POINTS),
        Map.of(Series.REQUEST_RATE, rate, Series.RESPONSE_TIME, responseTime));
  }

  static MetricsReading reading(MetricsWindow window) {
    return new MetricsReading(window, Optional.of(new Allocation(500, 256L * 1024 * 1024)));
  }

  static MetricsSource source(MetricsWindow window) {
    return query -> CompletableFuture.completedFuture(reading(window));
  }

  static PlanningPipeline pipeline(MetricsSource source) {
    return pipeline(source, List.of(new ExactEngine(), new Hold()), Runnable::run);
  }

  static PlanningPipeline pipeline(MetricsSource source, List<Engine> engines, Executor compute) {
    Committer committer = committer(Mode.SERVE, new RecordingListener());
    return pipeline(source, deciders(engines, engines.get(0), committer), compute);
  }

  /** Engines, and the fate of their plans. */
  record Deciders(EngineRegistry engines, SafetyShell shell, Committer committer) {}

  /** The first engine is the preferred one. */
  static Deciders deciders(List<Engine> engines, Engine rescue, Committer committer) {
    return new Deciders(
        new EngineRegistry(engines, EngineRegistry.Roles.only(engines.get(0).name())),
        new SafetyShell(rescue),
        committer);
  }

  /** A dispatcher over a steady load that plans in the calling thread. */
  static PlanningDispatcher dispatcher(Deciders deciders) {
    return new PlanningDispatcher(
        pipeline(source(window(250)), deciders, Runnable::run),
        new PlanningDispatcher.Bounds(100, AN_HOUR_MILLIS),
        new PlanningDispatcher.Clocks(
            () -> new DecisionStamp("id", NOW), new VirtualScheduler(Pipelines.NOW)),
        Runnable::run);
  }

  static PlanningPipeline pipeline(MetricsSource source, Deciders deciders, Executor compute) {
    return pipeline(sources(source, NO_HISTORY, app -> LocalCalendar.UTC), deciders, compute);
  }

  static PlanningPipeline pipeline(MetricsCollector.Sources sources, Deciders deciders) {
    return pipeline(sources, deciders, Runnable::run);
  }

  /** A pipeline over a steady load that is forecast by the one given. */
  static PlanningPipeline forecasting(Forecaster forecaster) {
    Engine exact = new ExactEngine();
    return pipeline(
        sources(source(window(250)), NO_HISTORY, app -> LocalCalendar.UTC),
        forecaster,
        deciders(List.of(exact), exact, committer(Mode.SERVE, new RecordingListener())),
        Runnable::run);
  }

  private static PlanningPipeline pipeline(
      MetricsCollector.Sources sources, Deciders deciders, Executor compute) {
    return pipeline(sources, new Persistence(), deciders, compute);
  }

  static PlanningPipeline pipeline(
      MetricsCollector.Sources sources,
      Forecaster forecaster,
      Deciders deciders,
      Executor compute) {
    return new PlanningPipeline(
        new PlanningSettings(
            deciders.engines(),
            Map.of(Parameter.MILP_TIME_LIMIT_MS, Await.LIMIT_MILLIS),
            STEP_SECONDS),
        collector(sources),
        new LimitsResolver(sources.calendars(), sources.signals().policies()),
        new TrackingForecaster(forecaster, 0.5, true),
        new Sizer(DemandModel.DEFAULT, CostModel.DEFAULT),
        new PlanGuard(deciders.shell()),
        new FloorPlanner(sources.calendars(), 10),
        deciders.committer(),
        compute);
  }

  static MetricsCollector collector(MetricsCollector.Sources sources) {
    return new MetricsCollector(
        sources,
        new ReadingRules("pfy_total_requests", 300),
        new MetricsCollector.Defaults(0.1, 0.05, FALLBACK_SIZE));
  }

  static Committer committer(Mode mode, DecisionListener listener) {
    return new Committer(mode, listener, new ApplicationRegistry(100, StateStore.NONE));
  }

  /** Signals without nodes and without a policy file. */
  static SignalCollector signals(SignalSource source) {
    return new SignalCollector(
        source,
        (policy, now) -> CompletableFuture.completedStage(Optional.empty()),
        new PolicyResolver(() -> PolicyCatalog.EMPTY, warning -> {}));
  }

  static MetricsCollector.Sources sources(
      MetricsSource windows, HistoryMemory histories, Function<String, LocalCalendar> calendars) {
    return sources(
        windows,
        histories,
        calendars,
        signals((target, now) -> CompletableFuture.completedStage(SignalReading.NONE)));
  }

  static MetricsCollector.Sources sources(
      MetricsSource windows,
      HistoryMemory histories,
      Function<String, LocalCalendar> calendars,
      SignalCollector signals) {
    return new MetricsCollector.Sources(
        windows, histories, calendars, signals, Objectives.Source.NONE);
  }

  static PlanRequest request(int current, Limits limits) {
    return request(current, limits, new PlanRequest.Options(60, Optional.empty(), Map.of()));
  }

  static PlanRequest request(int current, Limits limits, PlanRequest.Options options) {
    return new PlanRequest(
        ScalingTarget.of("web", "shop", "server"),
        new Check("check", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(current, 0, limits),
        options);
  }

  static Decision plan(PlanningPipeline pipeline, PlanRequest request) {
    return plan(pipeline, request, NOW);
  }

  static Decision plan(PlanningPipeline pipeline, PlanRequest request, Instant now) {
    return Recorder.NONE
        .plan(pipeline, context(pipeline.settings(), request, now))
        .toCompletableFuture()
        .join();
  }

  static PlanningContext context(PlanningSettings settings, PlanRequest request, Instant now) {
    return settings.context(
        request, new DecisionStamp("id", now), new StageTimer(() -> 0, 0, AN_HOUR_MILLIS));
  }
}
