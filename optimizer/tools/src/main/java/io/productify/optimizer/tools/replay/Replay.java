package io.productify.optimizer.tools.replay;

import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.simulation.Installation;
import io.productify.optimizer.simulation.SimulatedPlugin;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.baseline.Autoscaler;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * START of a backtest. Plays a recorded load to several autoscalers as if it happened now, and
 * compares the results. Each runs in a coarse {@code Simulation}. The same inputs give the same
 * result, except for the time that plans take.
 */
public final class Replay {

  /** Replicas that queue are so busy at the start, which harms no request. */
  private static final double FIRST_UTILIZATION = 0.5;

  private static final int SERVICE_STEP_SECONDS = 15;

  private final PlayedTrace played;
  private final Setup setup;

  private final LongSupplier nanoTime;
  private final ForecastScore score;
  private final Hooks hooks;
  private final List<ContenderRun> agents;
  private Optional<SharedForecasts> forecasts = Optional.empty();
  private OptionalInt cacheSeconds = OptionalInt.empty();

  /**
   * Settings that a replay seldom changes.
   *
   * @param replicaCost cost units of one replica for one step, at least 0
   * @param windowPoints newest points of the load that a forecast reads, at least 1
   * @param surgeGuard whether a load above the forecast is planned for at once
   * @param zone of the calendar, and of the times in reasons
   * @param configuration further keys of the optimizer
   */
  public record Model(
      double replicaCost,
      int windowPoints,
      boolean surgeGuard,
      ZoneId zone,
      Map<String, String> configuration) {

    public static final Model DEFAULT = new Model(1, 960, true, ZoneOffset.UTC);

    public Model(double replicaCost, int windowPoints, boolean surgeGuard, ZoneId zone) {
      this(replicaCost, windowPoints, surgeGuard, zone, Map.of());
    }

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

    /** Returns the default ramp for a longer step than the service's, which allows more. */
    public static Map<Parameter, Object> rampFor(int stepSeconds) {
      Map<Parameter, Object> ramps = new EnumMap<>(Parameter.class);
      int serviceSteps = stepSeconds / SERVICE_STEP_SECONDS;
      if (serviceSteps > 1) {
        for (Parameter ramp : List.of(Parameter.MAX_SCALE_UP, Parameter.MAX_SCALE_DOWN)) {
          ramps.put(ramp, (Integer) ramp.standard().orElseThrow() * serviceSteps);
        }
      }
      return ramps;
    }

    /**
     * Returns the replicas at the start: those that ran, or as many as the last known load needs.
     */
    int replicasAtStart(PlayedTrace played) {
      int known = played.newestKnown(played.first() - 1).orElseThrow();
      double ran = played.recorded(Usage.RUNNING, known);
      if (ran >= 1) {
        return limits.clamp((int) Math.round(ran));
      }
      return limits.clamp(
          Autoscaler.wholeReplicas(
              played.demand(known)
                  / (service.kind() == ReplicaKind.IDEAL ? 1 : FIRST_UTILIZATION)));
    }

    /** Returns the resolution of the simulation, seconds: the shorter of step and interval. */
    int tickSeconds(int stepSeconds) {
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
   * @throws IllegalArgumentException if they do not, or if the evaluation interval does not fit the
   *     steps
   */
  public Replay(
      PlayedTrace played, Setup setup, List<Contender> contenders, LongSupplier nanoTime) {
    this(
        played,
        setup,
        contenders,
        nanoTime,
        new Hooks(Optional.empty(), Installation.Setup::unobserved));
  }

  /** The parts of an engine's {@link Installation.Setup} that the caller chooses. */
  private record Hooks(
      Optional<UnaryOperator<Forecaster>> unsharedForecasts,
      Function<StateStore, Committer> committers) {}

  private Replay(
      PlayedTrace played,
      Setup setup,
      List<Contender> contenders,
      LongSupplier nanoTime,
      Hooks hooks) {
    this.played = played;
    this.setup = setup;
    this.nanoTime = nanoTime;
    this.hooks = hooks;
    this.score = new ForecastScore(played);
    this.agents = contenders.stream().map(contender -> new ContenderRun(contender, this)).toList();
  }

  /** Returns a replay of one engine whose decisions go to the listeners of a running service. */
  public static Replay observed(
      PlayedTrace played, Setup setup, Contender engine, Committer committer) {
    return new Replay(
        played, setup, List.of(engine), () -> 0, new Hooks(Optional.empty(), store -> committer));
  }

  /** Returns the optimizer of a contender that is an engine. */
  public Installation installation(int contender) {
    return agents.get(contender).installation();
  }

  /** Returns the ledger of a contender, which grows with each step. */
  public Ledger ledger(int contender) {
    return agents.get(contender).row().ledger();
  }

  /**
   * Plays a trace to one engine, without reactive rules.
   *
   * @param setup with one evaluation in each step
   * @param forecasts wraps or replaces the engine's own forecaster
   */
  public static Ledger playAlone(
      PlayedTrace played, Setup setup, Contender engine, UnaryOperator<Forecaster> forecasts) {
    ContenderRun agent =
        new Replay(
                played,
                setup,
                List.of(engine),
                () -> 0,
                new Hooks(Optional.of(forecasts), Installation.Setup::unobserved))
            .agents.get(0);
    for (int step = played.first(); step < played.end(); step++) {
      agent.play(step);
    }
    return agent.row().ledger();
  }

  /** The forecaster of the first engine serves all. */
  private Forecaster shared(Forecaster own) {
    forecasts = forecasts.or(() -> Optional.of(new SharedForecasts(own, score, nanoTime)));
    return forecasts.orElseThrow();
  }

  /** Returns a monotonic clock that stands still during forecasts. */
  long nanosBesideForecasts() {
    return nanoTime.getAsLong() - forecasts.map(SharedForecasts::spentNanos).orElse(0L);
  }

  PlayedTrace played() {
    return played;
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
    return new SimulatedPlugin(
        new TraceInstallation(played, setup)
            .start(hooks.unsharedForecasts().orElse(this::shared), hooks.committers()),
        options,
        setup.limits(),
        setup.startupSeconds());
  }

  /** Adds what a policy for replicas that are not ideal says, unless it is set. */
  private PlanRequest.Options forService(PlanRequest.Options typed) {
    if (!setup.service().isCounted()) {
      return typed;
    }
    double level = new PlanningParameters(setup.parameters(), typed.overrides()).serviceLevel();
    OptionalDouble latency = setup.service().playing(played, false).replicas().latencySeconds();
    Map<Parameter, Object> policy = new EnumMap<>(Parameter.class);
    policy.put(Parameter.LEARN_CAPACITY, setup.service().learned());
    if (!setup.service().learned()) {
      policy.put(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, played.requestsPerSecondPerReplica());
    } else if (level > 0 && latency.isPresent() && !played.hasRecordedNoise()) {
      policy.put(Parameter.LATENCY_MS, 1000 * latency.getAsDouble());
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
   */
  public ReplayReport run(IntConsumer progress) {
    List<ContenderRun> rules =
        setup.carried()
            ? List.of()
            : Contender.reactiveRules().stream().map(rule -> new ContenderRun(rule, this)).toList();
    List<ContenderRun> all = Stream.concat(agents.stream(), rules.stream()).toList();
    for (int step = played.first(); step < played.end(); step++) {
      for (ContenderRun each : all) {
        each.play(step);
      }
      progress.accept(step + 1 - played.first());
    }
    return new ReplayReport(
        played,
        agents.stream().map(ContenderRun::row).toList(),
        new HindsightPlan(played, setup).row(),
        rules.stream().map(ContenderRun::row).toList(),
        score);
  }
}
