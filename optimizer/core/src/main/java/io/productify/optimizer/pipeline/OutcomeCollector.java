package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.capacity.ReplicaKnowledge;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.plan.overload.CountedItems;
import io.productify.optimizer.plan.overload.CountedRequests;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.state.ApplicationState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Completes the outcomes of requests with what the learning of a capacity needs beside them. */
record OutcomeCollector(
    Objectives.Source histories, PlanningContext context, ApplicationState state) {

  /** Fails with {@code MissingHistogramException} if a latency was never measured. */
  CompletionStage<CountedRequests> counted(MetricsReading reading) {
    PlanningParameters parameters = context.parameters();
    ReplicaKnowledge known = state.replicas();
    boolean untimed =
        parameters.latency().isPresent()
            && reading
                .outcomes()
                .filter(read -> read.rates().answered() > 0 && read.slow().isEmpty())
                .isPresent();
    if (untimed
        && known.untilEpochSecond()
            < context.now().getEpochSecond() - CountedRequests.RECALL_SECONDS) {
      throw new Objectives.MissingHistogramException(
          context.target().identity().loadOrDefault().missingBuckets());
    }

    CompletionStage<Optional<PastCapacity>> earlier =
        CountedRequests.recalls(context, known)
            ? histories.earlier(
                context.target(), parameters.serviceLevel(), parameters.latency(), context.now())
            : CompletableFuture.completedStage(Optional.empty());
    return earlier.thenApply(
        capacity ->
            new CountedRequests(
                state.counted(),
                reading.outcomes().filter(read -> !untimed),
                reading.window(),
                capacity.flatMap(past -> past.forRunning(context.request().counts().current())),
                hasBudgetLeft(),
                reading.blindSpots()));
  }

  /**
   * Reads the backlog of a queue, and fails with {@code MetricsUnavailableException} without one.
   */
  CompletionStage<CountedItems> items(MetricsSource source, MetricsReading arrivals) {
    return source
        .readQueue(
            context.target(), CountedItems.secondsToRead(context, state.counted()), context.now())
        .thenApply(
            read ->
                new CountedItems(
                    state.counted(),
                    read,
                    Backlog.of(read)
                        .orElseThrow(
                            () ->
                                new MetricsUnavailableException(
                                    "the backlog of the queue has no sample: check the scrapes of its broker",
                                    List.of("the backlog"))),
                    hasBudgetLeft(),
                    arrivals.window().quality(),
                    arrivals.blindSpots()));
  }

  private boolean hasBudgetLeft() {
    return state
        .learners()
        .headroom()
        .hasBudgetLeft(
            context.parameters().serviceLevel(), context.parameters().serviceLevelWindowDays());
  }
}
