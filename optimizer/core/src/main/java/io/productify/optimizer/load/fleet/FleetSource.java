package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.source.FoundLoad;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Port: the loads and workloads of an installation, and their past. Calls block, may come from
 * several threads, and throw a {@code MetricsUnavailableException} if the store cannot be read.
 */
public interface FleetSource {

  /** Returns the loads at a time, the highest first. */
  List<FoundLoad> loads(Instant at);

  List<Workload> workloads(Instant at);

  /** Returns the id of the workload that owns each pod, by {@code NAMESPACE/NAME}. */
  default Map<String, String> owners(Instant at) {
    return Map.of();
  }

  Workload.Spec spec(Workload workload, Instant at);

  /**
   * Returns the means of the steps that end at the points of a grid: the load without refused
   * requests, its response time, the failed and the unanswered share, and the replicas: running,
   * desired, and with counters of their own. It also has the cores of the workload, and the backlog
   * of a queue.
   *
   * @param workload empty to count the replicas by the load's own series
   */
  UsageHistory history(FoundLoad load, Optional<Workload> workload, TimeGrid grid);

  /** Returns a function that gives the rates of any load, without a query for each. */
  default Function<FoundLoad, double[]> rates(TimeGrid grid) {
    return load -> history(load, Optional.empty(), grid).points(UsageHistory.Usage.REQUEST_RATE);
  }

  /** Returns a test whether the own series of a load may count several replicas in a period. */
  default Predicate<FoundLoad> withOwnReplicas(TimeGrid period) {
    return _ -> true;
  }

  /** Returns the sizes and the use of the containers in the hours that end at some points. */
  default Containers containers(Workload workload, TimeGrid hours) {
    return Containers.none(hours);
  }
}
