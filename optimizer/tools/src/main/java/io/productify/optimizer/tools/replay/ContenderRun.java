package io.productify.optimizer.tools.replay;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.simulation.Agent;
import io.productify.optimizer.simulation.Cluster;
import io.productify.optimizer.simulation.Installation;
import io.productify.optimizer.simulation.SimulatedPlugin;
import io.productify.optimizer.simulation.Simulation;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.view.baseline.Autoscaler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** One autoscaler of a replay: its coarse simulation, and its ledger. */
final class ContenderRun {

  private final String name;
  private final Optional<SimulatedPlugin> plugin;
  private final Agent agent;
  private final Simulation simulation;
  private final Ledger ledger;
  private final int ticks;
  private long planningNanos;
  private final List<Instant> trials = new ArrayList<>();
  private boolean trying;

  ContenderRun(Contender contender, Replay replay) {
    Replay.Setup setup = replay.setup();
    PlayedTrace played = replay.played();
    Autoscaler autoscaler = contender.autoscaler().apply(replay);
    int tick = setup.tickSeconds(played.stepSeconds());
    this.name = contender.name();
    this.plugin =
        autoscaler instanceof SimulatedPlugin planned ? Optional.of(planned) : Optional.empty();
    this.agent =
        new Agent(
            plugin.isPresent() ? timed(autoscaler, replay) : autoscaler,
            new Agent.Policy(
                setup.limits(),
                setup.evaluationSeconds(),
                contender.cooldownSeconds(),
                contender.cooldownOnScaleUpSeconds(),
                contender.countsStarting()));
    this.simulation =
        new Simulation(
            new TimeGrid(played.grid().epochSecondAt(played.first()), tick, 1),
            setup.service().playing(played, setup.carried()),
            new Cluster(
                setup.replicasAtStart(played),
                setup.startupSeconds(),
                setup.service().eventsOf(played)),
            plugin.map(SimulatedPlugin::installation));
    this.ledger = new Ledger(played, setup);
    this.ticks = played.stepSeconds() / tick;
  }

  private Autoscaler timed(Autoscaler autoscaler, Replay replay) {
    return snapshot -> {
      long began = replay.nanosBesideForecasts();
      OptionalInt count = autoscaler.decide(snapshot);
      planningNanos += replay.nanosBesideForecasts() - began;
      return count;
    };
  }

  /** Plays the next step of the trace. */
  void play(int step) {
    for (int i = 0; i < ticks; i++) {
      Step part = simulation.step(agent);
      ledger.changed(part.change(), part.epochSecond());
      ledger.served(step, part.ready(), 1.0 / ticks);
      ledger.lost(part.traffic(), 1.0 / ticks);
      if (!trying && part.tries().orElse(false)) {
        trials.add(Instant.ofEpochSecond(part.epochSecond()));
      }
      trying = part.tries().orElse(trying);
    }
  }

  Installation installation() {
    return plugin.orElseThrow().installation();
  }

  /** Returns the result so far. */
  ReplayReport.Row row() {
    return new ReplayReport.Row(
        name,
        ledger,
        plugin.map(planned ->
            new ReplayReport.Planning(
                planned.plans(),
                planningNanos / 1e6 / Math.max(1, planned.plans()),
                planned.fallbacks(),
                planned.serviceLevel(),
                List.copyOf(trials))));
  }
}
