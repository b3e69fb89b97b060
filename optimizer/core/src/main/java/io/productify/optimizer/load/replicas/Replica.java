package io.productify.optimizer.load.replicas;

import java.util.Map;

/**
 * One replica at one moment.
 *
 * @param ready whether a series says that it gets requests
 * @param cores the use of each container that is measured
 * @param sizes by the container
 */
public record Replica(
    State state, boolean ready, Map<String, Double> cores, Map<String, Size> sizes) {

  /** The part that a replica has in the work. */
  public enum State {
    /** It is not ready yet, or is still cold, so its use may be that of its start. */
    STARTING,
    SERVING,
    /** It has served, and fails its readiness probe. */
    UNREADY,
    /** It runs, and gets no new requests. */
    DRAINING,
    /** It has ended or has never run, although some series still has it. */
    GONE
  }

  /**
   * The size of a container; {@code NaN} for what no series tells.
   *
   * @param request cores
   * @param limit cores
   * @param memoryShare the share of its memory limit that it uses
   */
  public record Size(double request, double limit, double memoryShare) {}

  double use() {
    double sum = 0;
    for (double each : cores.values()) {
      sum += each;
    }
    return sum;
  }

  boolean isMeasured() {
    return !cores.isEmpty();
  }

  boolean serves() {
    return state == State.SERVING;
  }

  /** The counter of one that has ended may rest for minutes. */
  boolean works() {
    return serves() && use() > 0;
  }

  /** Tells whether the caller counts it, or soon will. */
  boolean stays() {
    return state == State.STARTING || serves();
  }

  Replica draining() {
    return new Replica(State.DRAINING, ready, cores, sizes);
  }
}
