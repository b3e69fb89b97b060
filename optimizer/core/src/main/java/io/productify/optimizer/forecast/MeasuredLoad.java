package io.productify.optimizer.forecast;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.TimeGrid;

/**
 * The request rate on a regular grid.
 *
 * @param grid time of each value
 * @param requestsPerSecond at least 1 value, oldest first, with gaps filled
 * @param samples the measured values, {@code NaN} for a gap
 * @param past history and calendar
 * @param quality of the request rate, and of the other inputs that go with it
 */
public record MeasuredLoad(
    TimeGrid grid,
    double[] requestsPerSecond,
    double[] samples,
    ForecastTask.Past past,
    DataQuality quality) {

  /** Returns this load with further defects. */
  public MeasuredLoad with(DataQuality further) {
    return new MeasuredLoad(grid, requestsPerSecond, samples, past, quality.and(further));
  }

  /** Returns the grid step, seconds. */
  public int stepSeconds() {
    return grid.stepSeconds();
  }

  /** Returns the share of values that were filled, 0 to 1. */
  public double gapRatio() {
    return (double) (samples.length - new LoadWindow(grid, samples).observations())
        / samples.length;
  }

  /** Returns the newest rate, requests per second. */
  public double latest() {
    return requestsPerSecond[requestsPerSecond.length - 1];
  }
}
