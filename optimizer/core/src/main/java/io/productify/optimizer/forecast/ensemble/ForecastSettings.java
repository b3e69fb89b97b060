package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.sarimax.SarimaxOrder;

/**
 * Settings of the forecast.
 *
 * @param order of the SARIMAX models
 * @param exog seasonal input of the SARIMAX model
 * @param transform scale on which the load is modelled
 * @param combine rule that combines the models into one forecast
 */
public record ForecastSettings(
    SarimaxOrder order, Exog exog, Transform transform, Combine combine) {

  /** The default settings. */
  public static final ForecastSettings DEFAULT =
      new ForecastSettings(
          SarimaxOrder.DEFAULT, Exog.SEASONAL_PROFILE, Transform.SQRT, Combine.WEIGHTED);

  /** Seasonal input of the SARIMAX model. */
  public enum Exog {
    /** A profile that is fitted to the long history. */
    SEASONAL_PROFILE,
    /** Two daily and two weekly harmonics fitted on the window itself. */
    FOURIER_ONLY,
    /** Nothing. */
    NONE
  }

  /** Scale on which the load is modelled. */
  public enum Transform {
    /** The most likely scale for each window; the square root if the window holds a zero. */
    AUTO,
    /** Square root. */
    SQRT,
    /** Logarithm of the rate plus one. */
    LOG1P,
    /** The rate as it is. */
    NONE
  }

  /** Rule that combines the models into one forecast. */
  public enum Combine {
    /** Mean of all models, weighted by their errors in the replay. */
    WEIGHTED,
    /** The model with the smallest error at each horizon. */
    BEST,
    /** SARIMAX alone. */
    SARIMAX
  }
}
