package io.productify.optimizer.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.productify.optimizer.api.RequestGuard;
import io.productify.optimizer.app.config.OptimizerConfig;
import io.productify.optimizer.app.telemetry.PrometheusReadiness;
import io.productify.optimizer.demand.ReplicaProfile.CostModel;
import io.productify.optimizer.engine.EngineRegistry;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.HistoryMemory.HistorySettings;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.limits.LimitsResolver;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.HistorySource;
import io.productify.optimizer.metrics.MetricsSource;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.metrics.prometheus.PrometheusObjectives;
import io.productify.optimizer.metrics.prometheus.PrometheusSignals;
import io.productify.optimizer.objectives.Objectives;
import io.productify.optimizer.objectives.ObjectivesCache;
import io.productify.optimizer.planning.Committer;
import io.productify.optimizer.planning.FloorPlanner;
import io.productify.optimizer.planning.MetricsCollector;
import io.productify.optimizer.planning.PlanGuard;
import io.productify.optimizer.planning.PlanningDispatcher;
import io.productify.optimizer.planning.PlanningPipeline;
import io.productify.optimizer.planning.SignalCollector;
import io.productify.optimizer.planning.Sizer;
import io.productify.optimizer.planning.TrackingForecaster;
import io.productify.optimizer.quality.ReadingRules;
import io.productify.optimizer.recorded.RecordedMetricsSource;
import io.productify.optimizer.request.Parameter;
import io.productify.optimizer.request.PlanningSettings;
import io.productify.optimizer.safety.SafetyShell;
import io.productify.optimizer.serving.ServingStates;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.time.Scheduler;
import io.productify.optimizer.time.SystemScheduler;
import io.vertx.mutiny.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.health.Readiness;

/** Builds the dispatcher and the stages of planning from the configuration. */
@ApplicationScoped
class Wiring {

  private final OptimizerConfig config;

  Wiring(OptimizerConfig config) {
    this.config = config;
  }

  @Produces
  @Singleton
  Clock clock() {
    return config
        .testClockFile()
        .filter(file -> config.onlyTestData())
        .map(file -> new FileClock(Path.of(file)).withZone(ZoneOffset.UTC))
        .orElseGet(Clock::systemUTC);
  }

  @Produces
  @Singleton
  Scheduler scheduler(Clock clock) {
    return new SystemScheduler(clock);
  }

  @Produces
  @Singleton
  RequestGuard.Tokens tokens() {
    return new RequestGuard.Tokens(Secrets.tokens(config));
  }

  @Produces
  @Singleton
  MetricsSource metricsSource(Vertx vertx, @Readiness PrometheusReadiness contact, Clock clock) {
    if (config.onlyTestData()) {
      return new RecordedMetricsSource(PrometheusWiring.recorded(config), clock.instant());
    }
    return new PrometheusMetricsSource(
        vertx,
        PrometheusWiring.prometheus(config),
        PrometheusWiring.signals(config),
        contact::answered);
  }

  void close(@Disposes MetricsSource source) throws Exception {
    if (source instanceof AutoCloseable closeable) {
      closeable.close();
    }
  }

  /**
   * The threads of planning.
   *
   * @param compute forecast and plan; the dispatcher limits their queue
   * @param late one thread that answers requests after their time limit
   */
  record Threads(ThreadPoolExecutor compute, ExecutorService late) {}

  @Produces
  @Singleton
  Threads threads() {
    if (config.computeThreads() < 0) {
      throw new IllegalArgumentException(
          "optimizer.compute-threads must be at least 0, was " + config.computeThreads());
    }
    int count =
        config.computeThreads() > 0
            ? config.computeThreads()
            : Runtime.getRuntime().availableProcessors();
    // A timer of the JDK starts the late thread, and does not know the class loader of the service.
    ClassLoader classes = Thread.currentThread().getContextClassLoader();
    return new Threads(
        new ThreadPoolExecutor(count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>()),
        Executors.newSingleThreadExecutor(
            task -> {
              Thread thread = new Thread(task, "late");
              thread.setContextClassLoader(classes);
              return thread;
            }));
  }

