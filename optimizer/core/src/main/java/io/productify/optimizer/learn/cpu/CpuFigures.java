package io.productify.optimizer.learn.cpu;

import java.util.OptionalDouble;

/**
 * The CPU of an application whose load it is, for people.
 *
 * @param unit of all amounts: cores, or GHz on Nomad
 * @param used by all replicas that serve
 * @param each by a warm one; empty if none is warm
 * @param idle by one without work
 */
public record CpuFigures(
    String unit, double used, OptionalDouble each, double idle, Ceiling ceiling) {

  /** Idle use may leave no room below a ceiling. A replica then works with this share of it. */
  private static final double LEAST_ROOM = 0.1;

  /** Returns the work of one replica at the ceiling. */
  public double workEach() {
    return workEach(ceiling.cores());
  }

  /** Returns it at another ceiling. */
  public double workEach(double ceilingCores) {
    return Math.max(ceilingCores - idle, LEAST_ROOM * ceilingCores);
  }
}
