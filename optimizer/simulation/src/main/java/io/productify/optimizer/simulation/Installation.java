package io.productify.optimizer.simulation;

import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.prometheus.CpuScrapes;
import io.productify.optimizer.simulation.prometheus.Scrapes;
import io.productify.optimizer.simulation.prometheus.SimulatedPrometheus;
import io.productify.optimizer.simulation.service.QueueService;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.time.VirtualScheduler;
import io.productify.optimizer.view.baseline.Snapshot;
import io.productify.optimizer.wiring.EmbeddedOptimizer;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Prometheus, the store, and two real optimizers of which one gets the requests. All run on one
 * virtual scheduler.
 */
public final class Installation {

  private final Setup setup;
  private final Scrapes scrapes;
  private final Events events;
  private final VirtualScheduler scheduler;
  private final SimulatedStore store;
  private final EmbeddedOptimizer optimizer;

  /** An instance starts with its first request. */
  private Optional<Instance> active = Optional.empty();

  private Optional<Instance> standby = Optional.empty();
  private Optional<Decision> newest = Optional.empty();
  private long decisions;
  private Recorder recorder = Recorder.NONE;

  /**
   * The settings of the optimizers.
   *
   * @param forecasts wraps the forecaster of an instance
   * @param committers gives an instance its state and its listeners
   */
  public record Setup(
      OptimizerConfig config,
      WindowSettings window,
      PlanningSettings planning,
      UnaryOperator<Forecaster> forecasts,
      Function<StateStore, Committer> committers) {

    /**
     * Returns the window over coarse scrapes. They count as one a second, so that a rate lies
     * within one step.
     */
    public static WindowSettings coarseWindow(int stepSeconds, int points) {
      return new WindowSettings(1, stepSeconds, points, LocalCalendar.DAY_SECONDS);
    }

    /** Returns a committer with a state of its own, and without listeners. */
    public static Committer unobserved(StateStore store) {
      return new Committer(
          Decision.Mode.SERVE, new DecisionListener() {}, new ApplicationRegistry(1, store));
    }
  }

  private record Instance(
      PlanningDispatcher dispatcher,
      ApplicationRegistry states,
      SimulatedStore.Connection connection) {}

  public Installation(Setup setup, Scrapes scrapes, Events events) {
    this.setup = setup;
    this.scrapes = scrapes;
    this.events = events;
    this.scheduler =
        new VirtualScheduler(Instant.ofEpochSecond(scrapes.setup().firstEpochSecond()));
    this.store = new SimulatedStore(events, scheduler);
    PrometheusSettings configured = PrometheusWiring.prometheus(setup.config());
    this.optimizer =
        new EmbeddedOptimizer(
            setup.config(),
            new PrometheusSettings(
                configured.endpoint(), setup.window(), configured.series(), configured.limits()),
            new QueryApi.Connector(
                endpoint ->
                    new SimulatedPrometheus(scrapes, events, scheduler, endpoint.timeoutMs()),
                scheduler),
            (read, fit) -> {
              CompletableFuture<LoadWindow> load = read.get();
              var _ = load.whenComplete((window, failure) -> fit.accept(load));
            });
  }

  /** Lets all further requests pass a recorder. */
  public void record(Recorder inputs) {
    recorder = inputs;
  }

  public SimulatedStore store() {
    return store;
  }

  public Scrapes scrapes() {
    return scrapes;
  }

  /** Returns the application as its policy names it. */
  public ScalingTarget target() {
    return ScalingTarget.of(
        "web", scrapes.setup().cpu().map(this::withCpu).orElseGet(this::withoutCpu), "");
  }

  /** Returns the orchestrator whose series of CPU there are; without any, it is of no account. */
  Orchestrator orchestrator() {
    return scrapes.setup().nomad() || scrapes.cpu().isEmpty()
        ? Orchestrator.NOMAD
        : Orchestrator.KUBERNETES;
  }

