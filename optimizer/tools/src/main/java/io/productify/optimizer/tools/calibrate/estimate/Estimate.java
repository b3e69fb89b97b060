package io.productify.optimizer.tools.calibrate.estimate;

import java.util.Optional;

/**
 * An estimate, or the reason why there is none.
 *
 * @param known the estimate; empty if there is none
 * @param missing data that the history lacks, one sentence without a full stop
 * @param advice how to get it, one sentence without a full stop
 */
public record Estimate<T>(Optional<T> known, String missing, String advice) {

  static <T> Estimate<T> of(T value) {
    return new Estimate<>(Optional.of(value), "", "");
  }

  static <T> Estimate<T> notEnough(String missing, String advice) {
    return new Estimate<>(Optional.empty(), missing, advice);
  }
}
