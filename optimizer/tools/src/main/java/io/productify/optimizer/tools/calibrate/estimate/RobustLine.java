package io.productify.optimizer.tools.calibrate.estimate;

import java.util.List;

/**
 * A line through levels of load that tolerates outliers (Theil-Sen estimator):
 *
 * <pre>
 *   slope     = median over i &lt; j of (rate[j] - rate[i]) / (utilization[j] - utilization[i])
 *   intercept = median over i of rate[i] - slope * utilization[i]
 * </pre>
 *
 * <p>Up to 29 % of the points may be outliers. H. Theil, A rank-invariant method of linear and
 * polynomial regression analysis, 1950; P. K. Sen, Estimates of the regression coefficient based on
 * Kendall's tau, JASA 63, 1968.
 *
 * @param intercept requests per second of one replica at utilization 0
 * @param slope requests per second of one replica per unit of utilization
 */
public record RobustLine(double intercept, double slope) {

  /**
   * @param levels at least two, of ascending utilization
   */
  static RobustLine through(List<LoadLevel> levels) {
    int n = levels.size();
    double[] slopes = new double[n * (n - 1) / 2];
    int pair = 0;
    for (int i = 0; i < n; i++) {
      for (int j = i + 1; j < n; j++) {
        slopes[pair++] =
            (levels.get(j).requestsPerSecond() - levels.get(i).requestsPerSecond())
                / (levels.get(j).utilization() - levels.get(i).utilization());
      }
    }
    double slope = LoadLevel.median(slopes);
    double intercept =
        LoadLevel.median(
            levels.stream()
                .mapToDouble(level -> level.requestsPerSecond() - slope * level.utilization())
                .toArray());
    return new RobustLine(intercept, slope);
  }

  /** Returns the requests per second of one replica at a utilization. */
  double at(double utilization) {
    return intercept + slope * utilization;
  }
}
