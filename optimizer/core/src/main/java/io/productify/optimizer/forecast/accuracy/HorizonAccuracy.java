package io.productify.optimizer.forecast.accuracy;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.TimeGrid;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Iterator;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Compares the forecasts of one application for one horizon with the samples that came. Not
 * thread-safe.
 *
 * <p>Recent errors are exponentially weighted means. The drift score is {@code max(0, 1 - 1 / r)},
 * where r is the recent mean absolute error divided by that of the fit.
 */
final class HorizonAccuracy {

  /** Most forecasts that wait for their samples. */
  static final int CAPACITY = 64;

  /** A sample may come this many steps late. */
  static final int LATE_STEPS = 4;

  /** Results are unknown until this many forecasts were judged. */
  private static final int FEWEST = 8;

  private static final int COVERAGE_STEPS = 500;

  /**
   * Half of the weight is on the newest 34 forecasts: nine minutes with a forecast every 15 s. A
   * larger weight follows single steps, a smaller one still shows the hour before.
   */
  private static final double NEWEST_WEIGHT = 0.02;

  /** Half of the weight is on the newest 14 forecasts. */
  private static final double NEWEST_DRIFT_WEIGHT = 0.05;

  /** Errors below this share of the load count as equal: a constant load is forecast exactly. */
  private static final double NEGLIGIBLE = 1e-6;

  /** The two sides of an exact band differ by rounding. */
  private static final double ROUNDING = 1e-9;

  private final ForecastQuality.Horizon horizon;
  private final QuantileCalibrator band;
  private final ArrayDeque<Awaited> waiting = new ArrayDeque<>(2);
  private long newestDue = Long.MIN_VALUE;
  private OptionalInt steps = OptionalInt.empty();
  private double fittedError = Double.NaN;

  private long judged;
  private double absoluteError;
  private double bias;
  private final BitSet covered = new BitSet(COVERAGE_STEPS);
  private long judgedByBand;

  private int judgedForDrift;
  private double recentError;
  private double recentFittedError;

  /** The forecast of one step, requests per second, until the sample of that step comes. */
  private record Awaited(
      long dueEpochSecond,
      double median,
      double mean,
      double upper,
      double wantedCoverage,
      OptionalLong modelsSince,
      double fittedError) {}

  /**
   * @param band learns whether each step was under its band
   */
  HorizonAccuracy(ForecastQuality.Horizon horizon, QuantileCalibrator band) {
    this.horizon = horizon;
    this.band = band;
  }

  ForecastQuality.Horizon horizon() {
    return horizon;
  }

  /**
   * Keeps a forecast until its step has come. For a distant horizon it keeps only some forecasts,
   * since overlapping errors are almost equal.
   *
   * @param grid of the window that the forecast was made from
   * @param wantedCoverage share of the steps that should lie under the upper band
   */
  void remember(Forecast forecast, TimeGrid grid, double wantedCoverage) {
    steps = horizon.steps(forecast.horizonSteps());
    fittedError = Double.NaN;
    if (steps.isEmpty()) {
      return;
    }
    int ahead = steps.getAsInt();
    long due = grid.endEpochSecond() + (long) ahead * grid.stepSeconds();
    int step = ahead - 1;
    fittedError =
        forecast.model().fitted().map(fit -> fit.meanAbsoluteErrors()[step]).orElse(Double.NaN);
    int every = 1 + ahead / (CAPACITY - LATE_STEPS);
    if (due >= newestDue + (long) every * grid.stepSeconds()) {
      newestDue = due;
      waiting.addLast(
          new Awaited(
              due,
              forecast.median(step),
              forecast.mean()[step],
              forecast.upper()[step],
              wantedCoverage,
              ForecastAccuracy.modelsSince(forecast),
              fittedError));
      if (waiting.size() > CAPACITY) {
        waiting.removeFirst();
      }
    }
  }

  /** Returns the number of forecasts that wait for their samples. */
  int waiting() {
    return waiting.size();
  }

  /** Drops the forecasts that wait for their samples. */
  void forgetWaiting() {
    waiting.clear();
    newestDue = Long.MIN_VALUE;
  }

