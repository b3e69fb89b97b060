package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.KthSelector;

/**
 * The forecasts that every member would have made from each point of the window with its current
 * parameters, and their errors.
 */
final class Replay {

  /** Horizons that are replayed, steps; those between them are interpolated. */
  private static final int[] HORIZONS = {1, 2, 4, 8, 12, 20, 32, 48, 80, 128, 200, 320};

  /** Length of the day on which daylight saving begins. */
  private static final int SECONDS_IN_SHORTEST_DAY = 23 * 3600;

  /** Points that every model needs before its first judged forecast. */
  private static final int LEAST_WARM_UP = 20;

  /** A model with a season of s steps has about s states and needs two seasons to know them. */
  private static final int POINTS_FOR_A_STATE = 2;

  private static final double HALF_LIFE_ORIGINS = 480;

  /** A member with fewer errors is not judged. */
  private static final int ENOUGH_ERRORS = 8;

  /** A member needs this share of the errors of the member that has most, else it is not judged. */
  private static final double ENOUGH_ANSWERS = 0.5;

  private static final double LARGEST_RATIO = 20;
  private static final int CHANGES_OF_A_SAMPLE = 2;
  private static final double ORDINARY_PERCENTILE = 90;

  private final LoadView view;
  private final Origins origins;
  private final List<Member> members;
  private final TimeOfDay timeOfDay;
  private final double[][][] forecasts;
  private final double[] largestErrors;

  private Replay(LoadView view, Origins origins, List<Member> members) {
    this.view = view;
    this.origins = origins;
    this.members = members;
    this.timeOfDay = TimeOfDay.of(view, members);
    this.forecasts =
        members.stream().map(member -> member.forecasts(view, origins)).toArray(double[][][]::new);
    this.largestErrors = new double[origins.horizons().length];
    Arrays.setAll(largestErrors, this::findLargestError);
  }

  /**
   * Returns the horizons that a window can be replayed at, at least the first. All are shorter than
   * a day, because a model that repeats yesterday's load would see the future otherwise.
   */
  static int[] horizonsFor(LoadWindow window) {
    int shortestDay = (SECONDS_IN_SHORTEST_DAY - 1) / window.grid().stepSeconds();
    int longest = Math.max(1, Math.min(shortestDay, window.length() / 3));
    return Arrays.stream(HORIZONS).filter(horizon -> horizon <= longest).toArray();
  }

  /** Returns the number of points that a model needs before its first judged forecast. */
  static int warmUp(int states) {
    return Math.max(LEAST_WARM_UP, POINTS_FOR_A_STATE * states);
  }

  /**
   * Replays members over the view's window.
   *
   * @param warmUp points before the first origin; half of the window at most
   */
  static Replay of(LoadView view, List<Member> members, int[] horizons, int warmUp) {
    int first = Math.min(warmUp, view.length() / 2);
    Origins origins = new Origins(first, view.length() - 1 - first, horizons);
    return new Replay(view, origins, members);
  }

  /**
   * Interpolates between the values at the two replayed horizons around a horizon. Before the first
   * and after the last one the value stays the same.
   *
   * @param horizons replayed horizons, steps, ascending
   * @param valueAt value at the index of a replayed horizon
   */
  static double interpolate(int[] horizons, int horizonSteps, IntToDoubleFunction valueAt) {
    int before = 0;
    while (before < horizons.length - 1 && horizons[before + 1] <= horizonSteps) {
      before++;
    }
    double value = valueAt.applyAsDouble(before);
    if (horizonSteps <= horizons[before] || before == horizons.length - 1) {
      return value;
    }
    double share =
        (double) (horizonSteps - horizons[before]) / (horizons[before + 1] - horizons[before]);
    return value + share * (valueAt.applyAsDouble(before + 1) - value);
  }

  int members() {
    return forecasts.length;
  }

  double votes(int member) {
    return members.get(member).votes();
  }

  /** Returns the weighted forecast from each origin, on the scale. */
  double[] combined(double[] weights, int horizon) {
    double[] combined = new double[origins(horizon)];
    double[] each = new double[members()];
    for (int origin = 0; origin < combined.length; origin++) {
      for (int member = 0; member < each.length; member++) {
        each[member] = forecast(member, origin, horizon);
      }
      combined[origin] =
          timeOfDay.combine(weights, origins.first() + origin, each, horizons()[horizon]);
    }
    return combined;
  }

  int[] horizons() {
    return origins.horizons();
  }

  /** Returns how many origins have an actual value in the window at a horizon. */
  int origins(int horizon) {
    return Math.max(0, view.length() - origins.first() - origins.horizons()[horizon]);
  }

