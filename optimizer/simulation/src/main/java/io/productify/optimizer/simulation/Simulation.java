package io.productify.optimizer.simulation;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.SimulatedService;
import io.productify.optimizer.simulation.service.Traffic;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.Optional;

/**
 * START of the simulation: the loop of scenarios, backtest and demo. In each step the cluster
 * starts replicas, Prometheus scrapes, an agent orders a count, and the service answers its
 * clients.
 */
public final class Simulation {

  private final SimulatedService service;
  private final Cluster cluster;
  private final Optional<Installation> installation;
  private final int stepSeconds;
  private long now;

  /**
   * @param steps has the time of the first step, and the length of each
   * @param installation empty if no optimizer takes part
   */
  public Simulation(
      TimeGrid steps,
      SimulatedService service,
      Cluster cluster,
      Optional<Installation> installation) {
    this.service = service;
    this.cluster = cluster;
    this.installation = installation;
    this.stepSeconds = steps.stepSeconds();
    this.now = steps.startEpochSecond();
  }

  /** Plays the next step under an agent. */
  public Step step(Agent agent) {
    long begin = now;
    int died = service.vitals().died();
    cluster.lose(died);
    cluster.advanceTo(begin, stepSeconds);
    Snapshot snapshot = service.snapshot(begin, cluster.ready(), cluster.desired());
    installation.ifPresent(parts -> parts.advanceTo(snapshot, stepSeconds));
    int change = agent.act(snapshot, cluster);
    Traffic traffic = service.play(begin, stepSeconds, cluster.ready());
    installation.ifPresent(parts -> parts.scrapes().count(traffic.counted(), stepSeconds));
    installation.ifPresent(parts -> parts.scrapes().note(service.vitals()));
    now += stepSeconds;
    installation
        .flatMap(parts -> parts.scrapes().cpu())
        .ifPresent(cpu -> cpu.pods().count(service.cpu(), cluster.starting(), died > 0, now));
    return new Step(
        begin,
        stepSeconds,
        cluster.ready(),
        cluster.desired(),
        change,
        traffic,
        installation.flatMap(Installation::decision));
  }

  /** Plays for some seconds under an agent. */
  Timeline play(Agent agent, long seconds) {
    long end = now + seconds;
    Timeline timeline = new Timeline();
    while (now < end) {
      timeline.add(step(agent));
    }
    return timeline;
  }

  Cluster cluster() {
    return cluster;
  }

  /** Tells whether the orchestrator has refused an order in the last step. */
  public boolean hasRefusedAnOrder() {
    return cluster.hasRefusedAnOrderAt(now - stepSeconds);
  }

  /** Returns the cores that the serving replicas have truly used in the last step. */
  public double cores() {
    return service.cpu().stream().mapToDouble(CpuProfile.Use::cores).sum();
  }

  /** Returns the beginning of the next step. */
  public long epochSecond() {
    return now;
  }

  /** Returns the true share of the workers that has worked in the last step. */
  public double utilization() {
    return service.snapshot(now, cluster.ready(), cluster.desired()).utilization();
  }
}
