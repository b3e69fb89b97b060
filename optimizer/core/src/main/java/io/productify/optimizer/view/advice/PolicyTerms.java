package io.productify.optimizer.view.advice;

import io.productify.optimizer.load.fleet.Workload;
import java.util.Optional;

/**
 * The values in a policy that a user pastes.
 *
 * @param capacity requests per second of a replica, for a load from which none is learned
 * @param workload the one to scale, if it is known
 * @param maxWait empty unless the load is a queue
 */
public record PolicyTerms(
    int min,
    int max,
    double serviceLevel,
    long capacity,
    Optional<Workload> workload,
    String maxWait) {

  /** Returns the values for a service of which only the load is known. */
  static PolicyTerms examples(int min, boolean queue) {
    return new PolicyTerms(min, 20, queue ? 99 : 99.9, 100, Optional.empty(), queue ? "2m" : "");
  }
}
