package io.productify.optimizer.tools.replay;

import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.RateService;
import io.productify.optimizer.simulation.service.ReplicaKind;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The simulated service of a replay: how its replicas take load, and what happens to them.
 *
 * @param latencySeconds answers that take longer are bad; by default those of the kind
 * @param events releases and failures of a dependency, from the first step that is played
 * @param guess what the optimizer first believes a replica to serve, as a share of its throughput;
 *     empty if it begins with the running replicas, or does not learn
 * @param noisy whether its response times and errors vary by themselves
 */
public record Service(
    ReplicaKind kind,
    OptionalDouble latencySeconds,
    List<Event> events,
    boolean learned,
    OptionalDouble guess,
    boolean noisy) {

  /** Ideal replicas whose capacity is typed, and nothing happens to them. */
  public static final Service IDEAL =
      new Service(
          ReplicaKind.IDEAL,
          OptionalDouble.empty(),
          List.of(),
          false,
          OptionalDouble.empty(),
          false);

  Events eventsOf(PlayedTrace played) {
    return new Events(played.grid().epochSecondAt(played.first()), events);
  }

  /**
   * Returns this service under the load of a trace.
   *
   * @param carried whether unserved work waits for the next step
   */
  public RateService playing(PlayedTrace played, boolean carried) {
    OptionalDouble latency =
        isCounted() && latencySeconds.isPresent()
            ? latencySeconds
            : kind.latencySeconds(played.requestsPerSecondPerReplica());
    return new RateService(
        played,
        new RateService.Replicas(kind, latency, isCounted(), carried, noisy),
        eventsOf(played));
  }

  /** Tells whether requests are counted with their errors, unlike in a recorded load. */
  public boolean isCounted() {
    return kind != ReplicaKind.IDEAL || !events.isEmpty() || learned || noisy;
  }
}
