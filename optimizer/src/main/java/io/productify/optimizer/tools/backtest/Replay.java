package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.baseline.Autoscaler;
import io.productify.optimizer.engine.EngineRegistry;
import io.productify.optimizer.engine.Prices;
import io.productify.optimizer.engine.policy.Limits;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.ForecastSettings;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.LoadForecaster;
import io.productify.optimizer.forecast.fit.TreeCache;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.simulated.ReplicaKind;
import io.productify.optimizer.planning.TrackingForecaster;
import io.productify.optimizer.request.Parameter;
import io.productify.optimizer.request.PlanRequest;
import io.productify.optimizer.request.PlanningParameters;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * START of a backtest. Plays a recorded load to several autoscalers as if it happened now, and
 * compares the results. The engines run in the classes that serve requests; only time, metrics and
 * replicas are simulated. The same inputs give the same result, except for the time that plans
 * take.
 */
public final class Replay {

  /** Default of the service: a fit is replaced when its error has doubled. */
  private static final double DRIFT_REFIT_THRESHOLD = 0.5;

  /** Replicas that queue are so busy at the start, which harms no request. */
  private static final double FIRST_UTILIZATION = 0.5;

  private final PlayedTrace played;
  private final Setup setup;
  private final PlayedService service;
  private final LongSupplier nanoTime;
  private final ForecastScore score;
  private final TrackingForecaster forecasting;
  private final List<Agent> agents;
  private final List<Agent> rules;
  private OptionalInt cacheSeconds = OptionalInt.empty();

  /**
   * Settings that a replay seldom changes.
   *
   * @param replicaCost cost units of one replica for one step, at least 0
   * @param windowPoints newest points of the load that a forecast reads, at least 1
   * @param surgeGuard whether a load above the forecast is planned for at once
   */
  public record Model(double replicaCost, int windowPoints, boolean surgeGuard) {

    public static final Model DEFAULT = new Model(1, 960, true);

    public Model {
      if (!(replicaCost >= 0) || Double.isInfinite(replicaCost)) {
        throw new IllegalArgumentException(
            "the cost of a replica must be at least 0 and finite, was " + replicaCost);
      }
      if (windowPoints < 1) {
        throw new IllegalArgumentException(
            "the window must have at least 1 point, had " + windowPoints);
      }
    }
  }

  /**
   * Conditions of a replay.
   *
   * @param evaluationSeconds interval at which the agent evaluates the policy, at least 1; it must
   *     divide a step or be a multiple of it
   * @param prices prices of shortfall, changes and waiting work
   * @param startupSeconds delay from starting a replica until it serves, at least 0
   * @param limits lowest and highest count
   * @param carried whether unserved work waits for the next step instead of being lost
   * @param engines the engines on offer, {@code exact} among them
   * @param parameters configured planning parameters
   * @param cpuPercentAtCapacity processor use of a replica that serves its capacity, percent above
   *     0; engines that use signals see it
   * @param service the simulated replicas
   * @param model cost of a replica, window and surge guard
   */
  public record Setup(
      int evaluationSeconds,
      Prices prices,
      int startupSeconds,
      Limits limits,
      boolean carried,
      EngineRegistry engines,
      Map<Parameter, Object> parameters,
      double cpuPercentAtCapacity,
      Service service,
      Model model) {

    /** Creates the conditions for ideal replicas. */
    public Setup(
        int evaluationSeconds,
        Prices prices,
        int startupSeconds,
        Limits limits,
        boolean carried,
        EngineRegistry engines,
        Map<Parameter, Object> parameters,
        double cpuPercentAtCapacity) {
      this(
          evaluationSeconds,
          prices,
          startupSeconds,
          limits,
          carried,
          engines,
          parameters,
          cpuPercentAtCapacity,
          Service.IDEAL,
          Model.DEFAULT);
    }

    public Setup {
      if (evaluationSeconds < 1) {
        throw new IllegalArgumentException(
            "the evaluation interval must be at least 1 s, was " + evaluationSeconds);
      }
      if (startupSeconds < 0) {
        throw new IllegalArgumentException(
            "the startup delay must be at least 0 s, was " + startupSeconds);
      }
    }

    /** Returns the replicas at the start: as many as the last known load needs. */
    int replicasAtStart(PlayedTrace played) {
      int known = played.newestKnown(played.first() - 1).orElseThrow();
      return limits.clamp(
          Autoscaler.wholeReplicas(
              played.demand(known)
                  / (service.kind() == ReplicaKind.IDEAL ? 1 : FIRST_UTILIZATION)));
    }

    /** Returns the resolution of the simulation, seconds: the shorter of step and interval. */
    private int tickSeconds(int stepSeconds) {
      int shorter = Math.min(evaluationSeconds, stepSeconds);
      if (Math.max(evaluationSeconds, stepSeconds) % shorter != 0) {
        throw new IllegalArgumentException(
            "the evaluation interval must be a part or a multiple of the step of %d s, was %d s"
                .formatted(stepSeconds, evaluationSeconds));
      }
      return shorter;
    }
  }

  /**
   * @param contenders at least one; all engines must have the same {@code cache_size}
   * @param nanoTime measures how long planning takes
   * @throws IllegalArgumentException if they do not
   */
  public Replay(
      PlayedTrace played, Setup setup, List<Contender> contenders, LongSupplier nanoTime) {
    this(played, setup, contenders, nanoTime, UnaryOperator.identity());
  }