  /** Starts the drift score again, for other models. */
  void forgetDrift() {
    judgedForDrift = 0;
  }

  /**
   * Judges each forecast whose sample is in the window, and drops those whose sample is too late.
   *
   * @param modelsSince identifies the models in use; only their forecasts count for the drift score
   */
  void observe(LoadWindow window, OptionalLong modelsSince) {
    TimeGrid grid = window.grid();
    long oldestDue = grid.endEpochSecond() - (long) LATE_STEPS * grid.stepSeconds();
    Iterator<Awaited> oldestFirst = waiting.iterator();
    while (oldestFirst.hasNext()) {
      Awaited forecast = oldestFirst.next();
      if (forecast.dueEpochSecond > grid.endEpochSecond()) {
        return;
      }
      double actual = sampleAt(window, forecast.dueEpochSecond);
      boolean came = Double.isFinite(actual);
      if (came || forecast.dueEpochSecond < oldestDue) {
        oldestFirst.remove();
      }
      if (came) {
        judge(forecast, actual);
        if (modelsSince.equals(forecast.modelsSince) && Double.isFinite(forecast.fittedError)) {
          addToDrift(forecast, actual);
        }
      }
    }
  }

  private static double sampleAt(LoadWindow window, long epochSecond) {
    TimeGrid grid = window.grid();
    int index = grid.nearestIndex(epochSecond);
    boolean on = index >= 0 && index < grid.length() && grid.epochSecondAt(index) == epochSecond;
    return on ? window.requestsPerSecond()[index] : Double.NaN;
  }

  /** Steps without load do not count for the band: a load that is mostly idle would always fit. */
  private void judge(Awaited forecast, double actual) {
    judged++;
    double weight = Math.max(NEWEST_WEIGHT, 1.0 / judged);
    absoluteError += weight * (Math.abs(forecast.median - actual) - absoluteError);
    bias += weight * (forecast.mean - actual - bias);
    if (actual > 0) {
      boolean held = actual <= forecast.upper * (1 + ROUNDING);
      covered.set((int) (judgedByBand % COVERAGE_STEPS), held);
      judgedByBand++;
      band.add(held, forecast.wantedCoverage);
    }
  }

  /** Both means start at the error of the fit, because the first few errors say little. */
  private void addToDrift(Awaited forecast, double actual) {
    double negligible = NEGLIGIBLE * actual + Double.MIN_NORMAL;
    double fitted = forecast.fittedError + negligible;
    double error = Math.abs(forecast.median - actual) + negligible;
    if (judgedForDrift == 0) {
      recentError = fitted;
      recentFittedError = fitted;
    }
    recentError += NEWEST_DRIFT_WEIGHT * (error - recentError);
    recentFittedError += NEWEST_DRIFT_WEIGHT * (fitted - recentFittedError);
    judgedForDrift++;
  }

  /** Returns the number of forecasts that the drift score is based on. */
  int judgedForDrift() {
    return judgedForDrift;
  }

  /** Returns the drift score, in [0, 1); empty until 8 forecasts of the models were judged. */
  OptionalDouble driftScore() {
    double score = Math.max(0, 1 - recentFittedError / recentError);
    return known(judgedForDrift, Math.min(score, Math.nextDown(1.0)));
  }

  /**
   * Returns the accuracy at this horizon.
   *
   * @param changePerStep mean change of the load from step to step, requests per second
   */
  ForecastQuality.AtHorizon quality(double changePerStep) {
    return new ForecastQuality.AtHorizon(
        horizon,
        steps,
        judged,
        known(judged, absoluteError),
        Double.isFinite(fittedError) ? OptionalDouble.of(fittedError) : OptionalDouble.empty(),
        known(judged, bias),
        changePerStep > 0 ? known(judged, absoluteError / changePerStep) : OptionalDouble.empty(),
        known(
            judgedByBand, covered.cardinality() / (double) Math.min(judgedByBand, COVERAGE_STEPS)));
  }

  private static OptionalDouble known(long count, double value) {
    return count < FEWEST ? OptionalDouble.empty() : OptionalDouble.of(value);
  }
}
