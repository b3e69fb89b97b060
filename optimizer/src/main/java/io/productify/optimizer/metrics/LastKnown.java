package io.productify.optimizer.metrics;

import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The last known replica size and the usual response time of each application. There are no
 * allocation metrics while no replica runs, and no response time while there are no requests. The
 * least recently used entries are dropped when it is full. Thread-safe.
 */
public final class LastKnown {

  /** Assumed size of a replica that was never seen: 100 MHz and 16 MiB. */
  public static final Allocation DEFAULT_FALLBACK = new Allocation(100, 16 * 1024 * 1024);

  /** Age up to which a processor use stands in for one that cannot be read. */
  private static final long PROCESSOR_SECONDS = 300;

  private final Allocation fallback;
  private final Map<TaskKey, Allocation> allocations;
  private final Map<String, LatencyBaseline> responseTimes;
  private final Map<ScalingTarget, ScaleUpAttempt> reliefs;
  private final Map<ScalingTarget, LoadImputation> imputations;
  private final Map<ScalingTarget, SignalReading.Sample> processors;

  /** Requests per second of one replica, by target and latency. */
  private final Map<List<Object>, Double> latencyLimits;

  private final Keeper keeper;

  /** Port: saves new values, so that they can be restored after a restart. */
  public interface Keeper {

    /** Saves nothing. */
    Keeper NONE =
        new Keeper() {
          @Override
          public void allocation(ScalingTarget target, Allocation allocation) {}

          @Override
          public void responseTime(String app, double seconds) {}
        };

    /** Saves the replica size of (group, task), if it is new or has changed. */
    void allocation(ScalingTarget target, Allocation allocation);

    /** Saves the usual response time of an application, if it is new or has changed. */
    void responseTime(String app, double seconds);

    /** Saves the rate of one replica above which its answers are slower than a latency. */
    default void latencyLimit(
        double latencySeconds, ScalingTarget target, double requestsPerSecond) {}
  }

  private record TaskKey(String group, String owner, String task) {
    static TaskKey of(ScalingTarget target) {
      return new TaskKey(target.group(), target.sizeOwner(), target.task());
    }
  }

  /**
   * Creates an empty memory.
   *
   * @param fallback assumed size of a replica that was never seen
   * @param capacity number of tasks, and of applications, to remember, at least 1
   */
  public LastKnown(Allocation fallback, int capacity) {
    this(fallback, capacity, Keeper.NONE);
  }

