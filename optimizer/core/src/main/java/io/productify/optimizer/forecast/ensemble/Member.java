package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;

/** One model of the load with fixed parameters. Stateless and thread-safe. */
interface Member {

  /** Returns the model's name, for people. */
  String name();

  /** Returns the cycle that the model follows. */
  Forecast.Cycle cycle();

  /** Returns the model's weight beside an ordinary model with the same error. */
  default double votes() {
    return 1;
  }

  /**
   * Returns the forecasts on the view's scale, {@code [horizon][origin]}, {@code NaN} where the
   * model has none.
   */
  double[][] forecasts(LoadView view, Origins origins);
}