  /**
   * Returns the actual load at a horizon after an origin, on the scale, {@code NaN} where missing.
   */
  double actual(int origin, int horizon) {
    return view.scaled()[origins.first() + origin + origins.horizons()[horizon]];
  }

  /** Returns the forecast of a member, on the scale, {@code NaN} where it had none. */
  double forecast(int member, int origin, int horizon) {
    return forecasts[member][origin][horizon];
  }

  /** Returns the absolute error of a member, on the scale, {@code NaN} where not known. */
  double absoluteError(int member, int origin, int horizon) {
    return Math.abs(actual(origin, horizon) - forecast(member, origin, horizon));
  }

  /** Returns the absolute error of a member, requests per second, {@code NaN} where not known. */
  double absoluteRateError(int member, int origin, int horizon) {
    return Math.abs(rate(actual(origin, horizon)) - rate(forecast(member, origin, horizon)));
  }

  /** Returns the rate of a value on the scale, requests per second, {@code NaN} where missing. */
  double rate(double scaled) {
    return view.scale().rate(scaled);
  }

  /**
   * Returns the mean absolute error of each member, {@code [horizon][member]}, on the scale; {@code
   * NaN} if there were too few errors. Newer errors count more. An outlier in the load is a large
   * error of all members and would make them equal, so errors are limited to {@link #largestError}.
   */
  double[][] meanErrors() {
    double[][] errors = new double[horizons().length][];
    Arrays.setAll(errors, h -> meanErrors(h, false));
    return errors;
  }

  /** Returns the same errors without a limit, requests per second. */
  double[][] meanRateErrors() {
    double[][] errors = new double[horizons().length][];
    Arrays.setAll(errors, h -> meanErrors(h, true));
    return errors;
  }

  private double[] meanErrors(int horizon, boolean asRates) {
    double largest = asRates ? Double.POSITIVE_INFINITY : largestError(horizon);
    double decay = Math.pow(0.5, 1 / HALF_LIFE_ORIGINS);
    double[] errors = new double[members()];
    int[] known = new int[errors.length];
    for (int member = 0; member < errors.length; member++) {
      double sum = 0;
      double total = 0;
      double weight = 1;
      for (int origin = origins(horizon) - 1; origin >= 0; origin--) {
        double error =
            asRates
                ? absoluteRateError(member, origin, horizon)
                : absoluteError(member, origin, horizon);
        if (Double.isFinite(error)) {
          sum += weight * (error < largest ? error : largest);
          total += weight;
          known[member]++;
        }
        weight *= decay;
      }
      errors[member] = sum / total;
    }
    double fewest = Math.max(ENOUGH_ERRORS, ENOUGH_ANSWERS * Arrays.stream(known).max().orElse(0));
    for (int member = 0; member < errors.length; member++) {
      errors[member] = known[member] < fewest ? Double.NaN : errors[member];
    }
    return errors;
  }

  /**
   * Returns the limit beyond which an error is an outlier, on the scale: {@value #LARGEST_RATIO}
   * times the 90th percentile of the load's own changes over the horizon. Infinite for a load that
   * hardly ever changes.
   */
  double largestError(int horizon) {
    return largestErrors[horizon];
  }

  private double findLargestError(int horizon) {
    double[] changes = absoluteChanges(horizon);
    double ordinary = changes.length == 0 ? 0 : StatUtils.percentile(changes, ORDINARY_PERCENTILE);
    return ordinary > 0 ? LARGEST_RATIO * ordinary : Double.POSITIVE_INFINITY;
  }

  /**
   * Returns the largest change over a horizon that is no outlier, on the scale. It skips the two
   * largest changes, which a single absurd sample can cause, and more in a long window: as many as
   * half of a scenario stands for.
   */
  double recurringChange(int horizon) {
    double[] changes = absoluteChanges(horizon);
    int rare = Math.max(CHANGES_OF_A_SAMPLE, changes.length / (2 * Forecast.SCENARIOS) + 1);
    return changes.length > rare
        ? new KthSelector().select(changes, null, changes.length - 1 - rare)
        : 0;
  }

  /** Returns the known absolute changes of the load from each origin to a horizon, on the scale. */
  private double[] absoluteChanges(int horizon) {
    double[] changes = new double[origins(horizon)];
    int known = 0;
    for (int origin = 0; origin < changes.length; origin++) {
      double from = view.scaled()[origins.first() + origin];
      double change = Math.abs(actual(origin, horizon) - from);
      if (Double.isFinite(change)) {
        changes[known++] = change;
      }
    }
    return Arrays.copyOf(changes, known);
  }
}
