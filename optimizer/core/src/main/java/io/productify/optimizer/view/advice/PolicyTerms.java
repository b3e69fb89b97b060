package io.productify.optimizer.view.advice;

import io.productify.optimizer.load.fleet.Workload;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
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
    double capacity,
    Optional<Workload> workload,
    String maxWait) {

  /** Returns the values for a service of which only the load is known. */
  static PolicyTerms examples(int min, boolean queue, boolean ofAModel) {
    return new PolicyTerms(
        min, 20, queue || ofAModel ? 99 : 99.9, 100, Optional.empty(), queue ? "2m" : "");
  }

  /** Returns the capacity as a policy has it: rounded down, and below 1 with two digits. */
  String typedCapacity() {
    return capacity >= 1
        ? Long.toString((long) capacity)
        : BigDecimal.valueOf(capacity)
            .round(new MathContext(2, RoundingMode.DOWN))
            .stripTrailingZeros()
            .toPlainString();
  }
}
