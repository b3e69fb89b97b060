package io.productify.optimizer.planning;

import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.metrics.LatencyCapacity;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import io.productify.optimizer.metrics.Objectives;
import io.productify.optimizer.overload.CountedRequests;
import io.productify.optimizer.request.PlanningContext;
import io.productify.optimizer.request.PlanningParameters;
import io.productify.optimizer.state.ApplicationState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Completes the outcomes of requests with what the learning of a capacity needs beside them. */
record OutcomeCollector(
    Objectives.Source histories, PlanningContext context, ApplicationState state) {

  /** The history is asked for until the application is so old. */
  private static final int RECALL_SECONDS = 900;

  /** Fails with {@code MissingHistogramException} if a latency was never measured. */
  CompletionStage<CountedRequests> counted(MetricsReading reading) {
    PlanningParameters parameters = context.parameters();
    ReplicaKnowledge known = state.replicas();
    boolean untimed =
        parameters.latency().isPresent()
            && reading
                .outcomes()
                .filter(read -> read.requestsPerSecond() > 0 && read.slowShare().isEmpty())
                .isPresent();
    if (untimed && known.untilEpochSecond() < context.now().getEpochSecond() - RECALL_SECONDS) {
      throw new Objectives.MissingHistogramException(
          context.target().identity().loadOrDefault().missingBuckets());
    }
    boolean young =
        known.firstEpochSecond() == 0
            || context.now().getEpochSecond() - known.firstEpochSecond() < RECALL_SECONDS;
    CompletionStage<Optional<LatencyCapacity>> earlier =
        young && !known.recalled() && parameters.learnsCapacity()
            ? histories.earlier(
                context.target(), parameters.serviceLevel(), parameters.latency(), context.now())
            : CompletableFuture.completedStage(Optional.empty());
    return earlier.thenApply(
        capacity ->
            new CountedRequests(
                state.counted(),
                reading.outcomes().filter(read -> !untimed),
                reading.window().grid(),
                reading.window().quality(),
                capacity,
                state
                    .learners()
                    .headroom()
                    .hasBudgetLeft(
                        parameters.serviceLevel(), parameters.serviceLevelWindowDays())));
  }
}
