package io.productify.optimizer.state;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.forecast.accuracy.AccuracyTracker;
import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.HeadroomEstimator;
import io.productify.optimizer.learn.headroom.HeadroomTask;
import java.util.OptionalDouble;

/**
 * The two parts of a state that learn in place, because they are too large to be copied for each
 * request.
 *
 * @param frozen whether they only answer, as for a dry run
 */
public record Learners(AccuracyTracker accuracy, HeadroomEstimator headroom, boolean frozen) {

  /** Compares earlier forecasts with a load; see {@link AccuracyTracker#observe}. */
  public ForecastHealth observe(MeasuredLoad load, double refitThreshold, Runnable onDrift) {
    return frozen ? accuracy.preview(load) : accuracy.observe(load, refitThreshold, onDrift);
  }

  /** Keeps a forecast, whose band should cover a share of the load, for a later comparison. */
  public void track(MeasuredLoad load, Forecast forecast, double coverage) {
    if (!frozen) {
      accuracy.track(load, forecast, coverage);
    }
  }

  /** Returns the headroom; see {@link HeadroomEstimator#estimate}. */
  public Headroom headroom(HeadroomTask task, OptionalDouble teamBudgetLeft) {
    return frozen
        ? headroom.preview(task, teamBudgetLeft)
        : headroom.estimate(task, teamBudgetLeft);
  }
}
