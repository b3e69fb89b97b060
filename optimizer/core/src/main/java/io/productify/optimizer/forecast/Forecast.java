package io.productify.optimizer.forecast;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntFunction;

/**
 * Requests per second over the next steps. Index 0 is the step that begins now.
 *
 * @param mean expected rate for each step, requests per second, at least 0
 * @param upper upper quantile for each step, requests per second, never below the mean
 * @param scenarios equally likely rates for each step, ascending: {@code [step][scenario]}
 * @param model the model that made the forecast
 */
public record Forecast(double[] mean, double[] upper, double[][] scenarios, Model model) {

  /** Number of equally likely values for each step. */
  public static final int SCENARIOS = 24;

  /**
   * The model behind a forecast.
   *
   * @param name its name
   * @param reason why this model was used, for people
   * @param cycle the cycle that most of the forecast follows
   * @param fitted accuracy when it was fitted; empty for a model that is not fitted
   */
  public record Model(String name, String reason, Cycle cycle, Optional<Fitted> fitted) {

    /** A model that follows no cycle and is not fitted. */
    public Model(String name, String reason) {
      this(name, reason, Cycle.NONE);
    }

    /** A model that is not fitted. */
    public Model(String name, String reason, Cycle cycle) {
      this(name, reason, cycle, Optional.empty());
    }

    /** Returns this model with another accuracy. */
    public Model with(Fitted other) {
      return new Model(name, reason, cycle, Optional.of(other));
    }
  }

  /**
   * The accuracy of a model when it was fitted. Later forecasts are compared with it.
   *
   * @param sinceEpochSecond time of the last fit for another reason than age: the load has been the
   *     same since then
   * @param meanAbsoluteErrors error of each step's median in the window of the fit, requests per
   *     second; {@code NaN} if there were too few errors
   */
  public record Fitted(long sinceEpochSecond, double[] meanAbsoluteErrors) {}

  /** A cycle that a load follows. */
  public enum Cycle {
    /** No cycle. */
    NONE,
    /** The day. */
    DAY,
    /** The week. */
    WEEK
  }

  public Forecast {
    if (mean.length == 0 || upper.length != mean.length || scenarios.length != mean.length) {
      throw new IllegalArgumentException(
          "mean, upper and scenarios must have one entry for each of at least 1 step, had "
              + mean.length
              + ", "
              + upper.length
              + " and "
              + scenarios.length);
    }
    for (int step = 0; step < mean.length; step++) {
      if (!(mean[step] >= 0) || !(upper[step] >= mean[step]) || Double.isInfinite(upper[step])) {
        throw new IllegalArgumentException(
            "0 <= mean <= upper must hold at step %d, were %s and %s"
                .formatted(step, mean[step], upper[step]));
      }
    }
  }

  /** Returns this forecast with the accuracy of its model. */
  public Forecast with(Fitted fitted) {
    return new Forecast(mean, upper, scenarios, model.with(fitted));
  }

  /**
   * Returns this forecast with the values of its first steps raised to a rate where they are lower.
   *
   * @param requestsPerSecond lower bound of each value
   * @param steps number of steps to raise, from step 0
   */
  public Forecast atLeast(double requestsPerSecond, int steps) {
    return changed(steps, step -> rate -> Math.max(rate, requestsPerSecond));
  }

  /** Returns this forecast with a change of all values in each of its first steps. */
  public Forecast changed(int steps, IntFunction<DoubleUnaryOperator> changeOfStep) {
    double[] otherMean = mean.clone();
    double[] otherUpper = upper.clone();
    double[][] otherScenarios = scenarios.clone();
    for (int step = 0; step < Math.min(steps, mean.length); step++) {
      DoubleUnaryOperator change = changeOfStep.apply(step);
      otherMean[step] = change.applyAsDouble(mean[step]);
      otherUpper[step] = change.applyAsDouble(upper[step]);
      otherScenarios[step] = Arrays.stream(scenarios[step]).map(change).toArray();
    }
    return new Forecast(otherMean, otherUpper, otherScenarios, model);
  }

  /** Returns the number of steps. */
  public int horizonSteps() {
    return mean.length;
  }

  /**
   * Returns the median rate, requests per second. It has the smallest expected absolute error; the
   * mean has the smallest squared error.
   *
   * @param step from 0
   */
  public double median(int step) {
    double[] ascending = scenarios[step];
    int half = ascending.length / 2;
    return ascending.length % 2 == 1
        ? ascending[half]
        : (ascending[half - 1] + ascending[half]) / 2;
  }
}
