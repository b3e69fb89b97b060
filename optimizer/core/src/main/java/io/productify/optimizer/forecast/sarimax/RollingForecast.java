package io.productify.optimizer.forecast.sarimax;

/**
 * Forecast means from many origins of one series, with fixed parameters, in one pass of the filter.
 * With z the row vector Z T^(h-1), the mean at horizon h after the predicted state a is {@code z a}
 * plus the sum of {@code Z T^j c} for j below h - 1; both are computed once for each horizon.
 */
public final class RollingForecast {

  private final SarimaxModel model;
  private final int[] horizons;
  private final double[][] weights;
  private final double[] offsets;

  /**
   * @param model with fixed parameters
   * @param horizons in periods, ascending, the first at least 1
   */
  public RollingForecast(SarimaxModel model, int[] horizons) {
    this.model = model;
    this.horizons = horizons.clone();
    requireAscending(horizons);
    StateSpace space = model.stateSpace();
    weights = new double[horizons.length][space.states()];
    offsets = new double[horizons.length];
    prepare(space, horizons[horizons.length - 1]);
  }

  static void requireAscending(int[] horizons) {
    if (horizons.length == 0) {
      throw new IllegalArgumentException("horizons must be at least 1, were none");
    }
    int previous = 0;
    for (int horizon : horizons) {
      if (horizon <= previous) {
        throw new IllegalArgumentException(
            "horizons must ascend from at least 1, had %d after %d".formatted(horizon, previous));
      }
      previous = horizon;
    }
  }

  /** Computes Z T^(h-1) column by column, as the response to each unit vector of the state. */
  private void prepare(StateSpace space, int last) {
    int k = space.states();
    for (int column = 0; column <= k; column++) {
      double[] state = new double[k];
      double[] next = new double[k];
      if (column < k) {
        state[column] = 1;
      }
      int index = 0;
      for (int h = 1; h <= last; h++) {
        if (h == horizons[index]) {
          double response = space.observe(state, 0);
          if (column < k) {
            weights[index][column] = response;
          } else {
            offsets[index] = response;
          }
          index++;
        }
        if (column < k) {
          space.transit(state, 0, next, 0);
        } else {
          space.predictMean(state, next);
        }
        double[] swap = state;
        state = next;
        next = swap;
      }
    }
  }

  /**
   * Returns the forecast means from each period of the series, beginning with {@code first}. The
   * forecast from origin i knows the observations 0 to i, i included; its mean at horizon h is that
   * of period i + h.
   *
   * @param y one value a period, {@code NaN} where missing
   * @param columns the regressors, {@code [column][period]}, as far as the last origin plus the
   *     largest horizon
   * @param first origin, at least 0
   * @return means, {@code [origin][horizon]}, units of the series
   * @throws IllegalArgumentException if the regressors are missing, too short or not finite
   */
  public double[][] means(double[] y, double[][] columns, int first) {
    int origins = Math.max(0, y.length - first);
    Regression.requireCovering(
        columns, origins == 0 ? 0 : y.length + horizons[horizons.length - 1]);
    double[] beta = model.parameters().beta();
    double[] disturbance = Regression.subtract(y, columns, beta);
    double[][] states = states(disturbance);
    double[][] means = new double[origins][horizons.length];
    for (int row = 0; row < origins; row++) {
      int origin = first + row;
      fill(states, origin, means[row]);
      addRegression(means[row], columns, beta, origin);
    }
    return means;
  }

  /** Returns the state that is predicted after each period, {@code [state][period]}. */
  private double[][] states(double[] series) {
    SarimaxParameters parameters = model.parameters();
    if (FirstOrderInnovations.covers(model.order())) {
      FirstOrderInnovations filter = new FirstOrderInnovations(model.order(), series);
      filter.gains(parameters.ar(), parameters.ma(), model.robustPrior() / parameters.variance());
      return filter.states(parameters.constant());
    }
    KalmanFilter filter = new KalmanFilter(model.stateSpace(), model.robustPrior());
    double[][] states = new double[model.order().states()][series.length];
    for (int t = 0; t < series.length; t++) {
      filter.step(series[t]);
      for (int i = 0; i < states.length; i++) {
        states[i][t] = filter.mean()[i];
      }
    }
    return states;
  }

  private void fill(double[][] states, int origin, double[] means) {
    for (int h = 0; h < means.length; h++) {
      double sum = offsets[h];
      double[] weight = weights[h];
      for (int i = 0; i < states.length; i++) {
        sum += weight[i] * states[i][origin];
      }
      means[h] = sum;
    }
  }

  private void addRegression(double[] means, double[][] columns, double[] beta, int origin) {
    for (int h = 0; h < means.length; h++) {
      for (int j = 0; j < beta.length; j++) {
        means[h] += beta[j] * columns[j][origin + horizons[h]];
      }
    }
  }
}
