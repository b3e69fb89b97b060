package io.productify.optimizer.forecast;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.ScalingTarget;

/**
 * A request for a forecast.
 *
 * @param target the application
 * @param load its recent request rate; the forecast starts one step after the last point
 * @param past history and calendar
 * @param wanted horizon and upper quantile
 * @param quality of the window
 */
public record ForecastTask(
    ScalingTarget target, LoadWindow load, Past past, Wanted wanted, DataQuality quality) {

  /** A task whose window holds the whole load. */
  public ForecastTask(ScalingTarget target, LoadWindow load, Past past, Wanted wanted) {
    this(target, load, past, wanted, DataQuality.COMPLETE);
  }

  /**
   * The history and the calendar of an application.
   *
   * @param history request rates of days and weeks; may be empty
   * @param calendar the users' days, weeks and events
   */
  public record Past(LoadHistory history, LocalCalendar calendar) {

    /** No history, and a calendar in UTC without events. */
    public static final Past NONE = new Past(LoadHistory.NONE, LocalCalendar.UTC);
  }

  /**
   * The horizon and the upper quantile of a forecast.
   *
   * @param horizonSteps steps to look ahead, at least 1
   * @param quantile of the upper band, at least 0.5 and below 1
   */
  public record Wanted(int horizonSteps, double quantile) {

    public Wanted {
      if (horizonSteps < 1) {
        throw new IllegalArgumentException("horizonSteps must be at least 1, was " + horizonSteps);
      }
      if (!(quantile >= 0.5 && quantile < 1)) {
        throw new IllegalArgumentException("quantile must be in [0.5, 1), was " + quantile);
      }
    }
  }

  /** Returns this task for another window and past. */
  public ForecastTask with(LoadWindow otherLoad, Past otherPast) {
    return new ForecastTask(target, otherLoad, otherPast, wanted, quality);
  }
}
