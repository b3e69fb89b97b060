package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.Command.Direction;
import io.productify.optimizer.plan.request.Command.Kind;
import io.productify.optimizer.plan.request.Commands;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.time.VirtualScheduler;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** 250 requests a second need three replicas. */
class CommandedPlansTest {
  private static final MetricsSource STEADY = Pipelines.source(Pipelines.window(250));
  private static final MetricsSource DOWN =
      query -> CompletableFuture.failedFuture(new MetricsUnavailableException("down", List.of()));

  private final RecordingListener listener = new RecordingListener();
  private final VirtualScheduler time = new VirtualScheduler(Pipelines.NOW);

  private CompletionStage<Decision> answer(
      Kind kind, Direction direction, MetricsSource source, int running) {
    Engine exact = new ExactEngine();
    Commands commands =
        Commands.NONE.with(
            new Command(kind, Command.Scope.ALL, direction, Pipelines.NOW, Instant.MAX, ""));
    return new PlanningDispatcher(
            Pipelines.pipeline(
                source,
                Pipelines.deciders(
                    List.of(exact), exact, Pipelines.committer(Mode.SERVE, listener)),
                Runnable::run),
            new PlanningDispatcher.Bounds(10, 1000),
            new PlanningDispatcher.Clocks(() -> new DecisionStamp("id", Pipelines.NOW), time),
            Runnable::run)
        .obeying(() -> commands)
        .answer(Pipelines.request(running, new Limits(1, 20)));
  }

  @Test
  void aPauseStopsOnlyItsDirection() {
    assertThat(time.await(answer(Kind.PAUSE, Direction.DOWN, STEADY, 9)).desired()).containsOnly(9);
    assertThat(time.await(answer(Kind.PAUSE, Direction.UP, STEADY, 9)).desired()).endsWith(3);
    assertThat(time.await(answer(Kind.PAUSE, Direction.UP, STEADY, 1)).desired()).containsOnly(1);
  }

  @Test
  void aPauseOfScaleUpsReplacesTheCallersFloorsAlsoWithoutAPlan() {
    for (MetricsSource source : List.<MetricsSource>of(DOWN, query -> new CompletableFuture<>())) {
      Decision held = time.await(answer(Kind.PAUSE, Direction.UP, source, 2));

      assertThat(held.desired()).containsOnly(2);
      assertThat(held.floors().orElseThrow().counts()).containsOnly(0);
      assertThat(ShortReason.of(held)).endsWith("Scale-up is paused");
    }
    assertThat(listener.failures).as("the log still has the failure").hasSize(1);
  }

  /** A caller knows observe mode by these three. */
  @Test
  void observeModeReachesTheCallerAlsoWithoutMetrics() {
    for (MetricsSource source : List.of(STEADY, DOWN)) {
      Decision observed = time.await(answer(Kind.OBSERVE, Direction.BOTH, source, 9));

      assertThat(observed.noChange()).isTrue();
      assertThat(observed.fallback()).isFalse();
      assertThat(observed.floors()).isEmpty();
    }
  }

  @Test
  void aPauseOfScaleDownsLeavesAFailureAndTheFloorsAsTheyAre() {
    assertThat(answer(Kind.PAUSE, Direction.DOWN, DOWN, 2)).isCompletedExceptionally();
  }
}
