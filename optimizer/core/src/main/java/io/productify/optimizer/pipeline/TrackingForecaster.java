package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.forecast.fit.Fallback;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.plan.learning.Lesson;
import io.productify.optimizer.plan.request.Horizon;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.state.Learners;
import java.util.Optional;

/**
 * The stage that forecasts the load, and compares earlier forecasts with it.
 *
 * @param refitThreshold drift score from which models are fitted anew; 1 is never reached
 * @param surgeGuard whether to plan for at least the current load when it exceeds the upper band
 */
public record TrackingForecaster(Forecaster forecaster, double refitThreshold, boolean surgeGuard) {

  public TrackingForecaster {
    if (!(refitThreshold > 0 && refitThreshold <= 1)) {
      throw new IllegalArgumentException(
          "optimizer.drift-refit-threshold must be above 0 and at most 1, was " + refitThreshold);
    }
  }

  /** Returns the load to plan for; empty if none was read. */
  Optional<ExpectedLoad> forecast(
      PlanningContext context, CollectedMetrics metrics, Optional<Lesson> learned) {
    return learned.map(lesson ->
        forecast(
            context,
            metrics.load().orElseThrow().with(lesson),
            lesson,
            metrics.state().learners()));
  }

  private ExpectedLoad forecast(
      PlanningContext context, CollectedLoad collected, Lesson lesson, Learners learners) {
    context.begin(Stage.FORECAST);
    MeasuredLoad load = collected.load();
    Horizon horizon = context.horizon();
    ForecastHealth health =
        learners.observe(load, refitThreshold, () -> forecaster.expire(context.target()));
    double coverage = context.parameters().forecastQuantile();
    Forecast forecast =
        forecaster.forecast(
            new ForecastTask(
                context.target(),
                new LoadWindow(load.grid(), load.samples()),
                load.past(),
                new ForecastTask.Wanted(
                    horizon.steps(), learners.accuracy().bandQuantile(coverage)),
                load.quality()));
    learners.track(load, forecast, coverage);
    boolean surging = surgeGuard && load.latest() > forecast.upper()[0];
    int answered = horizon.firstStep() + horizon.answerSteps();
    return new ExpectedLoad(
        Fallback.PENDING.explains(forecast)
            ? collected.with(DataQuality.ofInput(Optional.of(Fallback.PENDING.explanation())))
            : collected,
        lesson,
        surging ? forecast.atLeast(load.latest(), answered) : forecast,
        health,
        surging);
  }
}
