package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.sarimax.RollingForecast;
import io.productify.optimizer.forecast.sarimax.SarimaxModel;
import java.util.Arrays;
import java.util.function.Function;

/**
 * A SARIMAX model of the difference between the load and a known pattern.
 *
 * @param name of the model
 * @param cycle that the pattern or the regressors follow
 * @param model with fixed parameters
 * @param pattern known in advance: one value for each index of the view
 * @param regressors columns that cover the view; none for a model without
 */
record SarimaxMember(
    String name,
    Forecast.Cycle cycle,
    SarimaxModel model,
    Function<LoadView, double[]> pattern,
    Function<LoadView, double[][]> regressors)
    implements Member {

  @Override
  public double[][] forecasts(LoadView view, Origins origins) {
    double[] known = pattern.apply(view);
    double[] around = Arrays.copyOf(around(view, known), origins.first() + origins.count());
    double[][] forecasts = origins.due(known);
    double[][] means =
        new RollingForecast(model, origins.horizons())
            .means(around, regressors.apply(view), origins.first());
    for (int row = 0; row < origins.count(); row++) {
      for (int h = 0; h < origins.horizons().length; h++) {
        forecasts[h][row] += means[row][h];
      }
    }
    return forecasts;
  }

  /** Returns the load minus the pattern, on the scale. */
  static double[] around(LoadView view, double[] pattern) {
    double[] around = new double[view.length()];
    for (int i = 0; i < around.length; i++) {
      around[i] = view.scaled()[i] - pattern[i];
    }
    return around;
  }
}
