package io.productify.optimizer.view.advice;

import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.NamedLoad;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The values in a policy that a user pastes.
 *
 * @param capacity requests per second of a replica
 * @param isLimit whether higher rates have overloaded a replica
 * @param workload the one to scale, if it is known
 * @param maxWait empty unless the load is a queue
 */
public record PolicyTerms(
    int min,
    int max,
    double serviceLevel,
    double capacity,
    boolean isLimit,
    Optional<Workload> workload,
    String maxWait) {

  /** Returns the values for a service of which only the load is known. */
  static PolicyTerms examples(int min, boolean queue, boolean ofAModel) {
    return new PolicyTerms(
        min, 20, queue || ofAModel ? 99 : 99.9, 100, false, Optional.empty(), queue ? "2m" : "");
  }

  /** A known limit is stated. Without a counter of errors, no capacity would be learned. */
  boolean statesCapacity(NamedLoad load) {
    return isLimit || NamedLoad.BUILT_IN.contains(load.source());
  }

  /** Returns the comment on that line. */
  String remark() {
    return isLimit
        ? "Higher rates have overloaded a replica"
        : "Replace with what one replica serves";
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
