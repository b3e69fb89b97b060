package io.productify.optimizer.forecast.accuracy;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Judges the forecasts of one application by the load that came. Not thread-safe.
 *
 * <p>At each horizon, a step is judged once: by its first forecast, when its sample is there. A new
 * step length starts everything again, since errors over 15 s and 60 s are not comparable.
 */
final class ForecastAccuracy {

  /** Shown until a band is asked for. */
  private static final double USUAL_BAND = 0.9;

  private QuantileCalibrator band = new QuantileCalibrator();
  private List<HorizonAccuracy> horizons = List.of();
  private OptionalLong modelsSince = OptionalLong.empty();
  private Optional<ForecastQuality.Drop> lastDrop = Optional.empty();
  private long newestEpochSecond;
  private int stepSeconds;
  private double changePerStep;
  private double wanted = USUAL_BAND;

  ForecastAccuracy() {
    start();
  }

  private void start() {
    band = new QuantileCalibrator();
    horizons =
        Arrays.stream(ForecastQuality.Horizon.values())
            .map(horizon -> new HorizonAccuracy(horizon, band))
            .toList();
    modelsSince = OptionalLong.empty();
  }

  /** Judges earlier forecasts by a window of samples, {@code NaN} where missing. */
  void observe(LoadWindow window) {
    TimeGrid grid = window.grid();
    if (grid.stepSeconds() != stepSeconds) {
      start();
      stepSeconds = grid.stepSeconds();
      newestEpochSecond = grid.endEpochSecond();
    }
    long behind = newestEpochSecond - grid.endEpochSecond();
    if (behind > (long) HorizonAccuracy.LATE_STEPS * stepSeconds) {
      // The clock was set back: the steps that forecasts wait for are not the ones that come.
      horizons.forEach(HorizonAccuracy::forgetWaiting);
    } else if (behind > 0) {
      // A later request has judged by newer samples already.
      return;
    }
    newestEpochSecond = grid.endEpochSecond();
    changePerStep = window.meanChange();
    horizons.forEach(horizon -> horizon.observe(window, modelsSince));
  }

  /**
   * Remembers a forecast.
   *
   * @param grid of the window it was made from; its first step is the one after the last point
   */
  void remember(TimeGrid grid, Forecast forecast) {
    if (grid.stepSeconds() != stepSeconds || grid.endEpochSecond() != newestEpochSecond) {
      return;
    }
    OptionalLong since = modelsSince(forecast);
    if (!since.equals(modelsSince)) {
      useModels(since);
    }
    horizons.forEach(horizon -> horizon.remember(forecast, grid, wanted));
  }

  /** Returns the time that identifies the models of a forecast; empty for a load that is held. */
  static OptionalLong modelsSince(Forecast forecast) {
    return forecast
        .model()
        .fitted()
        .map(fitted -> OptionalLong.of(fitted.sinceEpochSecond()))
        .orElse(OptionalLong.empty());
  }

  /** The drift score covers the forecasts of one set of models only. */
  private void useModels(OptionalLong since) {
    modelsSince = since;
    horizons.forEach(HorizonAccuracy::forgetDrift);
  }

  /** Records that the models are dropped because of drift, and starts the score again. */
  void dropModels() {
    driftScore()
        .ifPresent(
            score -> lastDrop = Optional.of(new ForecastQuality.Drop(newestEpochSecond, score)));
    useModels(OptionalLong.empty());
  }

  /** Returns the quantile to ask for, so that the wanted share of the steps is under the band. */
  double bandQuantile(double share) {
    return band.quantile(share);
  }

  /** Sets the share for the forecasts that follow. */
  void aimAt(double share) {
    wanted = share;
  }

  /**
   * Returns the highest drift score; empty until enough forecasts were judged. The end of the plan
   * does not count: models are replaced before their forecasts for it can be judged.
   */
  OptionalDouble driftScore() {
    return horizons.stream()
        .filter(horizon -> horizon.horizon() != ForecastQuality.Horizon.PLAN)
        .flatMapToDouble(horizon -> horizon.driftScore().stream())
        .max();
  }

  /** Returns the accuracy so far. */
  ForecastQuality quality() {
    return new ForecastQuality(
        driftScore(),
        horizons.stream().mapToInt(HorizonAccuracy::judgedForDrift).max().orElse(0),
        modelsSince,
        lastDrop,
        wanted,
        band.quantile(wanted),
        horizons.stream().map(horizon -> horizon.quality(changePerStep)).toList());
  }
}
