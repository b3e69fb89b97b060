package io.productify.optimizer.api.plan;

import io.productify.optimizer.learn.queue.QueueState;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The queue that is the load of an application. All its rates are items per second. */
public record BacklogBody(
    @Schema(description = "The items that are not done, without those of stuck partitions.")
        long backlog,
    @Schema(description = "The age of the oldest of them, first in, first out.") long waitSeconds,
    int maxWaitSeconds,
    @Schema(description = "0 if any number of workers can share the queue.") int partitions,
    @Schema(
            description = "What the capacity of a worker rests on.",
            enumeration = {"typed", "lower_bound", "limit"})
        String capacityBasis) {

  public static BacklogBody of(QueueState.Figures queue) {
    return new BacklogBody(
        queue.backlog(),
        queue.waitSeconds(),
        queue.maxWaitSeconds(),
        queue.partitions(),
        queue.basis().label());
  }
}
