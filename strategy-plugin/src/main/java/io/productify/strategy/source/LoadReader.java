package io.productify.strategy.source;

import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;

/** Port: Prometheus, as the strategy reads it while it has no plan. */
@FunctionalInterface
public interface LoadReader {

  /** Never blocks or fails. The result is empty if the query has none. */
  CompletableFuture<OptionalDouble> read(String query);

  /** Tells whether it has a Prometheus at all. */
  default boolean isPresent() {
    return true;
  }
}
