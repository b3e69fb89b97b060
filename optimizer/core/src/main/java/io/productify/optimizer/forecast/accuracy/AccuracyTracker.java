package io.productify.optimizer.forecast.accuracy;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.MeasuredLoad;

/** The accuracy of the forecasts of one application, and its kind of load. Thread-safe. */
public final class AccuracyTracker {

  /** A regime describes hours, and takes as long to find as a plan. */
  private static final int REGIME_SECONDS = 60;

  private final ForecastAccuracy accuracy = new ForecastAccuracy();
  private Regime regime = Regime.UNKNOWN;
  private LoadHistory history = LoadHistory.NONE;
  private double dailyShare;
  private long regimeEpochSecond;

  /**
   * Judges earlier forecasts by new samples, unless there may be more load than they show.
   *
   * @param onDrift run if the drift score has reached the threshold; the score then begins again
   */
  public synchronized ForecastHealth observe(
      MeasuredLoad load, double refitThreshold, Runnable onDrift) {
    if (load.quality().measuresLoad()) {
      dailyShare = dailyShare(load);
      history = load.past().history();
      judgeRegime(load);
      accuracy.observe(new LoadWindow(load.grid(), load.samples()));
    }
    ForecastHealth health = new ForecastHealth(regime.label(), accuracy.driftScore());
    if (health.driftScore().orElse(0) >= refitThreshold) {
      accuracy.dropModels();
      onDrift.run();
    }
    return health;
  }

  private void judgeRegime(MeasuredLoad load) {
    long age = load.grid().endEpochSecond() - regimeEpochSecond;
    if (regime == Regime.UNKNOWN || age <= 0 || age >= REGIME_SECONDS) {
      regime = Regime.of(load.requestsPerSecond(), load.gapRatio(), dailyShare);
      regimeEpochSecond = load.grid().endEpochSecond();
    }
  }

  /** Returns the kind of a load with the drift so far, and learns nothing. */
  public synchronized ForecastHealth preview(MeasuredLoad load) {
    return new ForecastHealth(
        Regime.of(load.requestsPerSecond(), load.gapRatio(), dailyShare(load)).label(),
        accuracy.driftScore());
  }

  /** The share takes long to compute, so that is done once for each history. */
  private double dailyShare(MeasuredLoad load) {
    return history == load.past().history()
        ? dailyShare
        : Regime.dailyShare(load.past().history(), load.past().calendar());
  }

  /** Returns the quantile to ask for, so that a share of the load lies under the upper band. */
  public synchronized double bandQuantile(double coverage) {
    return accuracy.bandQuantile(coverage);
  }

  /** Keeps the forecast of a whole load for a later comparison. */
  public synchronized void track(MeasuredLoad load, Forecast forecast, double coverage) {
    if (load.quality().measuresLoad()) {
      accuracy.aimAt(coverage);
      accuracy.remember(load.grid(), forecast);
    }
  }

  public synchronized Regime regime() {
    return regime;
  }

  public synchronized ForecastQuality quality() {
    return accuracy.quality();
  }
}
