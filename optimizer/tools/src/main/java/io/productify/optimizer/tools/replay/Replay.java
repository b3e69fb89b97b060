package io.productify.optimizer.tools.replay;

import static io.productify.optimizer.tools.Tool.require;

import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.simulation.Installation;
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
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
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

  private final List<ContenderRun> agents;
  private Optional<SharedForecasts> forecasts = Optional.empty();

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
      require(
          replicaCost >= 0 && Double.isFinite(replicaCost),
          "the cost of a replica must be at least 0 and finite, was " + replicaCost);
      require(windowPoints >= 1, "the window must have at least 1 point, had " + windowPoints);
    }
  }

  /**
   * Conditions of a replay.
   *
   * @param evaluationSeconds interval at which the agent evaluates the policy, at least 1; it must
   *     divide a step or be a multiple of it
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
      int startupSeconds,
      Limits limits,
      boolean carried,
      EngineRegistry engines,
      Map<Parameter, Object> parameters,
      double cpuPercentAtCapacity,
      Service service,
      Model model) {

    /** Creates the conditions for the engine {@code exact} alone, evaluated once in each step. */
    public Setup(
        int stepSeconds,
        int startupSeconds,
        Limits limits,
        Map<Parameter, Object> policy,
        Service service,
        Model model) {
      this(
          stepSeconds,
          startupSeconds,
          limits,
          false,
          new EngineRegistry(List.of(new ExactEngine()), EngineRegistry.Roles.only("exact")),
          policy,
          100,
          service,
          model);
    }

    public Setup {
      require(
          evaluationSeconds >= 1,
          "the evaluation interval must be at least 1 s, was " + evaluationSeconds);
      require(startupSeconds >= 0, "the startup delay must be at least 0 s, was " + startupSeconds);
    }

    /** Returns the prices of shortfall, changes and waiting work. */
    Prices prices() {
      return new PlanningParameters(parameters, Map.of()).prices();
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
      require(
          Math.max(evaluationSeconds, stepSeconds) % shorter == 0,
          "the evaluation interval must be a part or a multiple of the step of %d s, was %d s"
              .formatted(stepSeconds, evaluationSeconds));
      return shorter;
    }
  }

  /**
   * @param contenders at least one; the engines share their forecasts, so their plans must last
   *     equally long
   * @param nanoTime measures how long planning takes
   * @throws IllegalArgumentException if the evaluation interval does not fit the steps
   */
  public Replay(
      PlayedTrace played, Setup setup, List<Contender> contenders, LongSupplier nanoTime) {
    this.played = played;
    this.setup = setup;
    this.nanoTime = nanoTime;
    this.score = new ForecastScore(played);
    this.agents = contenders.stream().map(contender -> new ContenderRun(contender, this)).toList();
  }

  /** Returns a replay of {@code exact} whose decisions go to the listeners of a running service. */
  public static Replay observed(PlayedTrace played, Setup setup, Committer committer) {
    return ofExact(played, setup, Optional.empty(), store -> committer);
  }

  /** Plays a trace to {@code exact} with another forecaster, and without reactive rules. */
  public static Ledger playAlone(PlayedTrace played, Setup setup, Forecaster forecaster) {
    Replay replay = ofExact(played, setup, Optional.of(forecaster), Installation.Setup::unobserved);
    IntStream.range(played.first(), played.end()).forEach(replay.agents.getFirst()::play);
    return replay.ledger(0);
  }

  private static Replay ofExact(
      PlayedTrace played,
      Setup setup,
      Optional<Forecaster> other,
      Function<StateStore, Committer> committers) {
    PlanRequest.Options options =
        new PlanRequest.Options(played.stepSeconds(), Optional.empty(), Map.of());
    TraceInstallation installation = new TraceInstallation(played, setup);
    Function<Replay, Autoscaler> exact =
        replay ->
            installation.plugin(
                options, own -> other.orElseGet(() -> replay.shared(own)), committers);
    return new Replay(played, setup, List.of(new Contender("exact", 0, false, 0, exact)), () -> 0);
  }

  /** Returns the optimizer of a contender that is an engine. */
  public Installation installation(int contender) {
    return agents.get(contender).installation();
  }

  /** Returns the ledger of a contender, which grows with each step. */
  public Ledger ledger(int contender) {
    return agents.get(contender).row().ledger();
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
  Autoscaler engine(PlanRequest.Options options) {
    return new TraceInstallation(played, setup)
        .plugin(options, this::shared, Installation.Setup::unobserved);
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
