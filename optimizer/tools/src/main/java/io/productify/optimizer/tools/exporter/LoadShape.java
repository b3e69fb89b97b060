package io.productify.optimizer.tools.exporter;

import static io.productify.optimizer.tools.Tool.require;

import io.productify.optimizer.tools.Tool;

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
    require(
        peakRequestsPerSecond >= troughRequestsPerSecond,
        "peak must be at least the trough of %s requests per second, was %s"
            .formatted(troughRequestsPerSecond, peakRequestsPerSecond));
    Tool.requireWithin("bursts per day", burstsPerDay, 0, 48);
  }

  private static void requireRate(String name, double value) {
    require(
        value >= 0 && value <= 1e9, name + " must be 0 to 1e9 requests per second, was " + value);
  }
}
