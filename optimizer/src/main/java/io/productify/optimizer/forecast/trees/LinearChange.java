package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.forecast.Vectors;
import java.util.Arrays;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.LUDecomposition;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.util.MathArrays;

/**
 * A linear forecast of the load's change over one horizon. Trees add up many small effects badly,
 * so they start from this sum.
 *
 * <p>The fit seeks the least absolute error by reweighted least squares (Schlossmacher 1973): each
 * round solves {@code (X'WX + ridge) b = X'Wy}, with the inverse errors of the round before as W.
 *
 * @param coefficients one for each feature
 * @param error usual absolute error, above 0
 */
record LinearChange(float[] coefficients, double error) {

  private static final int ROUNDS = 3;
  private static final double RIDGE = 0.002;

  /** Errors below this share of the usual one have equal weights. */
  private static final double SMALL_ERROR = 0.3;

  private static final double NEGLIGIBLE = 1e-9;

  /**
   * Fits the coefficients.
   *
   * @param columns {@code [feature][row]}
   * @param changes one for each row, at least one
   */
  static LinearChange fit(double[][] columns, double[] changes) {
    double[] errors = changes;
    float[] coefficients = new float[columns.length];
    for (int round = 0; round < ROUNDS; round++) {
      double small = (round == 0 ? 1 : SMALL_ERROR) * usual(errors);
      double[] weights = Arrays.stream(errors).map(e -> 1 / Math.max(small, Math.abs(e))).toArray();
      double[] solved = solve(columns, changes, weights);
      errors = changes.clone();
      for (int feature = 0; feature < columns.length; feature++) {
        coefficients[feature] = (float) solved[feature];
        Vectors.add(errors, -solved[feature], columns[feature]);
      }
    }
    return new LinearChange(coefficients, usual(errors));
  }

  /** Returns the forecast change for the features of a row. */
  double predict(double[] row) {
    double sum = 0;
    for (int feature = 0; feature < coefficients.length; feature++) {
      sum += coefficients[feature] * row[feature];
    }
    return sum;
  }

  /** Takes the mean of roots, on which an absurd sample has little effect. */
  private static double usual(double[] errors) {
    double root = Arrays.stream(errors).map(e -> Math.sqrt(Math.abs(e))).average().orElseThrow();
    return Math.max(NEGLIGIBLE, root * root);
  }

  private static double[] solve(double[][] columns, double[] changes, double[] weights) {
    double[] roots = Arrays.stream(weights).map(Math::sqrt).toArray();
    RealMatrix matrix =
        Vectors.products(
            Arrays.stream(columns)
                .map(column -> MathArrays.ebeMultiply(column, roots))
                .toArray(double[][]::new));
    double[] weighted = MathArrays.ebeMultiply(changes, weights);
    double[] right = new double[columns.length];
    for (int a = 0; a < columns.length; a++) {
      matrix.addToEntry(a, a, RIDGE * matrix.getEntry(a, a) + NEGLIGIBLE);
      right[a] = Vectors.dot(columns[a], weighted);
    }
    return new LUDecomposition(matrix, 0)
        .getSolver()
        .solve(new ArrayRealVector(right, false))
        .toArray();
  }
}
