package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.trees.TreeModel;
import java.util.Arrays;

/**
 * The boosted trees as a member.
 *
 * @param cycle that the load follows
 */
record TreeMember(TreeModel model, Forecast.Cycle cycle) implements Member {

  /** Most other members make the same mistakes, and would outvote the trees by their number. */
  private static final double VOTES = 40;

  @Override
  public String name() {
    return "boosted trees";
  }

  @Override
  public double votes() {
    return VOTES;
  }

  @Override
  public double[][] forecasts(LoadView view, Origins origins) {
    double[][] roots =
        model.forecasts(view.window(), view.calendar(), origins.first(), origins.horizons());
    return Arrays.stream(roots)
        .map(row -> onScale(view, row, origins.count()))
        .toArray(double[][]::new);
  }

  private static double[] onScale(LoadView view, double[] roots, int count) {
    double[] scaled = new double[count];
    Arrays.setAll(scaled, origin -> view.fromRoot(roots[origin]));
    return scaled;
  }

  /** Returns the member that repeats the usual day of this model. */
  Member usualDay() {
    return new TrailingMean(
        TimeOfDay.USUAL_DAY,
        Forecast.Cycle.DAY,
        5,
        (view, index) -> view.fromRoot(model.usualAt(view.window().grid().epochSecondAt(index))));
  }
}