  /**
   * Creates an empty memory.
   *
   * @param fallback assumed size of a replica that was never seen
   * @param capacity number of tasks, and of applications, to remember, at least 1
   * @param keeper saves new values
   */
  public LastKnown(Allocation fallback, int capacity, Keeper keeper) {
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be at least 1, was " + capacity);
    }
    this.fallback = fallback;
    this.keeper = keeper;
    this.allocations = BoundedMap.leastRecentlyUsed(capacity);
    this.responseTimes = BoundedMap.leastRecentlyUsed(capacity);
    this.latencyLimits = BoundedMap.leastRecentlyUsed(capacity);
    this.imputations = BoundedMap.leastRecentlyUsed(capacity);
    this.reliefs = BoundedMap.leastRecentlyUsed(capacity);
    this.processors = BoundedMap.leastRecentlyUsed(capacity);
  }

  /** Remembers the values of a reading; values that it does not hold stay as they were. */
  public synchronized void remember(ScalingTarget target, MetricsReading reading) {
    if (reading.sizeDoubt().isEmpty()) {
      reading.allocation().ifPresent(allocation -> remember(target, allocation));
    }
    remember(target.app(), reading.window());
  }

  private void remember(String app, MetricsWindow window) {
    double before = responseTimeSeconds(app).orElse(Double.NaN);
    Optional.ofNullable(responseTimes.get(app))
        .map(known -> known.after(window))
        .or(() -> LatencyBaseline.of(window))
        .ifPresent(usual -> responseTimes.put(app, usual));
    responseTimeSeconds(app)
        .filter(seconds -> seconds != before)
        .ifPresent(seconds -> keeper.responseTime(app, seconds));
  }

  synchronized void remember(ScalingTarget target, Allocation allocation) {
    if (!allocation.equals(allocations.put(TaskKey.of(target), allocation))) {
      keeper.allocation(target, allocation);
    }
  }

  /**
   * Restores an allocation that was saved before a restart, or by another instance.
   *
   * @param owner see {@link ScalingTarget#sizeOwner}
   */
  public synchronized void restoreAllocation(
      String group, String owner, String task, Allocation allocation) {
    allocations.put(new TaskKey(group, owner, task), allocation);
  }

  /**
   * Restores a response time that was saved before a restart, or by another instance, unless one is
   * known already.
   */
  public synchronized void restoreResponseTime(String app, double seconds) {
    if (seconds > 0) {
      responseTimes.putIfAbsent(app, LatencyBaseline.restored(seconds));
    }
  }

  /**
   * Remembers and saves the rate of one replica above which its answers are slower than a latency.
   */
  public synchronized void rememberLatencyLimit(
      double latencySeconds, ScalingTarget target, double requestsPerSecond) {
    restoreLatencyLimit(latencySeconds, target, requestsPerSecond);
    keeper.latencyLimit(latencySeconds, target, requestsPerSecond);
  }

  /** Restores such a rate that was saved before a restart, or by another instance. */
  public synchronized void restoreLatencyLimit(
      double latencySeconds, ScalingTarget target, double requestsPerSecond) {
    latencyLimits.put(List.of(target, latencySeconds), requestsPerSecond);
  }

  /** Returns the capacity of a replica within a latency; empty if answers were never too slow. */
  public synchronized Optional<LatencyCapacity> latencyLimit(
      double latencySeconds, ScalingTarget target) {
    return Optional.ofNullable(latencyLimits.get(List.of(target, latencySeconds)))
        .map(rate -> new LatencyCapacity(rate, true));
  }

  /** Returns the last known allocation of (group, task). */
  public synchronized Optional<Allocation> allocation(ScalingTarget target) {
    return Optional.ofNullable(allocations.get(TaskKey.of(target)));
  }

  /** Returns the usual response time of the application, seconds per request. */
  public synchronized Optional<Double> responseTimeSeconds(String app) {
    return Optional.ofNullable(responseTimes.get(app)).map(LatencyBaseline::seconds);
  }

  /** Returns the counts and reporters of the last windows. */
  public synchronized LoadImputation imputation(ScalingTarget target) {
    return imputations.getOrDefault(target, LoadImputation.NEW);
  }

  public synchronized void remember(ScalingTarget target, LoadImputation imputation) {
    imputations.put(target, imputation);
  }

  /** Remembers the last scale-up because answers were slow. */
  public synchronized void remember(ScalingTarget target, ScaleUpAttempt attempt) {
    reliefs.put(target, attempt);
  }

  /** Returns the last scale-up because answers were slow. */
  public synchronized Optional<ScaleUpAttempt> attempt(ScalingTarget target) {
    return Optional.ofNullable(reliefs.get(target));
  }

  /**
   * Returns the processor use of the replicas: the measured one or, if it could not be read, the
   * last one of the last five minutes.
   *
   * @param measured percent; empty if it could not be read
   */
  public synchronized OptionalDouble processorPercent(
      ScalingTarget target, OptionalDouble measured, long epochSecond) {
    measured.ifPresent(
        percent -> processors.put(target, new SignalReading.Sample(percent, epochSecond)));
    return Optional.ofNullable(processors.get(target))
        .filter(sample -> epochSecond - sample.epochSecond() <= PROCESSOR_SECONDS)
        .map(sample -> OptionalDouble.of(sample.value()))
        .orElse(OptionalDouble.empty());
  }

  /**
   * Returns the allocation to plan with: the one in the reading or, while no replica runs or the
   * capacity is given, the last known one or the fallback.
   *
   * @throws MetricsUnavailableException if replicas run and no allocation was read
   */
  public Allocation allocationFor(MetricsQuery query, MetricsReading reading) {
    if (reading.allocation().isPresent()) {
      return reading.allocation().get();
    }
    if (query.currentReplicas() > 0 && query.size() == MetricsSource.Size.REQUIRED) {
      throw new MetricsUnavailableException(
          "no allocation series while replicas run",
          List.of(MetricNames.ALLOCS_CPU_ALLOCATED, MetricNames.ALLOCS_MEMORY_ALLOCATED));
    }
    return allocation(query.target()).orElse(fallback);
  }
}
