package io.productify.optimizer.simulation.service;

import java.util.Locale;
import java.util.OptionalDouble;

/**
 * The way in which a simulated replica takes load. All but the ideal one are M/M/c/K queues. Their
 * times are in units of the time between two answers of a saturated replica.
 */
public enum ReplicaKind {
  /** Serves all load up to its capacity at once, and refuses the rest. */
  IDEAL(1, 0, Double.POSITIVE_INFINITY),
  /** Ten workers and a long queue: fine until it is nearly full, and then all answers are slow. */
  POOL(10, 200, 150),
  /** One worker: a tail of slow answers grows from 70 % of its throughput on. */
  SINGLE(1, 100, 25),
  /** Ten workers and a short queue: it refuses some requests from 60 % of its throughput on. */
  SHEDDING(10, 10, Double.POSITIVE_INFINITY);

  final int workers;
  final int waiting;
  final double latency;

  ReplicaKind(int workers, int waiting, double latency) {
    this.workers = workers;
    this.waiting = waiting;
    this.latency = latency;
  }

  /**
   * Returns the time after which the clients of such a replica give an answer up; empty if they
   * wait.
   *
   * @param throughput requests per second of a saturated replica
   */
  public OptionalDouble latencySeconds(double throughput) {
    return Double.isFinite(latency)
        ? OptionalDouble.of(latency / throughput)
        : OptionalDouble.empty();
  }

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
