package io.productify.optimizer.load;

import io.productify.optimizer.load.source.Orchestrator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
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

  /** Tells whether the load of a target has a counter of errors, so that it has outcomes. */
  default boolean countsErrors(ScalingTarget target) {
    return false;
  }

  /** Tells whether its series would show that replicas are overloaded. */
  default boolean seesOverload(ScalingTarget target) {
    return false;
  }

  /** Returns a query that gives the load of a target as one number; empty until that was read. */
  default Optional<String> loadQuery(ScalingTarget target) {
    return Optional.empty();
  }

  default boolean isQueue(ScalingTarget target) {
    return false;
  }

  /**
   * Returns the default limit of the time to the first token; empty unless the load is that of
   * model servers.
   */
  default OptionalDouble firstTokenSeconds(ScalingTarget target) {
    return OptionalDouble.empty();
  }

  /**
   * Reads the last seconds of a load that is a queue, after its window. The stage fails like that
   * of {@link #read}.
   */
  default CompletionStage<QueueReading> readQueue(ScalingTarget target, int seconds, Instant now) {
    return CompletableFuture.failedStage(
        new MetricsUnavailableException(
            "this source of metrics has no queues", List.of("the backlog")));
  }

  /**
   * Reads the last minutes of a load that is CPU, as a witness beside another load. The stage never
   * fails, and is empty without such series.
   */
  default CompletionStage<Optional<MetricsWindow>> readWitness(
      ScalingTarget cpu, int running, Instant now) {
    return CompletableFuture.completedStage(Optional.empty());
  }

  /**
   * Reads the last minutes of the resources that replicas export. The stage never fails, and is
   * empty without such series.
   */
  default CompletionStage<List<ResourceUse>> readResources(ResourceQuery query) {
    return CompletableFuture.completedStage(List.of());
  }

  /**
   * A query for the resources of an application's replicas.
   *
   * @param matchers select the series of these replicas; empty if the policy names none
   */
  public record ResourceQuery(
      ScalingTarget target, Orchestrator orchestrator, Optional<String> matchers, Instant now) {}

  /**
   * A query for the load window and the allocation of an application.
   *
   * @param target the application and its task
   * @param currentReplicas running replicas, at least 0; with 0 there are no allocation metrics
   * @param now end of the window
   * @param size whether the size of a replica must be read
   * @param signals whether the signals are wanted too, if the source gets them without a further
   *     query
   * @param outcomes the question for the outcomes of requests, if they are wanted
   * @param warmUp time after its start in which a replica gives no signal
   */
  public record MetricsQuery(
      ScalingTarget target,
      int currentReplicas,
      Instant now,
      Size size,
      boolean signals,
      Optional<Outcomes.Query> outcomes,
      Duration warmUp) {

    /** Creates a query for replicas of any age. */
    public MetricsQuery(
        ScalingTarget target,
        int currentReplicas,
        Instant now,
        Size size,
        boolean signals,
        Optional<Outcomes.Query> outcomes) {
      this(target, currentReplicas, now, size, signals, outcomes, Duration.ZERO);
    }

    /** Creates a query without outcomes. */
    public MetricsQuery(
        ScalingTarget target, int currentReplicas, Instant now, Size size, boolean signals) {
      this(target, currentReplicas, now, size, signals, Optional.empty(), Duration.ZERO);
    }

    /** Creates a query for both. */
    public MetricsQuery(ScalingTarget target, int currentReplicas, Instant now) {
      this(target, currentReplicas, now, Size.REQUIRED, false);
    }

    public MetricsQuery withWarmUp(Duration time) {
      return new MetricsQuery(target, currentReplicas, now, size, signals, outcomes, time);
    }
  }

  /** The need of a plan for the size of a replica. */
  public enum Size {
    /** The capacity of a replica follows from it. */
    REQUIRED,
    /** The capacity is given, so the size only prices a replica. */
    OPTIONAL,
    /** The caller has sent it. */
    REPORTED
  }

  /**
   * The search for a load that has no newest sample.
   *
   * @param series names of the series that were looked for, at least 1
   * @param remedy how they were selected, and the key that mends it
   */
  public record Search(List<String> series, String remedy) {}

  /**
   * The answer to a {@link MetricsQuery}, before {@link ReadingRules} check it.
   *
   * @param window load series; a series without samples is absent
   * @param allocation size of one replica; empty if there are no allocation metrics
   * @param sizeDoubt why this size may be that of another job; empty if there is no doubt
   * @param search empty if the load has a newest sample, or the source has no more to say
   * @param reporters whose rates the window adds up; empty for a recorded load, which is whole
   * @param signals empty if they were not wanted, or must be read from their own source
   * @param outcomes empty if they were not wanted, or could not be read
   * @param blindSpots which requests the source counts otherwise than their clients saw them
   */
  public record MetricsReading(
      MetricsWindow window,
      Optional<Allocation> allocation,
      Optional<String> sizeDoubt,
      Optional<Search> search,
      Optional<Reporters> reporters,
      Optional<SignalReading> signals,
      Optional<Outcomes> outcomes,
      List<String> blindSpots) {

    /** Creates a reading without remarks. */
    public MetricsReading(MetricsWindow window, Optional<Allocation> allocation) {
      this(
          window,
          allocation,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of());
    }

    /** Returns this reading with other values. */
    public MetricsReading with(MetricsWindow otherWindow, Optional<Allocation> otherAllocation) {
      return new MetricsReading(
          otherWindow,
          otherAllocation,
          sizeDoubt,
          search,
          reporters,
          signals,
          outcomes,
          blindSpots);
    }
  }
}
