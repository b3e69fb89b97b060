package io.productify.optimizer.tools.replay;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.load.ScalingTarget;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Makes each forecast once for all engines of a replay. Each engine gets the forecast that it would
 * get alone: forecasts do not depend on counts, and all engines ask at the same times.
 */
final class SharedForecasts implements Forecaster {

  private final Forecaster forecaster;
  private final ForecastScore score;
  private final Map<ForecastTask.Wanted, Forecast> ofThisMoment = new HashMap<>();
  private long moment = Long.MIN_VALUE;
  private boolean drifted;
  private final LongSupplier nanoTime;
  private long spentNanos;

  /**
   * @param score receives the first forecast of each time
   */
  SharedForecasts(Forecaster forecaster, ForecastScore score, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.forecaster = forecaster;
    this.score = score;
  }

  @Override
  public Forecast forecast(ForecastTask task) {
    long began = nanoTime.getAsLong();
    long asked = task.load().grid().endEpochSecond();
    if (asked != moment) {
      ofThisMoment.clear();
      moment = asked;
      if (drifted) {
        forecaster.expire(task.target());
      }
    }
    drifted = false;
    boolean first = ofThisMoment.isEmpty();
    Forecast forecast =
        ofThisMoment.computeIfAbsent(task.wanted(), wanted -> forecaster.forecast(task));
    if (first) {
      score.add(asked, task.wanted().horizonSteps(), forecaster.forecast(farther(task)));
    }
    spentNanos += nanoTime.getAsLong() - began;
    return forecast;
  }

  /** Returns the time that all forecasts have taken. */
  long spentNanos() {
    return spentNanos;
  }

  /** Every engine notices the same drift, and only the first one of a moment ends the models. */
  @Override
  public void expire(ScalingTarget target) {
    drifted = true;
  }

  /** Extends a forecast to the horizons that the score compares; the fit stays the same. */
  private static ForecastTask farther(ForecastTask task) {
    ForecastTask.Wanted wanted = task.wanted();
    int horizon = Math.max(ForecastScore.FARTHEST, wanted.horizonSteps());
    return new ForecastTask(
        task.target(),
        task.load(),
        task.past(),
        new ForecastTask.Wanted(horizon, wanted.quantile()));
  }
}
