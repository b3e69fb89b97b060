package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The kind of an application's load: requests, the items of a queue, CPU, or the tokens of model
 * servers. {@link #of} is the only place that tells them apart. A kind says what to read, and turns
 * that into a {@link Lesson}, whose {@link Need} sizes and explains the count.
 */
public sealed interface LoadKind permits ServiceRequests, QueueItems, UsedCpu, ModelRequests {

  static LoadKind of(PlanningContext context, MetricsSource source, Learned learned) {
    PlanningParameters parameters = context.parameters();
    if (context.target().isCpu()) {
      return new UsedCpu(context, learned);
    }
    if (source.firstTokenSeconds(context.target()).isPresent()) {
      return new ModelRequests(context, learned);
    }
    if (parameters.maxWaitSeconds().isPresent() && source.isQueue(context.target())) {
      return new QueueItems(context, learned);
    }
    boolean countsErrors = parameters.serviceLevel() > 0 && source.countsErrors(context.target());
    boolean seesWaiting =
        parameters.seesOverload().orElseGet(() -> source.seesOverload(context.target()));
    return new ServiceRequests(context, learned, countsErrors, seesWaiting || !countsErrors);
  }

  /** Returns the question for the outcomes that are read with the load; empty if there are none. */
  default Optional<Outcomes.Query> outcomes() {
    return Optional.empty();
  }

  /** Returns the target whose CPU is read beside the load; empty if none is wanted. */
  default Optional<ScalingTarget> cpu() {
    return Optional.empty();
  }

  /** Returns the query for the other resources of the replicas; empty if none are wanted. */
  default Optional<MetricsSource.ResourceQuery> resources() {
    return Optional.empty();
  }

  /** Returns a reading with the load that its series show, before any rule judges it. */
  default MetricsReading withLoad(MetricsReading reading) {
    return reading;
  }

  /** Tells whether it finds the capacity of a replica, so that size and history need not. */
  boolean findsCapacity();

  /** Tells whether its series show when new replicas serve. */
  default boolean learnsStartupTime() {
    return true;
  }

  /**
   * Reads what it needs beside the load. Fails with {@code MetricsUnavailableException} if that is
   * missing.
   */
  CompletionStage<Evidence> read(MetricsReading reading, ResponseTimes times, Sources sources);

  /**
   * The further sources of a request.
   *
   * @param resources the series of {@link #cpu} and {@link #resources}
   * @param budgetLeft whether the lack of replicas has left some of the error budget
   * @param lossMargin whether lost requests ask for a margin
   */
  record Sources(
      MetricsSource metrics,
      Objectives.Source histories,
      CompletionStage<ResourceReadings> resources,
      boolean budgetLeft,
      boolean lossMargin) {

    /** Reads the capacity that the history shows for the running replicas; empty without one. */
    CompletionStage<Optional<PastCapacity>> pastCapacity(PlanningContext asked) {
      return histories
          .earlier(
              asked.target(),
              asked.parameters().serviceLevel(),
              asked.parameters().latency(),
              asked.now())
          .thenApply(
              past -> past.flatMap(known -> known.forRunning(asked.request().counts().current())));
    }
  }

  /** All that was read of the newest interval. */
  @FunctionalInterface
  interface Evidence {

    /** Learns from it. */
    Lesson learn(Fleet fleet, MeasuredLoad load);
  }
}
