package io.productify.optimizer.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.productify.optimizer.adapters.prometheus.PrometheusFleet;
import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.PrometheusSignals;
import io.productify.optimizer.adapters.recorded.RecordedMetricsSource;
import io.productify.optimizer.adapters.time.FileClock;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.optimizer.api.commands.CommandBook;
import io.productify.optimizer.api.console.Evidence;
import io.productify.optimizer.api.guard.RequestGuard;
import io.productify.optimizer.api.plan.Planner;
import io.productify.optimizer.demo.DemoShop;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.MetricsCollector;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.telemetry.PrometheusReadiness;
import io.productify.optimizer.time.Scheduler;
import io.productify.optimizer.view.serving.ServingStates;
import io.productify.optimizer.wiring.Calendars;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.Secrets;
import io.productify.optimizer.wiring.Wiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.annotations.CommandLineArguments;
import io.vertx.mutiny.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.Readiness;

/** The beans of the dispatcher and the stages of planning. */
@ApplicationScoped
class PlanningBeans {

  private final OptimizerConfig config;
  private final Wiring wiring;

  PlanningBeans(OptimizerConfig config) {
    this.config = config;
    this.wiring = new Wiring(config);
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
    return new RequestGuard.Tokens(Secrets.tokens(config), Secrets.readTokens(config));
  }

  @Produces
  @Singleton
  MetricsSource metricsSource(Vertx vertx, @Readiness PrometheusReadiness contact, Clock clock) {
    if (config.onlyTestData()) {
      return new RecordedMetricsSource(
          PrometheusWiring.window(config), config.testDataSpeed(), clock.instant());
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
        Executors.newSingleThreadExecutor(task -> {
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
      Supplier<DecisionStamp> stamps,
      Scheduler scheduler,
      Recorder recorder,
      CommandBook commands,
      MeterRegistry meters) {
    PlanningDispatcher dispatcher =
        new PlanningDispatcher(
                pipeline,
                wiring.bounds(),
                new PlanningDispatcher.Clocks(stamps, scheduler),
                threads.late())
            .through(recorder)
            .obeying(commands::inForce);
    Gauge.builder("pfy_optimizer_requests_under_way", dispatcher, PlanningDispatcher::underWay)
        .description("different planning requests that are not answered yet")
        .register(meters);
    Gauge.builder(
            "pfy_optimizer_queue_depth", threads.compute(), compute -> compute.getQueue().size())
        .description("planning requests that wait for a thread")
        .register(meters);
    return dispatcher;
  }

  @Produces
  @Singleton
  Planner.Optimizer optimizer(
      PlanningDispatcher dispatcher,
      Instance<DemoShop> demo,
      @CommandLineArguments String[] arguments) {
    return DemoShop.isPlayed(arguments) ? demo.get() : dispatcher::answer;
  }

  @Produces
  @Singleton
  Evidence evidence(
      PrometheusFleet fleet, Instance<DemoShop> demo, @CommandLineArguments String[] arguments) {
    Optional<FleetSource> store = config.onlyTestData() ? Optional.empty() : Optional.of(fleet);
    return DemoShop.isPlayed(arguments) ? demo.get() : () -> store;
  }

  @Produces
  @Singleton
  PlanningSettings settings(EngineRegistry engines) {
    return wiring.settings(engines);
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
    return wiring.pipelineOn(threads.compute(), settings, collector, forecaster, shell, committer);
  }

  @Produces
  @Singleton
  Objectives.Source objectives(PrometheusSignals signals) {
    return wiring.objectives(signals);
  }

  @Produces
  @Singleton
  MetricsCollector collector(
      MetricsSource source,
      Calendars calendars,
      SignalCollector signals,
      Objectives.Source objectives) {
    return wiring.collector(source, calendars, signals, objectives);
  }

  @Produces
  @Singleton
  Calendars calendars() {
    return wiring.calendars();
  }

  @Produces
  @Singleton
  ServingStates servingStates(ApplicationRegistry states) {
    return new ServingStates(config.servingCapacity(), states);
  }
}
