package io.productify.optimizer.metrics;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Port: reads load windows and allocations. */
public interface MetricsSource {

  /**
   * Reads window and allocation without blocking the caller.
   *
   * <p>The stage fails with {@link MetricsUnavailableException} when the source cannot be read; a
   * series without samples is absent from the reading, which is no failure.
   */
  CompletionStage<MetricsReading> read(MetricsQuery query);

  /**
   * A query for the load window and the allocation of an application.
   *
   * @param target the application and its task
   * @param currentReplicas running replicas, at least 0; with 0 there are no allocation metrics
   * @param now end of the window
   * @param withAllocation false if the caller knows the size of a replica
   */
  public record MetricsQuery(
      ScalingTarget target, int currentReplicas, Instant now, boolean withAllocation) {

    /** Creates a query for both. */
    public MetricsQuery(ScalingTarget target, int currentReplicas, Instant now) {
      this(target, currentReplicas, now, true);
    }
  }

  /**
   * The answer to a {@link MetricsQuery}, before {@link ReadingRules} check it.
   *
   * @param window load series; a series without samples is absent
   * @param allocation size of one replica; empty if there are no allocation metrics
   */
  public record MetricsReading(MetricsWindow window, Optional<Allocation> allocation) {}
}
