package io.productify.optimizer.planning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.MetricsCollector.CollectedLoad;
import io.productify.optimizer.planning.TrackingForecaster.ForecastHealth;

/** Judges nothing. */
final class UnjudgedForecasts implements ForecastRecord {

  @Override
  public ForecastHealth observe(ScalingTarget target, CollectedLoad.Load load) {
    return ForecastHealth.UNKNOWN;
  }

  @Override
  public double bandQuantile(ScalingTarget target, double wanted) {
    return wanted;
  }

  @Override
  public void remember(ScalingTarget target, CollectedLoad.Load load, Forecast forecast) {}
}
