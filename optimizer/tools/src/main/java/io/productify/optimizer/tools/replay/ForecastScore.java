package io.productify.optimizer.tools.replay;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.simulation.service.PlayedTrace;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Accuracy of the forecasts that plans were made from, at 1, 4 and 20 steps and at the plan's
 * horizon.
 */
public final class ForecastScore {

  /** The farthest horizon that is always compared, steps. */
  static final int FARTHEST = 20;

  private final PlayedTrace played;
  private final TreeMap<Integer, Sums> sums = new TreeMap<>();
  private final double[] median;
  private final double[] upper;

  ForecastScore(PlayedTrace played) {
    this.played = played;
    this.median = new double[played.steps()];
    this.upper = new double[played.steps()];
    Arrays.fill(median, Double.NaN);
    Arrays.fill(upper, Double.NaN);
  }

  /**
   * Accuracy at one horizon.
   *
   * @param stepsAhead the horizon: 1 is the step that begins when the forecast is made
   * @param forecasts number of forecasts for steps whose load was recorded
   * @param mase mean absolute error of the median, divided by the mean change from step to step
   *     before the replay; {@code NaN} if there was no change
   * @param bias mean of forecast minus load, divided by the mean load; {@code NaN} without load
   * @param underTheBand share of the loads at or below the upper quantile, 0 to 1
   * @param underTheBandAboveZero the same share of the loads above zero
   */
  public record AtHorizon(
      int stepsAhead,
      int forecasts,
      double mase,
      double bias,
      double underTheBand,
      double underTheBandAboveZero) {}

  /** Sums at one horizon. */
  private static final class Sums {
    private int forecasts;
    private int aboveZero;
    private double absoluteError;
    private double error;
    private double load;
    private int covered;
    private int coveredAboveZero;

    void add(double actual, Forecast forecast, int index) {
      forecasts++;
      absoluteError += Math.abs(actual - forecast.median(index));
      error += forecast.mean()[index] - actual;
      load += actual;
      int under = actual <= forecast.upper()[index] ? 1 : 0;
      covered += under;
      aboveZero += actual > 0 ? 1 : 0;
      coveredAboveZero += actual > 0 ? under : 0;
    }

    AtHorizon at(int stepsAhead, double scale) {
      return new AtHorizon(
          stepsAhead,
          forecasts,
          absoluteError / forecasts / scale,
          error / load,
          (double) covered / forecasts,
          (double) coveredAboveZero / aboveZero);
    }
  }

  /**
   * Adds a forecast.
   *
   * @param madeEpochSecond beginning of the first step of the forecast
   * @param planned number of steps that the plan uses
   * @param forecast covers at least {@value #FARTHEST} steps
   */
  void add(long madeEpochSecond, int planned, Forecast forecast) {
    // The optimizer dates a step at a multiple of its length.
    long offset = Math.floorMod(played.grid().startEpochSecond(), played.stepSeconds());
    int step = played.grid().nearestIndex(madeEpochSecond + offset);
    median[step - played.first()] = forecast.median(0);
    upper[step - played.first()] = forecast.upper()[0];
    for (int horizon : IntStream.of(1, 4, FARTHEST, planned).distinct().toArray()) {
      int met = step + horizon - 1;
      if (met < played.end() && !Double.isNaN(played.rate(met))) {
        sums.computeIfAbsent(horizon, absent -> new Sums())
            .add(played.rate(met), forecast, horizon - 1);
      }
    }
  }

  /** Returns the accuracy by horizon, ascending. */
  public List<AtHorizon> horizons() {
    double scale = played.persistenceError();
    return sums.entrySet().stream().map(each -> each.getValue().at(each.getKey(), scale)).toList();
  }

  /**
   * Returns the forecast of each step at its beginning, requests per second; {@code NaN} if none
   * was made.
   */
  public double[] median() {
    return median.clone();
  }

  /** Returns the upper quantile that belongs to each {@link #median}. */
  public double[] upper() {
    return upper.clone();
  }
}
