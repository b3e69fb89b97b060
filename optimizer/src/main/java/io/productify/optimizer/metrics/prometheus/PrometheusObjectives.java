package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.LatencyCapacity;
import io.productify.optimizer.metrics.LatencyCapacity.Estimate;
import io.productify.optimizer.metrics.LatencyObjective;
import io.productify.optimizer.metrics.Objectives;
import io.productify.optimizer.metrics.PastCapacity;
import io.productify.optimizer.metrics.RefreshingCache;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.metrics.UsageHistory;
import io.productify.optimizer.metrics.UsageHistory.Usage;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads a team's objectives from Prometheus in the background: the latencies of the last three days
 * every hour, and the error budget every minute.
 */
public final class PrometheusObjectives implements Objectives.Source {

  private static final int POINTS = 3 * 86_400 / LatencyCapacity.STEP_SECONDS;
  private static final int HOUR_SECONDS = 3600;
  private static final int MINUTE_SECONDS = 60;

  private final PrometheusSignals signals;
  private final SignalSettings names;

  /** By target and latency. */
  private final RefreshingCache<List<Object>, Learned> latencies;

  private final RefreshingCache<String, OptionalDouble> budgets;
  private final RefreshingCache<List<Object>, Optional<PastCapacity>> earlier;

  /** The capacity so far, and whether the application has requests but no histogram. */
  private record Learned(Estimate estimate, boolean lacksHistogram) {

    static final Learned NOTHING = new Learned(Estimate.NONE, false);

    /** An idle application has no latencies either, and must still be able to start. */
    static Learned of(
        UsageHistory history, LatencyObjective latency, Optional<LatencyCapacity> known) {
      boolean requests =
          history.column(Usage.REPLICA_RATE).stream()
              .flatMapToDouble(Arrays::stream)
              .anyMatch(rate -> rate > 0);
      return new Learned(
          LatencyCapacity.of(history, 100, Optional.of(latency)).after(known),
          requests && !history.has(Usage.LATENCY_SECONDS));
    }

    Optional<LatencyCapacity> capacity() {
      return estimate.capacity();
    }

    int lifetimeSeconds() {
      if (lacksHistogram) {
        return MINUTE_SECONDS;
      }
      return capacity().isPresent() || estimate.missingBound().isPresent()
          ? HOUR_SECONDS
          : LatencyCapacity.STEP_SECONDS;
    }
  }

  /**
   * @param applications number of applications to remember, at least 1
   */
  public PrometheusObjectives(PrometheusSignals signals, SignalSettings names, int applications) {
    this.signals = signals;
    this.names = names;
    this.latencies =
        new RefreshingCache<>(applications, Learned::lifetimeSeconds, signals.patience());
    this.budgets = new RefreshingCache<>(applications, left -> MINUTE_SECONDS);
    this.earlier = new RefreshingCache<>(applications, found -> HOUR_SECONDS, signals.patience());
  }

  @Override
  public CompletionStage<Objectives> read(
      ScalingTarget target,
      Optional<LatencyObjective> latency,
      Optional<LatencyCapacity> limit,
      Instant now) {
    CompletionStage<Optional<Learned>> learned =
        latency.isPresent()
            ? learned(target, latency.get(), limit, now)
            : CompletableFuture.completedStage(Optional.of(Learned.NOTHING));
    return learned.thenCombine(
        budgetLeft(target.name(), now), (found, left) -> objectives(target, found, left));
  }

  @Override
  public CompletionStage<Optional<PastCapacity>> earlier(
      ScalingTarget target, double serviceLevel, Optional<LatencyObjective> latency, Instant now) {
    return earlier
        .get(
            List.of(target, serviceLevel, latency),
            now,
            old ->
                signals
                    .answers(
                        target,
                        queries -> queries.outcomes(target, LatencyCapacity.STEP_SECONDS, latency),
                        lastDays(now))
                    .thenApply(history -> PastCapacity.of(history, serviceLevel, latency)))
        .thenApply(found -> found.flatMap(Function.identity()));
  }

  private static TimeGrid lastDays(Instant now) {
    int step = LatencyCapacity.STEP_SECONDS;
    return new TimeGrid(now.getEpochSecond() - (POINTS - 1L) * step, step, POINTS);
  }

  private CompletionStage<Optional<Learned>> learned(
      ScalingTarget target,
      LatencyObjective latency,
      Optional<LatencyCapacity> limit,
      Instant now) {
    return latencies.get(
        List.of(target, latency),
        now,
        old ->
            signals
                .answers(
                    target,
                    queries ->
                        queries.latencies(target, LatencyCapacity.STEP_SECONDS, latency.percent()),
                    lastDays(now))
                .thenApply(
                    history ->
                        Learned.of(
                            history, latency, limit.or(() -> old.flatMap(Learned::capacity)))));
  }

  private CompletionStage<OptionalDouble> budgetLeft(String app, Instant now) {
    return names.nameOf(SignalSeries.ERROR_BUDGET).isEmpty()
        ? CompletableFuture.completedStage(OptionalDouble.empty())
        : budgets
            .get(app, now, old -> signals.errorBudgetLeft(app, now))
            .thenApply(left -> left.orElse(OptionalDouble.empty()));
  }

  private Objectives objectives(
      ScalingTarget target, Optional<Learned> learned, OptionalDouble budgetLeft) {
    if (learned.filter(Learned::lacksHistogram).isPresent()) {
      throw new Objectives.MissingHistogramException(
          names.missingHistogram(target.identity().loadOrDefault()));
    }
    return new Objectives(
        learned.flatMap(Learned::capacity),
        learned.flatMap(found -> found.estimate().missingBound()),
        budgetLeft,
        learned.isPresent() ? Optional.empty() : Optional.of("the latencies could not be read"));
  }
}
