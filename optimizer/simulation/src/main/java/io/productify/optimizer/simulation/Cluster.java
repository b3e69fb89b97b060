package io.productify.optimizer.simulation;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.view.baseline.SimulatedReplicas;

/** The orchestrator: starts and stops replicas, and replaces those that crash. */
public final class Cluster {

  private final SimulatedReplicas replicas;
  private final Events events;
  private int desired;

  /**
   * @param ready replicas that serve from the beginning
   */
  public Cluster(int ready, int startupSeconds, Events events) {
    this.replicas = new SimulatedReplicas(ready, startupSeconds);
    this.events = events;
    this.desired = ready;
  }

  int ready() {
    return replicas.ready();
  }

  int desired() {
    return desired;
  }

  /** Goes on to a time that lies some seconds after the last one. */
  void advanceTo(long now, int seconds) {
    replicas.arrive(now);
    replicas.crash((int) events.begun(Fault.REPLICA_CRASH, now, seconds));
    place(now);
  }

  /** Takes an order unless it is refused, and returns the change of the desired count. */
  int order(int count, long now) {
    int change = events.has(Fault.REFUSED_ORDERS, now) ? 0 : count - desired;
    desired += change;
    place(now);
    return change;
  }

  private void place(long now) {
    replicas.ask(
        events.has(Fault.FULL_CLUSTER, now) ? Math.min(desired, replicas.asked()) : desired, now);
  }
}
