package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.prometheus.PrometheusSignals;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.HistoryMemory.HistorySettings;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.ObjectivesCache;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.load.quality.ReadingRules;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.FloorPlanner;
import io.productify.optimizer.pipeline.MetricsCollector;
import io.productify.optimizer.pipeline.PlanGuard;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.pipeline.Sizer;
import io.productify.optimizer.pipeline.TrackingForecaster;
import io.productify.optimizer.plan.demand.ReplicaProfile.CostModel;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.limits.LimitsResolver;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Builds the stages of planning from the configuration. */
public record Wiring(OptimizerConfig config) {

  public PlanningDispatcher.Bounds bounds() {
    return new PlanningDispatcher.Bounds(config.maxQueuedRequests(), config.requestTimeoutMs());
  }

  public PlanningSettings settings(EngineRegistry engines) {
    return new PlanningSettings(
        engines, parameters(config), PrometheusWiring.window(config).stepSeconds());
  }

  public PlanningPipeline pipelineOn(
      Executor compute,
      PlanningSettings settings,
      MetricsCollector collector,
      Forecaster forecaster,
      SafetyShell shell,
      Committer committer) {
    CostModel costs =
        new CostModel(
            new CostModel.Coefficients(config.costCpuCapacity(), config.costMemCapacity()),
            new CostModel.Coefficients(config.costCpuMhzHour(), config.costMemGbHour()));
    return new PlanningPipeline(
        settings,
        collector,
        new LimitsResolver(
            collector.sources().calendars(), collector.sources().signals().policies()),
        new TrackingForecaster(forecaster, config.driftRefitThreshold(), config.surgeGuard()),
        new Sizer(PrometheusWiring.demandModel(config), costs),
        new PlanGuard(shell),
        new FloorPlanner(collector.sources().calendars(), config.servingCapacity()),
        committer,
        compute);
  }

  /**
   * Reads the planning parameters.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the key
   */
  static Map<Parameter, Object> parameters(OptimizerConfig config) {
    Map<Parameter, Object> parameters = new EnumMap<>(Parameter.class);
    for (Parameter parameter : OptimizerConfig.PlanKeys.PARAMETERS) {
      String key = OptimizerConfig.PlanKeys.of(parameter);
      config
          .plan()
          .getOrDefault(key, Optional.empty())
          .ifPresent(text -> parameters.put(parameter, accepted(parameter, "plan." + key, text)));
    }
    Parameter level = Parameter.SERVICE_LEVEL;
    config
        .serviceLevel()
        .ifPresent(text -> parameters.put(level, accepted(level, "service-level", text)));
    Parameter days = Parameter.SERVICE_LEVEL_WINDOW_DAYS;
    config
        .serviceLevelWindowDays()
        .ifPresent(text -> parameters.put(days, accepted(days, "service-level-window-days", text)));
    return parameters;
  }

  private static Object accepted(Parameter parameter, String key, String text) {
    try {
      return parameter.accept(text.strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("optimizer." + key + " " + e.getMessage());
    }
  }

  public Objectives.Source objectives(PrometheusSignals signals) {
    return config.onlyTestData()
        ? Objectives.Source.NONE
        : new ObjectivesCache(signals, config.servingCapacity());
  }

  public MetricsCollector collector(
      MetricsSource source,
      Calendars calendars,
      SignalCollector signals,
      Objectives.Source objectives) {
    return new MetricsCollector(
        new MetricsCollector.Sources(
            source, histories(source), calendars::forApp, signals, objectives),
        new ReadingRules(
            PrometheusWiring.series(config).requestCounter(), config.stalenessSeconds()),
        new MetricsCollector.Defaults(
            config.defaultResponseTimeSeconds(),
            PrometheusWiring.demandModel(config).weightOf(Series.REQUEST_RATE),
            new Allocation(config.fallbackCpuAlloc(), config.fallbackMemAlloc())));
  }

  public SignalCollector signalCollector(
      SignalSource signals, SignalCollector.NodeTargets nodes, Consumer<String> warnings) {
    Supplier<PolicyCatalog> policies =
        config.policyFile().map(PolicyFile::at).orElse(() -> PolicyCatalog.EMPTY);
    return new SignalCollector(signals, nodes, new PolicyResolver(policies, warnings));
  }

  private HistoryMemory histories(MetricsSource source) {
    HistorySource histories =
        source instanceof HistorySource both
            ? both
            : (target, grid) -> CompletableFuture.completedStage(new MetricsWindow(grid, Map.of()));
    HistorySettings settings =
        new HistorySettings(
            config.daySeconds() < LocalCalendar.DAY_SECONDS ? 0 : config.historyDays(),
            config.historyStepSeconds(),
            config.historyRefreshSeconds());
    return new HistoryMemory(histories, settings, config.servingCapacity(), histories.patience());
  }

  public Calendars calendars() {
    return Calendars.of(config);
  }
}
