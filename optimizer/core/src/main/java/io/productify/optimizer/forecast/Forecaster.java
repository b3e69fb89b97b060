package io.productify.optimizer.forecast;

import io.productify.optimizer.load.ScalingTarget;

/** Port: forecasts the load. Pure and thread-safe; all numbers that it returns are finite. */
public interface Forecaster {

  /** Returns the forecast for the steps that follow the observed ones. */
  Forecast forecast(ForecastTask task);

  /** Has the next forecast of a target made by new models, because the old ones have drifted. */
  default void expire(ScalingTarget target) {}
}
