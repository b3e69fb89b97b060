package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Scale;
import java.util.List;

/**
 * Corrects the weights for the time of day.
 *
 * <p>The window cannot tell which members know a step or a burst that comes once a day. The earlier
 * days can: if they all changed at this time, a member that misses this change would have been
 * wrong on each of them. Such a member gives its weight to the usual day.
 */
final class TimeOfDay {

  static final String USUAL_DAY = "usual day at this level";

  /** A member keeps its weight while it misses by at most so many scatters of the earlier days. */
  private static final double TOLERANCE = 1.5;

  private final LoadView view;
  private final int usualMember;

  /** Square roots of rates, for each index of the view. */
  private final double[] usual;

  private final double[] scatter;

  /** The mean scatter, because a few days can agree by chance. */
  private final double leastScatter;

  private TimeOfDay(LoadView view, int usualMember, double[] usual, double[] scatter) {
    this.view = view;
    this.usualMember = usualMember;
    this.usual = usual;
    this.scatter = scatter;
    double sum = 0;
    int known = 0;
    for (double value : scatter) {
      if (!Double.isNaN(value)) {
        sum += value;
        known++;
      }
    }
    this.leastScatter = sum / known;
  }

  /** Returns the correction for some members; it changes nothing if they have no usual day. */
  static TimeOfDay of(LoadView view, List<Member> members) {
    for (Member member : members) {
      if (member instanceof TreeMember trees) {
        int usualMember = members.stream().map(Member::name).toList().indexOf(USUAL_DAY);
        return new TimeOfDay(
            view,
            usualMember,
            trees.model().usual(view.grid()),
            trees.model().scatter(view.grid()));
      }
    }
    return new TimeOfDay(view, -1, new double[0], new double[0]);
  }

  /**
   * Returns the weighted forecast from one point of the window, on the scale.
   *
   * @param weights of the members in the window
   * @param forecasts of the members, on the scale
   */
  double combine(double[] weights, int origin, double[] forecasts, int horizonSteps) {
    if (!mayCorrect(origin, horizonSteps) || weights[usualMember] == 0) {
      return EnsembleWeights.combine(weights, forecasts);
    }
    int due = origin + horizonSteps;
    double change = Math.abs(usual[due] - usual[origin]);
    // Earlier days say less about a day that already differs from them.
    double unusual = Math.abs(root(forecasts[usualMember]) - usual[due]);
    double tolerated =
        TOLERANCE * (Math.max(2 * leastScatter, scatter[origin] + scatter[due]) + unusual);
    if (!(change > tolerated)) {
      return EnsembleWeights.combine(weights, forecasts);
    }
    double[] corrected = weights.clone();
    for (int member = 0; member < weights.length; member++) {
      double missed =
          Math.min(change, Math.abs(root(forecasts[member]) - root(forecasts[usualMember])));
      if (missed > tolerated) {
        corrected[member] *= Math.pow(tolerated / missed, EnsembleWeights.POWER);
        corrected[usualMember] += weights[member] - corrected[member];
      }
    }
    return EnsembleWeights.combine(corrected, forecasts);
  }

  /** Tells whether the usual day changes by more than earlier days differ from each other. */
  boolean mayCorrect(int origin, int horizonSteps) {
    return usualMember >= 0
        && Math.abs(usual[origin + horizonSteps] - usual[origin]) > TOLERANCE * 2 * leastScatter;
  }

  private double root(double scaled) {
    return Scale.SQRT.of(view.scale().rate(scaled));
  }
}
