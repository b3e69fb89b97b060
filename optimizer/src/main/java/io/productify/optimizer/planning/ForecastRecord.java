package io.productify.optimizer.planning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.MetricsCollector.CollectedLoad;
import io.productify.optimizer.planning.TrackingForecaster.ForecastHealth;

/** Port: compares the forecasts of each application with the load that came. Thread-safe. */
public interface ForecastRecord {

  /**
   * Compares earlier forecasts with the newest load and returns the result. A load that may be
   * higher than measured is ignored.
   */
  ForecastHealth observe(ScalingTarget target, CollectedLoad.Load load);

  /**
   * Returns the quantile to request for the upper band, corrected by how often the load exceeded
   * earlier bands.
   *
   * @param wanted share of the load values that should be below the band, at least 0.5, below 1
   * @return a quantile in the same range
   */
  double bandQuantile(ScalingTarget target, double wanted);

  /**
   * Stores a forecast for a later comparison.
   *
   * @param load the load that it was made from; the forecast starts one step after its last point
   */
  void remember(ScalingTarget target, CollectedLoad.Load load, Forecast forecast);
}
