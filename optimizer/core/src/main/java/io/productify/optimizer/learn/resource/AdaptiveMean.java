package io.productify.optimizer.learn.resource;

/**
 * A moving mean of the work of random arrivals that does not lag a real change. It begins with the
 * newest point and takes in older ones, but stays within the sampling error of each shorter mean.
 */
final class AdaptiveMean {

  /**
   * The errors by which it may lie below and above a shorter mean, each as a share of one over the
   * root of the requests. It follows a rise sooner, because missing one costs more.
   */
  private static final double ERRORS_BELOW = 2;

  private static final double ERRORS_ABOVE = 4;

  private AdaptiveMean() {}

  /**
   * Returns the mean at each point; {@code NaN} where the work is not known.
   *
   * @param requests the number behind each point
   * @param points the most that a mean covers
   */
  static double[] of(double[] work, double[] requests, int points) {
    double[] means = new double[work.length];
    for (int i = 0; i < work.length; i++) {
      means[i] = Double.isFinite(work[i]) ? endingAt(i, work, requests, points) : Double.NaN;
    }
    return means;
  }

  private static double endingAt(int newest, double[] work, double[] requests, int points) {
    double sum = 0;
    double sample = 0;
    int known = 0;
    double lowest = 0;
    double highest = Double.POSITIVE_INFINITY;
    double mean = 0;
    for (int i = newest; i > Math.max(-1, newest - points); i--) {
      if (Double.isFinite(work[i])) {
        sum += work[i];
        sample += requests[i] > 0 ? requests[i] : 0;
        known++;
        mean = Math.max(lowest, Math.min(highest, sum / known));
        if (sample > 0) {
          double error = 1 / Math.sqrt(sample);
          lowest = Math.max(lowest, mean / (1 + ERRORS_BELOW * error));
          highest = Math.min(highest, mean * (1 + ERRORS_ABOVE * error));
        }
      }
    }
    return mean;
  }
}
