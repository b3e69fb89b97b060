package io.productify.optimizer.learn.resource;

import io.productify.optimizer.load.LatencyObjective;
import java.util.Optional;

/**
 * One resource of a replica, and the load that it allows by the utilization law:
 *
 * <pre>
 *   use of all replicas = demand of a request * requests per second
 *   capacity            = target * limit / demand of a request
 * </pre>
 *
 * @param name for people, such as {@code CPU} or {@code threads}
 * @param limit the cores or slots of one replica
 * @param used those that are busy now
 * @param demand the seconds for which a request uses one core or slot, above 0
 * @param target the utilization up to which requests hardly wait, or the one that the user has
 *     stated
 * @param ceiling the utilization that no plan exceeds
 * @param stated whether the user has stated the limit. An exported one is only an upper bound,
 *     because something else may fill first
 */
public record Resource(
    String name,
    double limit,
    double used,
    double demand,
    double target,
    double ceiling,
    boolean stated) {

  public static final String CPU = "CPU";

  /** No plan takes a resource beyond this utilization, however little its requests wait. */
  public static final double HIGHEST_UTILIZATION = 0.9;

  /** The usual target of an HPA, as a share of the CPU request. */
  public static final double USUAL_TARGET = 0.7;

  /** From this utilization on a resource is full, and may hide a part of the load. */
  public static final double FULL = 0.95;

  /** Returns a resource that may be used up to the highest utilization. */
  public static Resource of(String name, double limit, double used, double demand) {
    return new Resource(name, limit, used, demand, HIGHEST_UTILIZATION, HIGHEST_UTILIZATION, false);
  }

  /** Returns it with the target of the queueing formula. */
  public Resource queueing(double unloadedSeconds, Optional<LatencyObjective> latency) {
    double allowed = new Queueing(limit).target(limit / demand, unloadedSeconds, latency);
    return new Resource(name, limit, used, demand, Math.min(ceiling, allowed), ceiling, stated);
  }

  /** Returns it with a ceiling of at most a utilization. */
  public Resource atMost(double utilization) {
    double lower = Math.min(ceiling, utilization);
    return new Resource(name, limit, used, demand, Math.min(target, lower), lower, stated);
  }

  /** Returns it with a limit that the user has stated. */
  public Resource asStated() {
    return new Resource(name, limit, used, demand, target, ceiling, true);
  }

  /** Returns it as the user has stated it: up to a utilization, which may exceed 1. */
  public Resource statedAt(double utilization) {
    return new Resource(name, limit, used, demand, utilization, utilization, true);
  }

  public double utilization() {
    return used / limit;
  }

  /** Returns the requests per second of one replica at a utilization. */
  public double rateAt(double utilization) {
    return utilization * limit / demand;
  }

  /** Returns the utilization of one replica at a rate. */
  public double utilizationAt(double rate) {
    return rate * demand / limit;
  }
}
