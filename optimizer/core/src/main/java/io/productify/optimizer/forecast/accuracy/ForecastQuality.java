package io.productify.optimizer.forecast.accuracy;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The accuracy of an application's forecasts, measured by the load that came.
 *
 * @param driftScore how much worse they are than when fitted, in [0, 1); empty until 8 forecasts of
 *     the current models were judged
 * @param judgedForDrift forecasts of the current models judged so far, the most at one horizon
 * @param modelsSince UTC epoch second since which models were replaced only because of their age;
 *     empty while no model forecasts
 * @param lastDrop when models were last dropped because of drift
 * @param bandWanted share of the steps that should lie under the upper band
 * @param bandAsked quantile that the forecaster is asked for to reach that share
 * @param horizons one entry for each {@link Horizon}, in their order
 */
public record ForecastQuality(
    OptionalDouble driftScore,
    int judgedForDrift,
    OptionalLong modelsSince,
    Optional<Drop> lastDrop,
    double bandWanted,
    double bandAsked,
    List<AtHorizon> horizons) {

  /** The steps ahead at which forecasts are compared with the load. */
  public enum Horizon {
    /** The next step. */
    NEXT("1"),
    /** Four steps ahead, about when a replica started now begins to serve. */
    FOURTH("4"),
    /** The end of the plan. */
    PLAN("plan");

    private static final int FOUR = 4;

    private final String label;

    Horizon(String label) {
      this.label = label;
    }

    /** Returns the value of the metrics' label {@code horizon}. */
    public String label() {
      return label;
    }

    /**
     * Returns the number of steps ahead; empty if a forecast is too short, or ends at another
     * horizon.
     *
     * @param horizonSteps of the forecast, at least 1
     */
    OptionalInt steps(int horizonSteps) {
      return switch (this) {
        case NEXT -> OptionalInt.of(1);
        case FOURTH -> horizonSteps >= FOUR ? OptionalInt.of(FOUR) : OptionalInt.empty();
        case PLAN ->
            horizonSteps > 1 && horizonSteps != FOUR
                ? OptionalInt.of(horizonSteps)
                : OptionalInt.empty();
      };
    }
  }

  /**
   * Models that were dropped because of drift.
   *
   * @param epochSecond time of the newest observation then
   * @param score the drift score then
   */
  public record Drop(long epochSecond, double score) {}

  /**
   * The accuracy at one horizon. Errors are requests per second, and empty while unknown.
   *
   * @param horizon how far ahead
   * @param steps the same in steps; empty if forecasts do not reach it
   * @param judged number of judged forecasts
   * @param meanAbsoluteError recent mean absolute error of the median
   * @param fittedError the same when the current models were fitted
   * @param bias recent mean of forecast minus load: above 0, the forecast was too high
   * @param scaledError the mean absolute error, divided by the window's mean change from step to
   *     step (MASE, Hyndman and Koehler 2006)
   * @param coverage share of the last 500 steps with load that lay under the upper band
   */
  public record AtHorizon(
      Horizon horizon,
      OptionalInt steps,
      long judged,
      OptionalDouble meanAbsoluteError,
      OptionalDouble fittedError,
      OptionalDouble bias,
      OptionalDouble scaledError,
      OptionalDouble coverage) {}

  public ForecastQuality {
    horizons = List.copyOf(horizons);
  }
}
