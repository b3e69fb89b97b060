package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.forecast.sarimax.SarimaxFit;
import io.productify.optimizer.forecast.season.SeasonalProfile;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The fitted models of one load. The centre of their forecast is the weighted mean of all members,
 * and the errors of the replay give the scenarios around it.
 *
 * <p>At a horizon h, with e the errors of the combined forecast, and rate the inverse of the scale:
 *
 * <pre>
 *   middle     = sum over the members of weight(h) * forecast(h)
 *   scenario k = rate(middle + mean of the k-th part of the sorted e(h))
 *   mean       = average of the scenarios
 *   upper      = max(mean, rate(middle + upper quantile of e(h)))
 * </pre>
 *
 * <p>The forecast is the mean because that is unbiased, although the median has the lower MASE. The
 * members run again on each window and keep no state, so late samples count.
 *
 * @param history that the profile was fitted to
 * @param profile daily and weekly profile; may be unknown
 * @param scale of all models
 * @param profileCoefficient strength of the profile in the window, 0 to 1.2
 * @param plain SARIMAX model without regressors
 * @param warmStarts number of fits in a row that searched only near the previous parameters
 * @param seasonal SARIMAX model around the profile or with Fourier terms; empty if there is no
 *     profile
 * @param members all models, in the order of {@link #weights}
 * @param blend weights of the members
 * @param errors mean absolute error of each member in the replay, {@code [horizon][member]},
 *     requests per second; {@code NaN} if there were too few errors
 * @param spread errors of the combined forecast
 * @param reachSteps longest horizon that this fit serves
 */
public record FittedEnsemble(
    LoadHistory history,
    SeasonalProfile profile,
    Scale scale,
    double profileCoefficient,
    Optional<SarimaxFit> plain,
    int warmStarts,
    Optional<SarimaxFit> seasonal,
    List<Member> members,
    EnsembleWeights blend,
    double[][] errors,
    ResidualDistribution spread,
    int reachSteps) {

  private static final int NAMED_MEMBERS = 3;
  private static final double LEAST_NAMED_WEIGHT = 0.05;

  public FittedEnsemble {
    members = List.copyOf(members);
  }

  /** Returns the forecast of the window of the fit, or of one shortly after it. */
  public Forecast forecast(ForecastTask task) {
    int horizon = task.wanted().horizonSteps();
    LoadView view = new LoadView(task, scale, profile, horizon);
    double[][] forecasts = forecasts(view, horizon);
    TimeOfDay timeOfDay = TimeOfDay.of(view, members);
    double[] upper = new double[horizon];
    double[][] scenarios = new double[horizon][];
    for (int step = 0; step < horizon; step++) {
      double middle =
          timeOfDay.combine(
              weights(step + 1), view.length() - 1, column(forecasts, step), step + 1);
      scenarios[step] = rates(middle, spread.scenariosAt(step + 1));
      upper[step] = scale.rate(middle + spread.upperAt(step + 1, task.wanted().quantile()));
    }
    limit(scenarios, upper, view);
    double[] mean = new double[horizon];
    for (int step = 0; step < horizon; step++) {
      mean[step] = Arrays.stream(scenarios[step]).average().orElseThrow();
      upper[step] = Math.max(mean[step], upper[step]);
    }
    int half = Math.max(1, horizon / 2);
    return new Forecast(
        mean, upper, scenarios, new Forecast.Model("ensemble", mostly(half), cycle(half)));
  }

  private double[] rates(double middle, double[] errors) {
    double[] rates = new double[errors.length];
    for (int k = 0; k < rates.length; k++) {
      rates[k] = scale.rate(middle + errors[k]);
    }
    return rates;
  }

  /**
   * Limits the forecast to rates that the load can reach. A model on a logarithmic or square root
   * scale could otherwise give absurd ones. Few forecasts exceed every known rate, so the limits
   * are seldom computed.
   *
   * @param scenarios ascending in each step
   */
  private static void limit(double[][] scenarios, double[] upper, LoadView view) {
    double top = 0;
    for (int step = 0; step < upper.length; step++) {
      top = Math.max(top, Math.max(upper[step], scenarios[step][scenarios[step].length - 1]));
    }
    if (top > view.highest() && top > view.everHighest()) {
      double[] ceilings = view.ceilings(upper.length);
      for (int step = 0; step < upper.length; step++) {
        double ceiling = ceilings[step];
        upper[step] = Math.min(ceiling, upper[step]);
        scenarios[step] =
            Arrays.stream(scenarios[step]).map(rate -> Math.min(ceiling, rate)).toArray();
      }
    }
  }

  /** Returns the forecasts after the last point, {@code [member][step]}, on the scale. */
  double[][] forecasts(LoadView view, int horizon) {
    Origins last = Origins.last(view.length(), horizon);
    return members.stream()
        .map(member -> column(member.forecasts(view, last), 0))
        .toArray(double[][]::new);
  }

  private static double[] column(double[][] rows, int index) {
    double[] column = new double[rows.length];
    for (int row = 0; row < rows.length; row++) {
      column[row] = rows[row][index];
    }
    return column;
  }

  /** Returns the seasonal SARIMAX model if there is one, else the plain one. */
  public Optional<SarimaxFit> sarimax() {
    return seasonal.or(() -> plain);
  }

  /** Returns the names of the members, in the order of {@link #weights}. */
  public List<String> memberNames() {
    return members.stream().map(Member::name).toList();
  }

  /** Returns the weights of the members at a horizon, adding up to 1; zeros if not judged. */
  public double[] weights(int horizonSteps) {
    return blend.at(horizonSteps);
  }

  /**
   * Returns the mean absolute errors of the members in the replay at a horizon, requests per
   * second; {@code NaN} if there were too few errors.
   */
  public double[] replayErrors(int horizonSteps) {
    double[] atHorizon = new double[members.size()];
    Arrays.setAll(
        atHorizon,
        member -> Replay.interpolate(blend.horizons(), horizonSteps, h -> errors[h][member]));
    return atHorizon;
  }

  /**
   * Returns the mean absolute error of the combined forecast in the replay, for the median of each
   * step ahead, requests per second; {@code NaN} if there were too few errors.
   */
  public double[] meanAbsoluteErrors(int horizonSteps) {
    double[] bySteps = new double[horizonSteps];
    Arrays.setAll(bySteps, step -> spread.meanAbsoluteErrorAt(step + 1));
    return bySteps;
  }

  /** Tells whether the replay had enough samples to compare the members. */
  public boolean judged() {
    return Arrays.stream(weights(1)).anyMatch(weight -> weight > 0);
  }

  /** Tells whether a SARIMAX model had a smaller error one step ahead than persistence. */
  public boolean beatsPersistence() {
    double[] oneStep = replayErrors(1);
    double persistence = oneStep[memberNames().indexOf(EnsembleFitter.PERSISTENCE)];
    return IntStream.range(0, oneStep.length)
        .filter(member -> members.get(member) instanceof SarimaxMember)
        .anyMatch(member -> oneStep[member] < persistence);
  }

  /** Returns the cycle that most of the forecast at a horizon follows. */
  Forecast.Cycle cycle(int horizonSteps) {
    double[] weights = weights(horizonSteps);
    Map<Forecast.Cycle, Double> shares = new EnumMap<>(Forecast.Cycle.class);
    for (int member = 0; member < weights.length; member++) {
      shares.merge(members.get(member).cycle(), weights[member], Double::sum);
    }
    if (shares.getOrDefault(Forecast.Cycle.NONE, 0.0) > 0.5) {
      return Forecast.Cycle.NONE;
    }
    double day = shares.getOrDefault(Forecast.Cycle.DAY, 0.0);
    double week = shares.getOrDefault(Forecast.Cycle.WEEK, 0.0);
    return day >= week ? Forecast.Cycle.DAY : Forecast.Cycle.WEEK;
  }

  /** Returns the members with the largest weights at a horizon, for people. */
  String mostly(int horizonSteps) {
    double[] weights = weights(horizonSteps);
    return IntStream.range(0, weights.length)
        .boxed()
        .sorted(Comparator.comparingDouble(member -> -weights[member]))
        .limit(NAMED_MEMBERS)
        .filter(member -> weights[member] >= LEAST_NAMED_WEIGHT)
        .map(member -> members.get(member).name() + " " + Math.round(100 * weights[member]) + " %")
        .collect(Collectors.joining(", "));
  }
}
