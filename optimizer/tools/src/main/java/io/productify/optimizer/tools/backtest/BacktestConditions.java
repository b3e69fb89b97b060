package io.productify.optimizer.tools.backtest;

import static io.productify.optimizer.tools.Tool.require;

import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.tools.options.EngineSettings;
import io.productify.optimizer.tools.options.TypedDuration;
import io.productify.optimizer.tools.replay.Contender;
import io.productify.optimizer.tools.replay.QueueReplay;
import io.productify.optimizer.tools.replay.Replay;
import io.productify.optimizer.tools.replay.Service;
import io.productify.optimizer.view.baseline.NamedSettings;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of {@code backtest}: the autoscalers, and the conditions under which they run. */
final class BacktestConditions {

  /** A replica may use several times the processor that is allocated to it. */
  private static final double MAX_CPU_PERCENT = 1000;

  /** Upper limit of {@code startup_delay}. */
  private static final int LONGEST_STARTUP_STEPS = 120;

  private static final String DEFAULT_ENGINE = "exact";

  @Option(
      names = "--engine",
      split = ",",
      defaultValue = DEFAULT_ENGINE,
      paramLabel = "NAME[:KEY=VALUE...]",
      description = "Engines; each may have its own planning parameters.")
  private List<String> engines = List.of();

  @Option(
      names = "--service-level",
      split = ",",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "PERCENT",
      description =
          "Shares of the load to serve. Each engine plays once for each share, unless it has a"
              + " service_level of its own.")
  private List<String> serviceLevels = List.of();

  @Option(
      names = "--baseline",
      split = ",",
      defaultValue = "target-value,hpa",
      paramLabel = "NAME[:KEY=VALUE...]",
      description = "Reactive autoscalers to compare with: " + Contender.BASELINES + "; or none.")
  private List<String> baselines = List.of();

  @Option(
      names = "--set",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "KEY=VALUE",
      description = "Planning parameter of all engines; prices apply to the report too.")
  private Map<String, String> parameters = Map.of();

  @Option(names = "--min", paramLabel = "N", description = "Lowest count.")
  private int min = 1;

  @Option(names = "--max", paramLabel = "N", description = "Highest count.")
  private int max = 80;

  @Option(
      names = "--evaluation-interval",
      converter = TypedDuration.Seconds.class,
      paramLabel = "S",
      description = "Seconds between two evaluations by the agent; default: one step.")
  private @Nullable Integer evaluationSeconds;

  @Option(
      names = "--startup-delay",
      converter = TypedDuration.Seconds.class,
      paramLabel = "S",
      description =
          "Seconds from starting a replica until it serves; default: --startup-steps. Engines plan"
              + " for it, rounded up to steps, unless --set startup_delay says otherwise.")
  private @Nullable Integer startupSeconds;

  @Option(
      names = "--startup-steps",
      paramLabel = "N",
      description = "The same delay in steps, which can have another length in each trace.")
  private int startupSteps = 1;

  @Option(
      names = "--plan-interval",
      converter = TypedDuration.Seconds.class,
      paramLabel = "S",
      description = "Seconds that one plan is used for, 1 to 3600.")
  private int cacheSeconds = 10;

  @Option(
      names = "--cpu-at-capacity",
      defaultValue = "75",
      paramLabel = "PERCENT",
      description =
          "Processor use of a replica that serves its capacity; reactive and hybrid scale by it.")
  private double cpuPercentAtCapacity;

  @Option(
      names = "--carried",
      description = "Unserved work waits for the next step instead of being lost.")
  private boolean carried;

  @Mixin private final ServiceOptions service = new ServiceOptions();

  @Option(
      names = "--cooldown",
      paramLabel = "S",
      converter = TypedDuration.Seconds.class,
      description = "Seconds that the agent leaves a count alone after an engine has changed it.")
  private int cooldownSeconds = 0;

  @Option(
      names = "--replica-cost",
      paramLabel = "COST",
      description = "Cost of one replica for one step, in the report and in the plan in hindsight.")
  private double replicaCost = Replay.Model.DEFAULT.replicaCost();

  @Option(
      names = "--window-points",
      paramLabel = "N",
      description = "Newest points of the load that a forecast reads.")
  private int windowPoints = Replay.Model.DEFAULT.windowPoints();

  @Option(
      names = "--surge-guard",
      arity = "1",
      paramLabel = "BOOL",
      description = "Whether a load above the forecast is planned for at once.")
  private boolean surgeGuard = Replay.Model.DEFAULT.surgeGuard();

  private final Supplier<List<Engine>> engineList;

  BacktestConditions(Supplier<List<Engine>> engineList) {
    this.engineList = engineList;
  }

