package io.productify.optimizer.planning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.MetricsCollector.CollectedLoad;
import io.productify.optimizer.planning.PlanningContext.Horizon;
import io.productify.optimizer.planning.PlanningContext.Stage;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The stage that forecasts the load.
 *
 * @param forecaster forecasts the request rate
 * @param record compares earlier forecasts with the load that came
 * @param surgeGuard whether to plan for at least the current load when it exceeds the upper band
 */
public record TrackingForecaster(Forecaster forecaster, ForecastRecord record, boolean surgeGuard) {

  /** Returns the load to plan for; empty if the engine does not use it. */
  Optional<ExpectedLoad> expect(PlanningContext context, Optional<CollectedLoad> collected) {
    return collected.map(seen -> expect(context, seen));
  }

  private ExpectedLoad expect(PlanningContext context, CollectedLoad collected) {
    context.begin(Stage.FORECAST);
    ScalingTarget target = context.request().target();
    CollectedLoad.Load load = collected.load();
    // This comes first, because it drops a fit that has drifted, which is then fitted again.
    ForecastHealth health = record.observe(target, load);
    Forecast forecast = forecaster.forecast(task(context, load));
    if (!context.request().options().dryRun() && load.quality().measuresLoad()) {
      record.remember(target, load, forecast);
    }
    boolean surging = surgeGuard && load.latest() > forecast.upper()[0];
    Horizon horizon = context.horizon();
    int answered = horizon.firstStep() + horizon.answerSteps();
    Forecast planned = surging ? forecast.atLeast(load.latest(), answered) : forecast;
    return new ExpectedLoad(collected, planned, health, surging);
  }

  private ForecastTask task(PlanningContext context, CollectedLoad.Load load) {
    ScalingTarget target = context.request().target();
    double wanted = context.parameters().forecastQuantile();
    return new ForecastTask(
        target,
        new LoadWindow(load.grid(), load.samples()),
        load.past(),
        new ForecastTask.Wanted(context.horizon().steps(), record.bandQuantile(target, wanted)),
        load.quality());
  }

  /**
   * The load to plan for.
   *
   * @param collected the measured load, and the size of a replica
   * @param forecast the forecast load
   * @param health the kind of load, and the accuracy of earlier forecasts
   * @param surging whether the load exceeds the forecast, so that the first steps were raised to it
   */
  public record ExpectedLoad(
      CollectedLoad collected, Forecast forecast, ForecastHealth health, boolean surging) {}

  /**
   * The kind of load of an application, and the accuracy of its forecasts.
   *
   * @param regime the kind of load in one word
   * @param driftScore loss of accuracy since the fit, in [0, 1): 0 for the same error, 0.5 for
   *     twice the error; empty until enough forecasts have been compared with the load
   */
  public record ForecastHealth(String regime, OptionalDouble driftScore) {

    /** The value before the first comparison. */
    public static final ForecastHealth UNKNOWN =
        new ForecastHealth("unknown", OptionalDouble.empty());

    public ForecastHealth {
      driftScore.ifPresent(
          score -> {
            if (!(score >= 0 && score < 1)) {
              throw new IllegalArgumentException("driftScore must be in [0, 1), was " + score);
            }
          });
    }
  }
}
