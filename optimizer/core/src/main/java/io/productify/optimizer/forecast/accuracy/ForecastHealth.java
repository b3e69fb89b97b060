package io.productify.optimizer.forecast.accuracy;

import java.util.OptionalDouble;

/**
 * The kind of load of an application, and the accuracy of its forecasts.
 *
 * @param regime the kind of load in one word
 * @param driftScore loss of accuracy since the fit, in [0, 1): 0 for the same error, 0.5 for twice
 *     the error; empty until enough forecasts have been compared with the load
 */
public record ForecastHealth(String regime, OptionalDouble driftScore) {

  /** The value before the first comparison. */
  public static final ForecastHealth UNKNOWN =
      new ForecastHealth("unknown", OptionalDouble.empty());

  public ForecastHealth {
    driftScore.ifPresent(score -> {
      if (!(score >= 0 && score < 1)) {
        throw new IllegalArgumentException("driftScore must be in [0, 1), was " + score);
      }
    });
  }
}
