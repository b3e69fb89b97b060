package io.productify.optimizer.learn.objectives;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.pool.ShownCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.ObjectiveSource;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class ObjectivesCacheTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  /** Two replicas with 10 requests/s each, whose history comes when the test says so. */
  private record SlowSource(CompletableFuture<Boolean> answers) implements ObjectiveSource {
    @Override
    public CompletionStage<UsageHistory> outcomes(
        ScalingTarget target, Optional<LatencyObjective> latency, TimeGrid grid) {
      return answers.thenApply(any ->
          new UsageHistory(grid, Map.of())
              .with(Usage.RUNNING, i -> 2)
              .with(Usage.REPLICA_RATE, i -> 10)
              .with(Usage.RESPONSE_SECONDS, i -> 0.25));
    }

    @Override
    public CompletionStage<UsageHistory> latencies(
        ScalingTarget target, double percent, TimeGrid grid) {
      return outcomes(target, Optional.empty(), grid);
    }

    @Override
    public boolean hasErrorBudgets() {
      return false;
    }

    @Override
    public CompletionStage<OptionalDouble> errorBudgetLeft(String app, Instant now) {
      return CompletableFuture.completedStage(OptionalDouble.empty());
    }

    @Override
    public String missingHistogram(ScalingTarget target) {
      return "";
    }

    @Override
    public Executor patience() {
      return Runnable::run;
    }
  }

  private final SlowSource source = new SlowSource(new CompletableFuture<>());
  private final ObjectivesCache cache = new ObjectivesCache(source, 1);

  private Optional<Double> peakFor(int running) {
    return cache
        .shown(
            new PastPool.Query(
                ScalingTarget.of("web", "shop", ""), 99.9, Optional.empty(), running),
            NOW)
        .toCompletableFuture()
        .join()
        .map(ShownCapacity::peakRate);
  }

  @Test
  void aLateHistoryCountsAlthoughPlansHaveAddedReplicasMeanwhile() {
    assertThat(peakFor(2)).isEmpty();
    source.answers.complete(true);

    assertThat(peakFor(6)).contains(10.0);
  }

  @Test
  void aHistoryOfFewerReplicasThanRanIsThatOfSomethingElse() {
    source.answers.complete(true);

    assertThat(peakFor(6)).isEmpty();
  }
}
