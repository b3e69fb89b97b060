package io.productify.optimizer.api;

import io.productify.optimizer.metrics.fleet.Workload;
import java.util.Optional;

/**
 * The values in a policy that a user pastes.
 *
 * @param capacity requests per second of a replica, for a load from which none is learned
 * @param workload the one to scale, if it is known
 */
public record PolicyTerms(
    int min, int max, double serviceLevel, long capacity, Optional<Workload> workload) {

  /** Returns the values for a service of which only the load is known. */
  static PolicyTerms examples(int min) {
    return new PolicyTerms(min, 20, 99.9, 100, Optional.empty());
  }
}