  /**
   * Checks all options, and returns the engines and baselines to compare.
   *
   * @throws IllegalArgumentException if an option is wrong; the message names it
   */
  List<Contender> contenders() {

    List<Contender> contenders = new ArrayList<>();
    for (String engine : engines) {
      for (String option : atEachServiceLevel(engine)) {
        contenders.add(engine(NamedSettings.parse(option)));
      }
    }
    for (String baseline : baselines) {
      if (!baseline.strip().equals("none")) {
        contenders.add(Contender.baseline(NamedSettings.parse(baseline)));
      }
    }
    require(
        serviceLevels.isEmpty() || !carried,
        "--service-level needs load that is lost if it is not served, so leave out --carried");
    require(
        cacheSeconds >= 1 && cacheSeconds <= 3600,
        "--plan-interval must be 1 to 3600 s, was " + cacheSeconds);
    require(
        cpuPercentAtCapacity > 0 && cpuPercentAtCapacity <= MAX_CPU_PERCENT,
        "--cpu-at-capacity must be above 0 and at most %.0f %%, was %s"
            .formatted(MAX_CPU_PERCENT, cpuPercentAtCapacity));
    require(
        !isSet(Parameter.MAX_WAIT),
        "a queue is played with --max-wait, not with the setting max_wait");
    require(
        !isSet(Parameter.MAX_CPU_UTILIZATION),
        "max_cpu_utilization needs --cpu-request, and is given with --set");
    // The records of the setup check the other options.
    Service checked = setup(60, Long.MAX_VALUE).service();
    require(
        !checked.isCounted() || !carried,
        "--carried needs ideal replicas whose capacity is configured, without releases and failures");
    require(
        !checked.learned() || !serviceLevels.isEmpty() || isSet(Parameter.SERVICE_LEVEL),
        "--learn-capacity needs an SLO to learn for: add --service-level 99.9");
    return contenders;
  }

  /** Tells whether all engines have a setting, or one of them. */
  private boolean isSet(Parameter setting) {
    return parameters.containsKey(setting.key())
        || engines.stream().anyMatch(engine -> engine.contains(setting.key()));
  }

  /**
   * Returns the share of its request that a replica may use, which then is a capacity and no longer
   * a setting. Engines get the service level of a load of CPU, unless one is given.
   */
  double takeCpuCeiling() {
    PlanningParameters typed =
        new PlanningParameters(EngineSettings.parameters(parameters), Map.of());
    parameters = new TreeMap<>(parameters);
    parameters.remove(Parameter.MAX_CPU_UTILIZATION.key());
    if (serviceLevels.isEmpty()) {
      serviceLevels = List.of(Double.toString(typed.forCpu().serviceLevel()));
    }
    return typed.maxCpuShare().orElse(Resource.USUAL_TARGET);
  }

  /** Returns a warning for each service level that is probably the decimals of the one before. */
  List<String> doubts() {
    return serviceLevels.stream()
        .filter(level ->
            Parameter.SERVICE_LEVEL.accept(level) instanceof Double percent
                && percent > 0
                && percent < 50)
        .map(
            "--service-level %s is below 50 %%: a comma separates levels, so write 99.9 with a point"
                ::formatted)
        .toList();
  }

  /** Returns an engine once for each service level, or as it is if it has one of its own. */
  private List<String> atEachServiceLevel(String engine) {
    String key = Parameter.SERVICE_LEVEL.key();
    return serviceLevels.isEmpty() || NamedSettings.parse(engine).values().containsKey(key)
        ? List.of(engine)
        : serviceLevels.stream()
            .map(level -> "%s:%s=%s".formatted(engine.strip(), key, level.strip()))
            .toList();
  }

  private Contender engine(NamedSettings settings) {
    require(
        !registry().named(settings.name()).needs().contains(Need.NODES),
        settings.name() + " needs nodes, and a recorded load has none");
    Map<String, String> values = new TreeMap<>(settings.values());
    values.putIfAbsent("cooldown", String.valueOf(cooldownSeconds));
    return Contender.engine(
        new NamedSettings(settings.text(), settings.name(), values),
        EngineSettings.options(settings, cacheSeconds));
  }

  /**
   * Returns the replay of a queue for each service level, or for 99 %. Its workers start in a
   * minute unless an option says otherwise.
   */
  List<QueueReplay> ofQueue(PlayedTrace played, int maxWaitSeconds) {
    Map<Parameter, Object> typed = EngineSettings.parameters(parameters);
    List<?> levels =
        serviceLevels.isEmpty()
            ? List.of(typed.getOrDefault(Parameter.SERVICE_LEVEL, 99))
            : serviceLevels;
    return levels.stream()
        .map(Parameter.SERVICE_LEVEL::accept)
        .map(level -> {
          require(!level.equals(0.0), "--max-wait needs a service level above 0");
          Map<Parameter, Object> policy = new HashMap<>(typed);
          policy.putAll(Map.of(Parameter.SERVICE_LEVEL, level, Parameter.MAX_WAIT, maxWaitSeconds));
          return new QueueReplay(
              played, policy, new Limits(min, max), startupSeconds == null ? 60 : startupSeconds);
        })
        .toList();
  }

  private EngineRegistry registry() {
    return new EngineRegistry(engineList.get(), EngineRegistry.Roles.only(DEFAULT_ENGINE));
  }

  /** Returns the conditions of a replay, in which engines plan for the simulated delay. */
  Replay.Setup setup(int stepSeconds, long playedSeconds) {
    int startup = startupSeconds == null ? startupSteps * stepSeconds : startupSeconds;
    long plannedSteps = (startup + stepSeconds - 1L) / stepSeconds;
    Map<Parameter, Object> configured = Replay.Setup.rampFor(stepSeconds);
    configured.put(Parameter.STARTUP_DELAY, (int) Math.min(plannedSteps, LONGEST_STARTUP_STEPS));

    configured.putAll(EngineSettings.parameters(parameters));
    return new Replay.Setup(
        evaluationSeconds == null ? stepSeconds : evaluationSeconds,
        startup,
        new Limits(min, max),
        carried,
        registry(),
        configured,
        cpuPercentAtCapacity,
        service.service(playedSeconds, new PlanningParameters(configured, Map.of()).latency()),
        new Replay.Model(replicaCost, windowPoints, surgeGuard, ZoneOffset.UTC));
  }
}
