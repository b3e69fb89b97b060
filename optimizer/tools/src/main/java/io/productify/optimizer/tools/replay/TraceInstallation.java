package io.productify.optimizer.tools.replay;

import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.simulation.Installation;
import io.productify.optimizer.simulation.SimulatedPlugin;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.prometheus.Scrapes;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.RateService;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Configures the simulated installation for a trace: its step is that of the plans, one unit of
 * demand is the load of an ideal replica, and a replica costs one unit.
 */
record TraceInstallation(PlayedTrace played, Replay.Setup setup) {

  private static final int STALENESS_SECONDS = 300;
  private static final int DAY_SECONDS = 86_400;

  /** Returns the plugin before an installation whose Prometheus has the load before the replay. */
  SimulatedPlugin plugin(
      PlanRequest.Options options,
      UnaryOperator<Forecaster> forecasts,
      Function<StateStore, Committer> committers) {
    int step = played.stepSeconds();
    Events events = setup.service().eventsOf(played);
    WindowSettings window = Installation.Setup.coarseWindow(step, setup.model().windowPoints());
    Installation installation =
        new Installation(
            new Installation.Setup(
                config(),
                window,
                new PlanningSettings(setup.engines(), setup.parameters(), step),
                forecasts,
                committers),
            history(events),
            events);
    setup
        .service()
        .guess()
        .ifPresent(share -> installation.store().edit(installation.target(), none -> guess(share)));
    return new SimulatedPlugin(
        installation, forService(options), setup.limits(), setup.startupSeconds());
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

  private String guess(double share) {
    Checkpoint state = new Checkpoint();
    state.number("replica.capacity", share * played.requestsPerSecondPerReplica());
    state.flag("replica.recalled", true);
    return state.text();
  }

  private OptimizerConfig config() {
    Map<String, String> keys = new HashMap<>(setup.model().configuration());
    double weight = 1 / played.requestsPerSecondPerReplica();
    int staleness = Math.clamp(played.stepSeconds(), STALENESS_SECONDS, DAY_SECONDS);
    keys.put("optimizer.weight.request", Double.toString(weight));
    keys.put("optimizer.weight.backlog", "1");
    keys.put("optimizer.timezone", setup.model().zone().getId());
    keys.put("optimizer.default-response-time-seconds", "1");
    keys.put("optimizer.fallback-cpu-alloc", "1000");
    keys.put("optimizer.cost-cpu-mhz-hour", "0.001");
    keys.put("optimizer.cost-mem-gb-hour", "0");
    keys.put("optimizer.request-timeout-ms", Integer.toString(1000 * DAY_SECONDS));
    keys.put("optimizer.surge-guard", Boolean.toString(setup.model().surgeGuard()));
    keys.put("optimizer.staleness-seconds", Integer.toString(staleness));
    return Configuration.of(keys);
  }

  /** Only a recording tells the replicas of its history. */
  private Scrapes history(Events events) {
    RateService service = setup.service().playing(played, false);
    TimeGrid grid = played.grid();
    Scrapes scrapes =
        new Scrapes(
            new Scrapes.Setup(
                grid.epochSecondAt(1),
                grid.stepSeconds(),
                true,
                setup.service().isCounted() ? 1 : 0,
                true,
                setup.cpuPercentAtCapacity()),
            service.bucketBounds(),
            events);
    scrapes.count(service.recorded(0), grid.stepSeconds());
    for (int step = 1; step < played.first(); step++) {
      int ran = (int) Math.round(played.recorded(Usage.RUNNING, step));
      scrapes.scrape(service.snapshot(grid.epochSecondAt(step), ran, ran));
      scrapes.count(service.recorded(step), grid.stepSeconds());
    }
    return scrapes;
  }
}
