package io.productify.optimizer.forecast.sarimax;

/**
 * A fitted model and its state after the series it was fitted on. Immutable.
 *
 * @param model order and parameters
 * @param state after the last period
 * @param logLikelihood of the series, in the convention of {@link SarimaxModel#logLikelihood}
 * @param counted observations that the log-likelihood counts
 * @param converged whether the search for the parameters ended by its precision
 * @param evaluations of the likelihood in this search
 */
public record SarimaxFit(
    SarimaxModel model,
    SarimaxState state,
    double logLikelihood,
    int counted,
    boolean converged,
    int evaluations) {

  public SarimaxOrder order() {
    return model.order();
  }

  public SarimaxParameters parameters() {
    return model.parameters();
  }

  /** Returns the standard deviation of the innovations, units of the series. */
  public double residualDeviation() {
    return Math.sqrt(parameters().variance());
  }

  public InformationCriteria criteria() {
    return new InformationCriteria(
        logLikelihood, order().parameters(parameters().beta().length), counted);
  }

  /**
   * Returns the forecast of the periods after the state.
   *
   * @param steps at least 1
   * @param futureColumns the regressors over these periods, {@code [column][step]}
   */
  public SarimaxForecast forecast(int steps, double[][] futureColumns) {
    return state.forecast(steps, futureColumns);
  }
}
