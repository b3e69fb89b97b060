package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.TimeGrid;
import java.util.List;
import java.util.Optional;

/**
 * The containers that a workload runs at the end of some hours.
 *
 * @param hours the end of each hour
 * @param hpa its HPA, if that aims at a share of the CPU request
 */
public record Containers(TimeGrid hours, List<Container> all, Optional<Hpa> hpa) {

  /** The CPU of Nomad is megahertz, and no series tells those of a core. */
  public static final int MHZ_PER_CORE = 2500;

  /**
   * An HPA on CPU.
   *
   * @param target the share of the request of a pod
   */
  public record Hpa(String name, double target) {}

  public static Containers none(TimeGrid hours) {
    return new Containers(hours, List.of(), Optional.empty());
  }
}