  void close(@Disposes Threads threads) {
    threads.compute().shutdownNow();
    threads.late().shutdownNow();
  }

  @Produces
  @Singleton
  PlanningDispatcher dispatcher(
      PlanningPipeline pipeline,
      Threads threads,
      Clock clock,
      Scheduler scheduler,
      MeterRegistry meters) {
    PlanningDispatcher dispatcher =
        new PlanningDispatcher(
            pipeline,
            bounds(),
            new PlanningDispatcher.Clocks(DecisionWiring.stamps(clock), scheduler),
            threads.late());
    Gauge.builder("pfy_optimizer_requests_under_way", dispatcher, PlanningDispatcher::underWay)
        .description("different planning requests that are not answered yet")
        .register(meters);
    Gauge.builder(
            "pfy_optimizer_queue_depth", threads.compute(), compute -> compute.getQueue().size())
        .description("planning requests that wait for a thread")
        .register(meters);
    return dispatcher;
  }

  PlanningDispatcher.Bounds bounds() {
    return new PlanningDispatcher.Bounds(config.maxQueuedRequests(), config.requestTimeoutMs());
  }

  @Produces
  @Singleton
  PlanningSettings settings(EngineRegistry engines) {
    return new PlanningSettings(
        engines, parameters(config), PrometheusWiring.window(config).stepSeconds());
  }

  @Produces
  @Singleton
  PlanningPipeline pipeline(
      PlanningSettings settings,
      MetricsCollector collector,
      Forecaster forecaster,
      SafetyShell shell,
      Committer committer,
      Threads threads) {
    return pipelineOn(threads.compute(), settings, collector, forecaster, shell, committer);
  }

  PlanningPipeline pipelineOn(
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

  @Produces
  @Singleton
  Objectives.Source objectives(PrometheusSignals signals) {
    return config.onlyTestData()
        ? Objectives.Source.NONE
        : new ObjectivesCache(
            new PrometheusObjectives(signals, PrometheusWiring.signals(config)),
            config.servingCapacity());
  }

  @Produces
  @Singleton
  MetricsCollector collector(
      MetricsSource source,
      Calendars calendars,
      SignalCollector signals,
      Objectives.Source objectives,
      Scheduler scheduler) {
    return new MetricsCollector(
        new MetricsCollector.Sources(
            source, histories(source, scheduler), calendars::forApp, signals, objectives),
        new ReadingRules(
            PrometheusWiring.series(config).requestCounter(), config.stalenessSeconds()),
        new MetricsCollector.Defaults(
            config.defaultResponseTimeSeconds(),
            PrometheusWiring.demandModel(config).weightOf(Series.REQUEST_RATE),
            new Allocation(config.fallbackCpuAlloc(), config.fallbackMemAlloc())));
  }

  private HistoryMemory histories(MetricsSource source, Scheduler scheduler) {
    HistorySource histories =
        source instanceof HistorySource both
            ? both
            : (target, grid) -> CompletableFuture.completedStage(new MetricsWindow(grid, Map.of()));
    HistorySettings settings =
        new HistorySettings(
            config.daySeconds() < LocalCalendar.DAY_SECONDS ? 0 : config.historyDays(),
            config.historyStepSeconds(),
            config.historyRefreshSeconds());
    return new HistoryMemory(
        histories,
        settings,
        config.servingCapacity(),
        PrometheusWiring.endpoint(config).patience(scheduler));
  }

  @Produces
  @Singleton
  Calendars calendars() {
    return Calendars.of(config);
  }

  @Produces
  @Singleton
  ServingStates servingStates(ApplicationRegistry states) {
    return new ServingStates(config.servingCapacity(), states);
  }
}
