package io.productify.optimizer.planning;

import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import io.productify.optimizer.objectives.Objectives;
import io.productify.optimizer.objectives.PastCapacity;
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
                state
                    .learners()
                    .headroom()
                    .hasBudgetLeft(parameters.serviceLevel(), parameters.serviceLevelWindowDays()),
                reading.blindSpots()));
  }
}
