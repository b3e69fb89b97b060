package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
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

  /** An error counts half after 480 origins. */
  private static final double DECAY = Math.pow(0.5, 1.0 / 480);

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

  /** {@code [member][horizon][origin]}, on the scale. */
  private final double[][][] forecasts;

  /** {@code [horizon][origin]}, on the scale. */
  private final double[][] actual;

  /** {@code [horizon][member]}. */
  private final MeanError[][] errors;

  private final double[] largestErrors;

  /** The error of one member at one horizon, and the number of its forecasts that were judged. */
  private record MeanError(double scaled, double requestsPerSecond, int count) {}

  private Replay(LoadView view, Origins origins, List<Member> members) {
    this.view = view;
    this.origins = origins;
    this.members = members;
    this.timeOfDay = TimeOfDay.of(view, members);
    this.forecasts =
        members.stream().map(member -> member.forecasts(view, origins)).toArray(double[][][]::new);
    this.actual = origins.due(Arrays.copyOf(view.scaled(), view.length() + origins.longest()));
    this.largestErrors = new double[origins.horizons().length];
    Arrays.setAll(largestErrors, this::findLargestError);
    this.errors = new MeanError[largestErrors.length][members.size()];
    for (int h = 0; h < errors.length; h++) {
      for (int member = 0; member < members.size(); member++) {
        errors[h][member] = meanError(forecasts[member][h], h);
      }
    }
  }

  /**
   * Returns the horizons that a window can be replayed at, at least the first. All are shorter than
   * a day, because a model that repeats yesterday's load would see the future otherwise.
   *
   * @param reachSteps the horizons end with the first one that is at least this long
   */
  static int[] horizonsFor(LoadWindow window, int reachSteps) {
    int shortestDay = (SECONDS_IN_SHORTEST_DAY - 1) / window.grid().stepSeconds();
    int longest = Math.max(1, Math.min(shortestDay, window.length() / 3));
    return IntStream.range(0, HORIZONS.length)
        .filter(h -> h == 0 || HORIZONS[h - 1] < reachSteps)
        .map(h -> HORIZONS[h])
        .filter(horizon -> horizon <= longest)
        .toArray();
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
    for (int member = 0; member < weights.length; member++) {
      if (weights[member] > 0) {
        Vectors.add(combined, weights[member], forecasts[member][horizon]);
      }
    }
    // The sum is right where all members have a forecast, and the time of day changes no weight.
    boolean judged = StatUtils.sum(weights) > 0;
    int steps = horizons()[horizon];
    double[] each = new double[members()];
    for (int origin = 0; origin < combined.length; origin++) {
      int point = origins.first() + origin;
      if (!judged || !Double.isFinite(combined[origin]) || timeOfDay.mayCorrect(point, steps)) {
        for (int member = 0; member < each.length; member++) {
          each[member] = forecasts[member][horizon][origin];
        }
        combined[origin] = timeOfDay.combine(weights, point, each, steps);
      }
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
    return actual[horizon][origin];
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
    return judged(MeanError::scaled);
  }

  /** Returns the same errors without a limit, requests per second. */
  double[][] meanRateErrors() {
    return judged(MeanError::requestsPerSecond);
  }

  private double[][] judged(ToDoubleFunction<MeanError> unit) {
    double[][] judged = new double[errors.length][members()];
    for (int h = 0; h < errors.length; h++) {
      MeanError[] all = errors[h];
      int most = Arrays.stream(all).mapToInt(MeanError::count).max().orElse(0);
      double fewest = Math.max(ENOUGH_ERRORS, ENOUGH_ANSWERS * most);
      Arrays.setAll(
          judged[h],
          member -> all[member].count() < fewest ? Double.NaN : unit.applyAsDouble(all[member]));
    }
    return judged;
  }

  private MeanError meanError(double[] forecast, int horizon) {
    double[] came = actual[horizon];
    double largest = largestError(horizon);
    double scaled = 0;
    double rates = 0;
    double total = 0;
    double weight = 1;
    int count = 0;
    for (int origin = origins(horizon) - 1; origin >= 0; origin--) {
      double error = Math.abs(came[origin] - forecast[origin]);
      if (Double.isFinite(error)) {
        scaled += weight * (error < largest ? error : largest);
        rates += weight * Math.abs(rate(came[origin]) - rate(forecast[origin]));
        total += weight;
        count++;
      }
      weight *= DECAY;
    }
    return new MeanError(scaled / total, rates / total, count);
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
