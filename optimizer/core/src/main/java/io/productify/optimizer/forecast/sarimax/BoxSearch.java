package io.productify.optimizer.forecast.sarimax;

import java.util.Arrays;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.exception.MathIllegalStateException;
import org.apache.commons.math3.optim.InitialGuess;
import org.apache.commons.math3.optim.MaxEval;
import org.apache.commons.math3.optim.PointValuePair;
import org.apache.commons.math3.optim.SimpleBounds;
import org.apache.commons.math3.optim.nonlinear.scalar.GoalType;
import org.apache.commons.math3.optim.nonlinear.scalar.ObjectiveFunction;
import org.apache.commons.math3.optim.nonlinear.scalar.noderiv.BOBYQAOptimizer;
import org.apache.commons.math3.optim.univariate.BrentOptimizer;
import org.apache.commons.math3.optim.univariate.SearchInterval;
import org.apache.commons.math3.optim.univariate.UnivariateObjectiveFunction;
import org.apache.commons.math3.optim.univariate.UnivariatePointValuePair;

/**
 * Maximises a function in the box from -1 to 1 without derivatives. It keeps the best point, so
 * that there is a result even if the optimizer gives up. Powell (2009), The BOBYQA algorithm for
 * bound constrained optimization without derivatives; Brent (1973) in one dimension. Not
 * thread-safe.
 */
final class BoxSearch {

  /** Replaces minus infinity, which an interpolating optimizer cannot use. */
  private static final double UNDEFINED = -1e100;

  /**
   * A point of the search: a start, or the end of a climb.
   *
   * @param point in the box; not copied
   * @param value there
   */
  record Top(double[] point, double value) {}

  /**
   * Limits of a search.
   *
   * @param climb evaluations of one climb, at least 1
   * @param total evaluations of the whole search, at least 1
   */
  record Allowance(int climb, long total) {}

  private final ToDoubleFunction<double[]> function;

  private final int allowance;
  private final long total;
  private double[] best;
  private double bestValue = Double.NEGATIVE_INFINITY;
  private int evaluations;
  private boolean converged;

  BoxSearch(ToDoubleFunction<double[]> function, int dimension, Allowance allowed) {
    this.function = function;

    this.allowance = allowed.climb();
    this.total = allowed.total();
    best = new double[dimension];
  }

  /**
   * Returns the value at a point and keeps the best point. Without evaluations left, the value is
   * {@link #UNDEFINED}.
   */
  double evaluate(double[] point) {
    if (evaluations >= total) {
      return UNDEFINED;
    }
    evaluations++;
    double value = function.applyAsDouble(point);
    if (value > bestValue) {
      bestValue = value;
      best = point.clone();
    }
    return value > UNDEFINED ? value : UNDEFINED;
  }

  /**
   * Climbs from a point.
   *
   * @param radius of the first steps
   * @param precision of the last ones
   * @return the end of the climb, or the best point so far if the optimizer gave up
   */
  Top climb(double[] start, double radius, double precision) {
    try {
      Top top =
          start.length == 1
              ? climbLine(start[0], radius, precision)
              : climbBox(start, radius, precision);
      converged = evaluations < total;
      return top;
    } catch (MathIllegalStateException gaveUp) {
      // The evaluations are used up, or rounding stops the search.
      converged = false;
      return new Top(best, bestValue);
    }
  }

  private Top climbBox(double[] start, double radius, double precision) {
    int n = start.length;
    double[] inside = Arrays.stream(start).map(x -> Math.clamp(x, -1, 1)).toArray();
    double[] upper = new double[n];
    Arrays.fill(upper, 1);

    PointValuePair top =
        new BOBYQAOptimizer(2 * n + 1, radius, precision)
            .optimize(
                new MaxEval(allowance),
                new ObjectiveFunction(this::evaluate),
                GoalType.MAXIMIZE,
                new InitialGuess(inside),
                new SimpleBounds(LagPolynomial.negated(upper), upper));
    return new Top(top.getPoint(), top.getValue());
  }

  private Top climbLine(double start, double radius, double precision) {
    double from = Math.max(-1, start - radius);
    double to = Math.min(1, start + radius);
    evaluate(new double[] {from});
    evaluate(new double[] {to});
    UnivariatePointValuePair top =
        new BrentOptimizer(1e-8, precision)
            .optimize(
                new MaxEval(allowance),
                new UnivariateObjectiveFunction(x -> evaluate(new double[] {x})),
                GoalType.MAXIMIZE,
                new SearchInterval(from, to));
    return new Top(new double[] {top.getPoint()}, top.getValue());
  }

  /** Returns the best point seen. */
  double[] best() {
    return best.clone();
  }

  /** Returns the evaluations so far. */
  int evaluations() {
    return evaluations;
  }

  /** Tells whether the last climb reached its precision. */
  boolean converged() {
    return converged;
  }
}
