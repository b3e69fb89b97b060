package io.productify.optimizer.tools.replay;

import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.simulation.Installation;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.prometheus.Scrapes;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.RateService;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Configures the simulated installation for a trace: its step is that of the plans, one unit of
 * demand is the load of an ideal replica, and a replica costs one unit.
 */
record TraceInstallation(PlayedTrace played, Replay.Setup setup) {

  private static final int STALENESS_SECONDS = 300;
  private static final int DAY_SECONDS = 86_400;

  /** Returns an installation whose Prometheus has the load before the replay. */
  Installation start(
      UnaryOperator<Forecaster> forecasts, Function<StateStore, Committer> committers) {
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
    return installation;
  }

  private String guess(double share) {
    Checkpoint state = new Checkpoint();
    state.number("replica.capacity", share * played.requestsPerSecondPerReplica());
    state.flag("replica.recalled", true);
    return state.text();
  }

  private OptimizerConfig config() {
    Map<String, String> keys = new HashMap<>(setup.model().configuration());
    keys.putAll(
        Map.of(
            "optimizer.weight.request",
            Double.toString(1 / played.requestsPerSecondPerReplica()),
            "optimizer.weight.backlog",
            "1",
            "optimizer.timezone",
            setup.model().zone().getId(),
            "optimizer.default-response-time-seconds",
            "1",
            "optimizer.fallback-cpu-alloc",
            "1000",
            "optimizer.cost-cpu-mhz-hour",
            "0.001",
            "optimizer.cost-mem-gb-hour",
            "0",
            "optimizer.request-timeout-ms",
            Integer.toString(1000 * DAY_SECONDS),
            "optimizer.surge-guard",
            Boolean.toString(setup.model().surgeGuard()),
            "optimizer.staleness-seconds",
            Integer.toString(
                Math.min(DAY_SECONDS, Math.max(STALENESS_SECONDS, played.stepSeconds())))));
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
