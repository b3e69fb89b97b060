package io.productify.optimizer.learn.objectives;

import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;
import static io.productify.optimizer.forecast.LocalCalendar.MINUTE_SECONDS;

import io.productify.optimizer.learn.objectives.LatencyCapacity.Estimate;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.ObjectiveSource;
import io.productify.optimizer.load.RefreshingCache;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads a team's objectives in the background: the latencies of the last three days every hour, and
 * the error budget every minute. It keeps only what a new reading would give again.
 */
public final class ObjectivesCache implements Objectives.Source {

  private static final int POINTS = 3 * 86_400 / LatencyCapacity.STEP_SECONDS;

  /** A first capacity comes from a whole week, as that of the report does. */
  private static final int WEEK_POINTS = 7 * 86_400 / LatencyCapacity.STEP_SECONDS;

  private final ObjectiveSource source;

  /** By target and latency. */
  private final RefreshingCache<List<Object>, Estimated> latencies;

  private final RefreshingCache<String, OptionalDouble> budgets;
  private final RefreshingCache<List<Object>, Optional<PastCapacity>> earlier;

  /** What a history shows, and whether the application has requests but no histogram. */
  private record Estimated(Estimate estimate, boolean lacksHistogram, Instant at) {

    static final Estimated NOTHING = new Estimated(Estimate.NONE, false, Instant.EPOCH);

    /** An idle application has no latencies either, and must still be able to start. */
    static Estimated of(UsageHistory history, LatencyObjective latency, Instant at) {
      boolean requests =
          history.column(Usage.REPLICA_RATE).stream()
              .flatMapToDouble(Arrays::stream)
              .anyMatch(rate -> rate > 0);
      return new Estimated(
          LatencyCapacity.of(history, 100, Optional.of(latency)),
          requests && !history.has(Usage.LATENCY_SECONDS),
          at);
    }

    Optional<LearnedLatency> after(LatencyObjective latency, Optional<LearnedLatency> known) {
      return known
          .filter(learned -> learned.estimatedAt().equals(at))
          .or(() ->
              estimate
                  .after(known.map(LearnedLatency::capacity))
                  .capacity()
                  .map(moved -> new LearnedLatency(latency, moved, at)));
    }

    int lifetimeSeconds() {
      if (lacksHistogram) {
        return MINUTE_SECONDS;
      }
      return estimate.capacity().isPresent() || estimate.missingBound().isPresent()
          ? HOUR_SECONDS
          : LatencyCapacity.STEP_SECONDS;
    }
  }

  /**
   * @param applications number of applications to remember, at least 1
   */
  public ObjectivesCache(ObjectiveSource source, int applications) {
    this.source = source;
    this.latencies =
        new RefreshingCache<>(applications, Estimated::lifetimeSeconds, source.patience());
    this.budgets = new RefreshingCache<>(applications, left -> MINUTE_SECONDS);

    this.earlier = new RefreshingCache<>(applications, found -> HOUR_SECONDS, source.patience());
  }

  @Override
  public CompletionStage<Objectives> read(
      ScalingTarget target,
      Optional<LatencyObjective> latency,
      Optional<LearnedLatency> known,
      Instant now) {
    CompletionStage<Optional<Estimated>> estimated =
        latency.isPresent()
            ? estimated(target, latency.get(), now)
            : CompletableFuture.completedStage(Optional.of(Estimated.NOTHING));
    return estimated.thenCombine(
        budgetLeft(target.name(), now),
        (found, left) -> {
          if (found.filter(Estimated::lacksHistogram).isPresent()) {
            throw new Objectives.MissingHistogramException(source.missingHistogram(target));
          }
          return new Objectives(
              latency.flatMap(wanted -> found.flatMap(newest -> newest.after(wanted, known))),
              found.flatMap(newest -> newest.estimate().missingBound()),
              left,
              Optional.of("the latencies could not be read").filter(why -> found.isEmpty()));
        });
  }

  @Override
  public CompletionStage<Optional<PastCapacity>> earlier(
      ScalingTarget target, double serviceLevel, Optional<LatencyObjective> latency, Instant now) {
    return earlier
        .get(
            List.of(target, target.seriesKey(), serviceLevel, latency),
            now,
            old ->
                source
                    .outcomes(
                        target,
                        latency,
                        TimeGrid.endingAt(now, LatencyCapacity.STEP_SECONDS, WEEK_POINTS))
                    .thenApply(history -> PastCapacity.of(history, serviceLevel, latency)))
        .thenApply(found -> found.flatMap(Function.identity()));
  }

  private static TimeGrid lastDays(Instant now) {
    return TimeGrid.endingAt(now, LatencyCapacity.STEP_SECONDS, POINTS);
  }

  private CompletionStage<Optional<Estimated>> estimated(
      ScalingTarget target, LatencyObjective latency, Instant now) {
    return latencies.get(
        List.of(target, target.seriesKey(), latency),
        now,
        old ->
            source
                .latencies(target, latency.percent(), lastDays(now))
                .thenApply(history -> Estimated.of(history, latency, now)));
  }

  private CompletionStage<OptionalDouble> budgetLeft(String app, Instant now) {
    return source.hasErrorBudgets()
        ? budgets
            .get(app, now, old -> source.errorBudgetLeft(app, now))
            .thenApply(left -> left.orElse(OptionalDouble.empty()))
        : CompletableFuture.completedStage(OptionalDouble.empty());
  }
}
