package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.forecast.Vectors;
import java.util.Arrays;
import org.apache.commons.math3.stat.StatUtils;

/**
 * A linear forecast of the load's change over one horizon. Trees add up many small effects badly,
 * so they start from this sum.
 *
 * <p>The fit seeks the least absolute error by reweighted least squares (Schlossmacher 1973): each
 * round weighs the rows by their inverse errors in the round before. A lasso drops the features
 * that help no more than chance (coordinate descent: Friedman et al. 2010).
 *
 * @param coefficients one for each feature
 * @param error usual absolute error, above 0
 */
record LinearChange(float[] coefficients, double error) {

  private static final int ROUNDS = 3;
  private static final double RIDGE = 0.001;
  private static final int SWEEPS = 300;

  /** A feature must explain more than so many standard errors. */
  private static final double LASSO = 1;

  /** The coefficients shrink by this share if the model is no better than the newest sample. */
  private static final double LEFT_TO_TREES = 0.25;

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
    double[] solved = new double[columns.length];
    for (int round = 0; round < ROUNDS; round++) {
      double small = (round == 0 ? 1 : SMALL_ERROR) * usual(errors);
      double[] weights = Arrays.stream(errors).map(e -> 1 / Math.max(small, Math.abs(e))).toArray();
      improve(solved, columns, changes, weights);
      errors = changes.clone();
      for (int feature = 0; feature < columns.length; feature++) {
        Vectors.add(errors, -solved[feature], columns[feature]);
      }
    }
    double error = usual(errors);
    double trust = 1 - LEFT_TO_TREES * Math.min(1, error / usual(changes));
    float[] coefficients = new float[solved.length];
    for (int feature = 0; feature < solved.length; feature++) {
      coefficients[feature] = (float) (trust * solved[feature]);
    }
    return new LinearChange(coefficients, error);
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

  private static void improve(
      double[] solved, double[][] columns, double[] changes, double[] weights) {
    double[][] matrix = new double[columns.length][columns.length];
    double[] weighted = new double[changes.length];
    double[] right = new double[columns.length];
    for (int a = 0; a < columns.length; a++) {
      Vectors.multiply(columns[a], weights, weighted);
      for (int b = 0; b <= a; b++) {
        matrix[a][b] = Vectors.dot(weighted, columns[b]);
        matrix[b][a] = matrix[a][b];
      }
      matrix[a][a] += RIDGE * matrix[a][a] + NEGLIGIBLE;
      right[a] = Vectors.dot(weighted, changes);
    }
    double meanWeight = StatUtils.mean(weights);
    for (int sweep = 0; sweep < SWEEPS; sweep++) {
      for (int a = 0; a < solved.length; a++) {
        double rest = right[a] - Vectors.dot(matrix[a], solved) + matrix[a][a] * solved[a];
        double chance = LASSO * Math.sqrt(matrix[a][a] / meanWeight);
        solved[a] = Math.copySign(Math.max(0, Math.abs(rest) - chance), rest) / matrix[a][a];
      }
    }
  }
}
