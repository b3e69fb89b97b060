package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Two replicas under {@code hybrid} have counted no request, and the store has their CPU use. */
class AbsentLoadTest {

  private static Decision plan(double cpuPercent) {
    SignalReading signals =
        new SignalReading(
            Map.of(
                Signal.MAX_CPU,
                new SignalReading.Sample(cpuPercent, Pipelines.NOW.getEpochSecond())));
    SignalCollector clusterSignals =
        Pipelines.signals((target, now) -> CompletableFuture.completedStage(signals));
    MetricsWindow empty = new MetricsWindow(TimeGrid.endingAt(Pipelines.NOW, 15, 240), Map.of());
    Engine hybrid = new Hybrid(new ExactEngine());
    return Pipelines.plan(
        Pipelines.pipeline(
            Pipelines.sources(
                Pipelines.source(empty),
                Pipelines.NO_HISTORY,
                app -> LocalCalendar.UTC,
                clusterSignals),
            Pipelines.deciders(
                List.of(hybrid), hybrid, Pipelines.committer(Mode.SERVE, new RecordingListener()))),
        Pipelines.request(2, new Limits(1, 20)));
  }

  @Test
  void theSignalsStillRaiseTheCount() {
    assertThat(plan(99).desired()).containsOnly(5);
  }

  @Test
  void otherwiseTheMissingLoadIsTheError() {
    assertThatThrownBy(() -> plan(10)).hasCauseInstanceOf(MetricsUnavailableException.class);
  }
}
