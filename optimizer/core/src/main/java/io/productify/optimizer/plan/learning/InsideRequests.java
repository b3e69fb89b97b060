package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.objectives.PastPool;
import io.productify.optimizer.learn.pool.ShownCapacity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Requests that are counted inside the replicas. An overload shows there only in the busy count of
 * a pool whose size is known, and they are then learned from as a proxy's are. Otherwise {@link
 * PoolLearning} runs no probe, and keeps room below what was served.
 */
record InsideRequests(CountedRequests counted) implements LoadKind {
  @Override
  public MetricsReading withLoad(MetricsReading reading) {
    return counted.withLoad(reading);
  }

  @Override
  public boolean findsCapacity() {
    return counted.findsCapacity();
  }

  @Override
  public OptionalInt startupSeconds() {
    return counted.startupSeconds();
  }

  @Override
  public Optional<ScalingTarget> cpu() {
    return counted.cpu();
  }

  @Override
  public Optional<MetricsSource.ResourceQuery> resources() {
    return counted.resources();
  }

  @Override
  public Optional<Outcomes.Query> outcomes() {
    return counted.outcomes();
  }

  @Override
  public CompletionStage<Evidence> read(
      MetricsReading reading, ResponseTimes times, Sources sources) {
    return sources
        .resources()
        .thenCompose(series ->
            hasAPool(reading, series)
                ? counted.read(reading, times, sources, false)
                : withoutAPool(reading, times, sources, series));
  }

  /** A pool whose series are missing for some minutes still counts. */
  private boolean hasAPool(MetricsReading reading, ResourceReadings series) {
    PlanningContext asked = counted.asked();
    return findsCapacity()
        && (counted.learned().demands().of(Pools.WORKERS).demand().isPresent()
            || new Pools(
                    reading.window(),
                    series.exported(),
                    asked.parameters().concurrencyPerReplica(),
                    asked.request().counts().current(),
                    false)
                .workers()
                .isPresent());
  }

  private CompletionStage<Evidence> withoutAPool(
      MetricsReading reading, ResponseTimes times, Sources sources, ResourceReadings series) {
    Optional<Outcomes> outcomes = counted.usableOutcomes(reading);
    return history(sources)
        .thenApply(history ->
            (context, fleet, load) ->
                new PoolLearning(
                        new ReplicaResources.Asked(context, fleet, load.past()),
                        counted.learned(),
                        new PoolLearning.Read(reading, outcomes, times, history, series))
                    .lesson()
                    .withFloorsOfTheLoad(context, fleet, load, times.capacity()));
  }

  /** It is read once. A later history has the room that plans have left, and would ask for more. */
  private CompletionStage<Optional<ShownCapacity>> history(Sources sources) {
    PlanningContext asked = counted.asked();
    return counted.learned().pool().recalled()
        ? CompletableFuture.completedStage(Optional.empty())
        : sources
            .histories()
            .shown(
                new PastPool.Query(
                    asked.target(),
                    asked.parameters().serviceLevel(),
                    asked.parameters().latency(),
                    asked.request().counts().current()),
                asked.now());
  }
}
