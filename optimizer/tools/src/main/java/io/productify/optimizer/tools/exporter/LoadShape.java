package io.productify.optimizer.tools.exporter;

/**
 * Size of a synthetic load.
 *
 * @param troughRequestsPerSecond load at four in the morning, at least 0
 * @param peakRequestsPerSecond load at four in the afternoon, at least the trough
 * @param burstRequestsPerSecond load that a burst adds at its peak, at least 0
 * @param burstsPerDay number of bursts per day, 0 to 48
 */
public record LoadShape(
    double troughRequestsPerSecond,
    double peakRequestsPerSecond,
    double burstRequestsPerSecond,
    int burstsPerDay) {

  public LoadShape {
    requireRate("trough", troughRequestsPerSecond);
    requireRate("peak", peakRequestsPerSecond);
    requireRate("burst", burstRequestsPerSecond);
    if (peakRequestsPerSecond < troughRequestsPerSecond) {
      throw new IllegalArgumentException(
          "peak must be at least the trough of "
              + troughRequestsPerSecond
              + " requests per second, was "
              + peakRequestsPerSecond);
    }
    if (burstsPerDay < 0 || burstsPerDay > 48) {
      throw new IllegalArgumentException("bursts per day must be 0 to 48, was " + burstsPerDay);
    }
  }

  private static void requireRate(String name, double value) {
    if (!(value >= 0 && value <= 1e9)) {
      throw new IllegalArgumentException(
          name + " must be 0 to 1e9 requests per second, was " + value);
    }
  }
}