  private Replay(
      PlayedTrace played,
      Setup setup,
      List<Contender> contenders,
      LongSupplier nanoTime,
      UnaryOperator<Forecaster> kept) {
    this.played = played;
    this.setup = setup;
    this.service = new PlayedService(setup.service(), played);
    this.nanoTime = nanoTime;
    this.score = new ForecastScore(played);
    this.forecasting = forecasting(kept);
    this.agents = contenders.stream().map(contender -> new Agent(contender, this)).toList();
    this.rules =
        setup.carried()
            ? List.of()
            : Contender.reactiveRules().stream().map(rule -> new Agent(rule, this)).toList();
  }

  /**
   * Plays a trace to one engine, without reactive rules.
   *
   * @param setup with one evaluation in each step
   * @param forecasts by their time; those that are missing are made and added, so that further
   *     conditions with the same horizon are played in a fraction of the time
   */
  public static Ledger playAlone(
      PlayedTrace played, Setup setup, Contender engine, Map<Long, Forecast> forecasts) {
    UnaryOperator<Forecaster> kept =
        fresh ->
            new Forecaster() {
              @Override
              public Forecast forecast(ForecastTask task) {
                return forecasts.computeIfAbsent(
                    task.load().grid().endEpochSecond(), at -> fresh.forecast(task));
              }

              @Override
              public void expire(ScalingTarget target) {
                fresh.expire(target);
              }
            };
    Agent agent = new Replay(played, setup, List.of(engine), () -> 0, kept).agents.get(0);
    for (int step = played.first(); step < played.end(); step++) {
      agent.play(step, played.grid().epochSecondAt(step), true, 1);
    }
    return agent.row().ledger();
  }

  private TrackingForecaster forecasting(UnaryOperator<Forecaster> kept) {
    FitListener ignored = new FitListener() {};
    SimulatedPrometheus source = new SimulatedPrometheus(played, setup.cpuPercentAtCapacity());
    TreeCache trees = new TreeCache(source, TreeCache.DEFAULT_POINTS, Runnable::run, 1);
    FitCache fits =
        new FitCache(
            new EnsembleFitter(ForecastSettings.DEFAULT, trees::treesFor), 1, ignored, nanoTime);
    return new TrackingForecaster(
        kept.apply(new SharedForecasts(new LoadForecaster(fits, ignored), score)),
        DRIFT_REFIT_THRESHOLD,
        setup.model().surgeGuard());
  }

  PlayedTrace played() {
    return played;
  }

  PlayedService service() {
    return service;
  }

  Setup setup() {
    return setup;
  }

  /**
   * Returns an engine behind the strategy plugin. Each has a service of its own, because reactive
   * rules remember their replicas. Forecasts are shared, so all must plan at the same times.
   */
  Autoscaler engine(PlanRequest.Options typed) {
    PlanRequest.Options options = forService(typed);
    if (cacheSeconds.orElse(options.cacheSeconds()) != options.cacheSeconds()) {
      throw new IllegalArgumentException("the engines of a replay must have one cache_size");
    }
    cacheSeconds = OptionalInt.of(options.cacheSeconds());
    return new SimulatedPlugin(new SimulatedOptimizer(this, forecasting, nanoTime), options, setup);
  }

  /** Adds what a policy for replicas that are not ideal says, unless it is set. */
  private PlanRequest.Options forService(PlanRequest.Options typed) {
    if (!setup.service().isCounted()) {
      return typed;
    }
    double level = new PlanningParameters(setup.parameters(), typed.overrides()).serviceLevel();
    Map<Parameter, Object> policy = new EnumMap<>(Parameter.class);
    policy.put(Parameter.LEARN_CAPACITY, setup.service().learned());
    if (!setup.service().learned()) {
      policy.put(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, played.requestsPerSecondPerReplica());
    } else if (level > 0 && service.latencySeconds().isPresent()) {
      policy.put(Parameter.LATENCY_MS, 1000 * service.latencySeconds().getAsDouble());
      policy.put(Parameter.LATENCY_PERCENT, level);
    }
    policy.keySet().removeAll(setup.parameters().keySet());
    policy.putAll(typed.overrides());
    return new PlanRequest.Options(
        typed.cacheSeconds(), typed.engine(), policy, typed.policy(), typed.dryRun());
  }

  /**
   * Plays all steps.
   *
   * @param progress receives the number of steps played so far
   * @throws IllegalArgumentException if the evaluation interval does not fit the steps
   */
  public ReplayReport run(IntConsumer progress) {
    int tick = setup.tickSeconds(played.stepSeconds());
    for (int step = played.first(); step < played.end(); step++) {
      play(step, tick);
      progress.accept(step + 1 - played.first());
    }
    return new ReplayReport(
        played,
        agents.stream().map(Agent::row).toList(),
        new HindsightPlan(played, setup).row(),
        rules.stream().map(Agent::row).toList(),
        score);
  }

  private void play(int step, int tick) {
    double share = (double) tick / played.stepSeconds();
    long begin = played.grid().epochSecondAt(played.first());
    for (int second = 0; second < played.stepSeconds(); second += tick) {
      long now = played.grid().epochSecondAt(step) + second;
      boolean due = (now - begin) % setup.evaluationSeconds() == 0;
      agents.forEach(agent -> agent.play(step, now, due, share));
      rules.forEach(rule -> rule.play(step, now, due, share));
    }
  }
}