  private Identity withCpu(CpuScrapes.Setup cpu) {
    NamedLoad load =
        cpu.isLoad() ? NamedLoad.cpu(orchestrator()) : new NamedLoad(counter(), "shop");
    String job = scrapes.setup().nomad() ? "shop" : "deployment";
    return new Identity("shop", "default", job, Optional.of(load), List.of());
  }

  private String counter() {
    if (scrapes.setup().model().isPresent()) {
      return "vllm";
    }
    return scrapes.setup().inside() ? "micrometer" : "traefik";
  }

  private Identity withoutCpu() {
    String source = scrapes.setup().queue().map(QueueService::source).orElse(counter());
    Optional<NamedLoad> load =
        scrapes.setup().proxies() > 0
            ? Optional.of(new NamedLoad(source, "shop"))
            : Optional.empty();
    return new Identity("shop", "", "", load, List.of());
  }

  PlanningSettings planning() {
    return setup.planning();
  }

  Events events() {
    return events;
  }

  /** Returns the decision of this step; empty if none was made. */
  Optional<Decision> decision() {
    return newest;
  }

  /** Goes on to a step that begins some seconds after the last one. */
  synchronized void advanceTo(Snapshot snapshot, int seconds) {
    long now = snapshot.epochSecond();
    scheduler.advanceTo(Instant.ofEpochSecond(now));
    scrapes.scrape(snapshot);
    newest = Optional.empty();
    boolean restarts = events.begun(Fault.RESTART, now, seconds) > 0;
    if (restarts) {
      saveAll();
    }
    if (restarts || events.begun(Fault.OPTIMIZER_CRASH, now, seconds) > 0) {
      active.ifPresent(instance -> instance.connection().close());
      active = Optional.empty();
    }
    if (events.begun(Fault.FAILOVER, now, seconds) > 0) {
      Optional<Instance> other = standby;
      standby = active;
      active = other;
    }
  }

  /** Lets the optimizer save its state, as before a clean stop. */
  public void saveAll() {
    active.ifPresent(instance -> {
      instance.states().saveAll();
      instance.connection().write();
    });
  }

  /** Returns the answer to a request; empty if the optimizer is down, or has no metrics. */
  synchronized Optional<Decision> answer(PlanRequest request) {
    long now = scheduler.instant().getEpochSecond();
    if (events.has(Fault.RESTART, now) || events.has(Fault.OPTIMIZER_CRASH, now)) {
      return Optional.empty();
    }
    try {
      newest = Optional.of(ask(request));
      return newest;
    } catch (CompletionException e) {
      if (e.getCause() instanceof MetricsUnavailableException) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Answers a request as a dry run. Only this method may be called by another thread than the
   * simulation's.
   */
  public synchronized Decision preview(PlanRequest request) {
    return ask(request.asDryRun());
  }

  private Decision ask(PlanRequest request) {
    active = active.or(() -> Optional.of(start()));
    return scheduler.await(active.orElseThrow().dispatcher().answer(request));
  }

  private Instance start() {
    SimulatedStore.Connection connection = store.connect();
    Committer committer = setup.committers().apply(connection);
    PlanningSettings planning = setup.planning();
    EngineRegistry engines = planning.engines();
    List<Engine> timed =
        engines.names().stream()
            .<Engine>map(name -> new TimedEngine(engines.named(name), events, scheduler))
            .toList();
    PlanningPipeline pipeline =
        optimizer.pipeline(
            new PlanningSettings(
                new EngineRegistry(timed, engines.roles()),
                planning.configured(),
                planning.stepSeconds()),
            committer,
            setup.forecasts());
    return new Instance(
        optimizer
            .dispatcher(
                pipeline,
                () ->
                    new DecisionStamp(HexFormat.of().toHexDigits(decisions++), scheduler.instant()))
            .through((stages, context) -> recorder.plan(stages, context)),
        committer.states(),
        connection);
  }
}
