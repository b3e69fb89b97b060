package io.productify.optimizer.api.serving;

import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.forecast.accuracy.ForecastQuality;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Accuracy of the forecasts of one application, compared with the load that came.
 *
 * @param bandWanted share of the steps whose load should be below the upper quantile
 * @param bandAsked quantile that the forecast uses to reach this share
 * @param horizons accuracy one step ahead, four steps ahead, and at the end of the plan
 */
public record QualityBody(double bandWanted, double bandAsked, List<HorizonBody> horizons) {

  /**
   * Growth of the forecast error since the models were fitted.
   *
   * @param score 0 is the error at the fit, 0.5 is twice that error
   * @param judged number of forecasts compared with the load
   * @param modelsSince start of the comparison
   * @param lastRefit last refit because of drift; null if there was none
   */
  public record DriftBody(
      @Schema(minimum = "0", maximum = "1") @Nullable Double score,
      int judged,
      @Nullable String modelsSince,
      @Nullable RefitBody lastRefit) {

    static DriftBody of(ForecastQuality quality) {
      return new DriftBody(
          Nullables.orNull(quality.driftScore()),
          quality.judgedForDrift(),
          time(quality.modelsSince()),
          quality
              .lastDrop()
              .map(drop ->
                  new RefitBody(Instant.ofEpochSecond(drop.epochSecond()).toString(), drop.score()))
              .orElse(null));
    }

    private static @Nullable String time(OptionalLong epochSecond) {
      return epochSecond.isPresent()
          ? Instant.ofEpochSecond(epochSecond.getAsLong()).toString()
          : null;
    }
  }

  /**
   * A refit because of drift.
   *
   * @param at time of the newest measurement
   * @param score drift score before the refit
   */
  public record RefitBody(String at, double score) {}

  /**
   * Accuracy at one horizon. Errors are requests per second, and null until 8 forecasts are
   * compared.
   *
   * @param horizon 1, 4 or plan
   * @param steps length of the horizon; null if the plan is shorter
   * @param judged number of forecasts compared with the load
   * @param mase mean absolute error divided by the mean change of the load from step to step; null
   *     if the load does not change
   * @param meanAbsoluteError recent mean absolute error
   * @param fittedMeanAbsoluteError mean absolute error at the fit
   * @param bias recent mean of forecast minus load; positive if forecasts are too high
   * @param coverage share of the last 500 steps with load below the upper quantile
   */
  public record HorizonBody(
      @Schema(enumeration = {"1", "4", "plan"}) String horizon,
      @Nullable Integer steps,
      long judged,
      @Nullable Double mase,
      @Nullable Double meanAbsoluteError,
      @Nullable Double fittedMeanAbsoluteError,
      @Nullable Double bias,
      @Nullable Double coverage) {

    static HorizonBody of(ForecastQuality.AtHorizon at) {
      return new HorizonBody(
          at.horizon().label(),
          at.steps().isPresent() ? at.steps().getAsInt() : null,
          at.judged(),
          Nullables.orNull(at.scaledError()),
          Nullables.orNull(at.meanAbsoluteError()),
          Nullables.orNull(at.fittedError()),
          Nullables.orNull(at.bias()),
          Nullables.orNull(at.coverage()));
    }
  }

  public static QualityBody of(ForecastQuality quality) {
    return new QualityBody(
        quality.bandWanted(),
        quality.bandAsked(),
        quality.horizons().stream().map(HorizonBody::of).toList());
  }
}
