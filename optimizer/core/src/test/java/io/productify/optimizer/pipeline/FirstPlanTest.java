package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.ForecastSettings;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.LoadForecaster;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The plans before and after the first fit. The load needs three replicas. */
class FirstPlanTest {
  private final FitListener deaf = new FitListener() {};
  private final List<Runnable> fits = new ArrayList<>();
  private final PlanningPipeline pipeline =
      Pipelines.forecasting(
          new LoadForecaster(
              new FitCache(new EnsembleFitter(ForecastSettings.DEFAULT), 10, deaf, () -> 0),
              deaf,
              fits::add));

  private Decision plan(int running) {
    return Pipelines.plan(pipeline, Pipelines.request(running, new Limits(1, 20)));
  }

  @Test
  void itLowersNoCountAndSaysSoUntilTheFitIsMade() {
    Decision first = plan(10);
    assertThat(first.desired()).containsOnly(10);
    assertThat(first.reason()).contains("not fitted yet");

    fits.forEach(Runnable::run);

    assertThat(plan(10).desired()[0]).isLessThan(10);
  }

  @Test
  void itRaisesACountThatIsTooLow() {
    assertThat(plan(1).desired()[0]).isEqualTo(3);
  }

  @Test
  void itLowersNoCountUntilTheFirstReadOfTheHistoryHasEnded() {
    CompletableFuture<MetricsWindow> history = new CompletableFuture<>();
    ExactEngine engine = new ExactEngine();
    PlanningPipeline impatient =
        Pipelines.pipeline(
            Pipelines.sources(
                Pipelines.source(Pipelines.window(250)),
                new HistoryMemory(
                    (target, grid) -> history,
                    HistoryMemory.HistorySettings.defaults(),
                    1,
                    Runnable::run),
                app -> LocalCalendar.UTC),
            Pipelines.deciders(List.of(engine), engine, pipeline.committer()));
    PlanRequest request = Pipelines.request(10, new Limits(1, 20));
    Decision first = Pipelines.plan(impatient, request);
    assertThat(first.desired()).containsOnly(10);
    assertThat(first.reason()).contains("the history is not read yet");

    history.completeExceptionally(new IllegalStateException("too large"));

    assertThat(Pipelines.plan(impatient, request).desired()[0]).isLessThan(10);
  }
}
