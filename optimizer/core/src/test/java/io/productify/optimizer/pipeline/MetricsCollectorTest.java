package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.HistoryMemory.HistorySettings;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Window and history are read side by side, and only the window is required. */
class MetricsCollectorTest {

  private final CompletableFuture<MetricsReading> windowRead = new CompletableFuture<>();
  private final CompletableFuture<MetricsWindow> historyRead = new CompletableFuture<>();

  private CompletableFuture<CollectedLoad> observe() {
    return observe(query -> windowRead, (target, grid) -> historyRead);
  }

  private static CompletableFuture<CollectedLoad> observe(
      MetricsSource windows, HistorySource source) {
    HistoryMemory histories = new HistoryMemory(source, HistorySettings.defaults(), 1);
    return collect(Pipelines.sources(windows, histories, app -> LocalCalendar.UTC))
        .thenApply(metrics -> metrics.load().orElseThrow());
  }

  private static CompletableFuture<CollectedMetrics> collect(MetricsCollector.Sources sources) {
    PlanningContext context = threeRun();
    return new ApplicationRegistry(1, StateStore.NONE)
        .load(context.target(), context.now(), Duration.ZERO, false)
        .thenCompose(state ->
            Pipelines.collector(sources)
                .collectMetrics(
                    SettingsInForce.of(context, state.learned(), sources.windows()), state))
        .toCompletableFuture();
  }

  private static PlanningContext threeRun() {
    PlanningSettings settings =
        new PlanningSettings(
            new EngineRegistry(
                List.of(new Proportional()), EngineRegistry.Roles.only("proportional")),
            Map.of(),
            Pipelines.STEP_SECONDS);
    return Pipelines.context(settings, Pipelines.request(3, new Limits(1, 20)), Pipelines.NOW);
  }

  private static MetricsWindow history(double requestsPerSecond) {
    TimeGrid grid = TimeGrid.endingAt(Pipelines.NOW, 300, 4032);
    double[] rates = new double[4032];
    Arrays.fill(rates, requestsPerSecond);
    return new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rates));
  }

  @Test
  void theLoadHasItsTimesAndItsHistory() {
    CompletableFuture<CollectedLoad> observed = observe();
    windowRead.complete(Pipelines.reading(Pipelines.window(100, Double.NaN, 250)));
    assertThat(observed).as("the first request waits for the history").isNotDone();
    historyRead.complete(history(40));
    MeasuredLoad load = observed.join().load();
    assertThat(load.grid()).isEqualTo(TimeGrid.endingAt(Pipelines.NOW, 15, 240));
    assertThat(load.stepSeconds()).isEqualTo(15);
    assertThat(load.gapRatio()).isEqualTo(1 / 240.0, within(1e-12));
    assertThat(load.samples()[238]).isNaN();
    assertThat(load.requestsPerSecond()[238]).isEqualTo(100);
    assertThat(load.latest()).isEqualTo(250);
    assertThat(load.past().history().grid()).isEqualTo(TimeGrid.endingAt(Pipelines.NOW, 300, 4032));
    assertThat(load.past().history().requestsPerSecond()).containsOnly(40);
  }

  @Test
  void bothReadsAreUnderWayTogether() {
    CompletableFuture<CollectedLoad> observed = observe();
    historyRead.complete(history(40));
    assertThat(observed).isNotDone();
    windowRead.complete(Pipelines.reading(Pipelines.window(100)));
    assertThat(observed).isCompleted();
  }

  @Test
  void aWindowThatCannotBeReadDoesNotWaitForTheHistory() {
    CompletableFuture<CollectedLoad> observed = observe();
    windowRead.completeExceptionally(
        new MetricsUnavailableException("down", List.of("pfy_total_requests")));
    assertThat(observed)
        .isCompletedExceptionally()
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(MetricsUnavailableException.class);
  }

  @Test
  void aWindowThatLacksWhatIsRequiredDoesNotWaitEither() {
    CompletableFuture<CollectedLoad> observed = observe();
    windowRead.complete(
        Pipelines.reading(new MetricsWindow(TimeGrid.endingAt(Pipelines.NOW, 15, 240), Map.of())));
    assertThat(observed).isCompletedExceptionally();
  }

  @Test
  void aHistoryThatCannotBeReadIsNone() {
    CompletableFuture<CollectedLoad> observed = observe();
    windowRead.complete(Pipelines.reading(Pipelines.window(100)));
    historyRead.completeExceptionally(
        new MetricsUnavailableException("slow", List.of("pfy_total_requests")));
    assertThat(observed.join().load().past().history()).isSameAs(LoadHistory.NONE);
  }

  @Test
  void nothingIsLearnedFromALoadInDoubt() {

    windowRead.complete(
        Pipelines.reading(
            Pipelines.window(100)
                .with(DataQuality.of(DataQuality.Defect.PARTIAL, "half is missing"))));
    CollectedMetrics metrics =
        collect(
                Pipelines.sources(
                    query -> windowRead, Pipelines.NO_HISTORY, app -> LocalCalendar.UTC))
            .join();
    assertThat(metrics.load().orElseThrow().load().quality().doubt()).hasValue("half is missing");
    assertThat(metrics.measurements().orElseThrow().baseline()).isEmpty();
  }
}
