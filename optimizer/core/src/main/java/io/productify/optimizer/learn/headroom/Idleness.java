package io.productify.optimizer.learn.headroom;

import java.util.Arrays;

/**
 * An application is idle after some time without a request, while none is expected.
 *
 * @param leastExpected the requests per second from which a forecast keeps a replica; 0 unless the
 *     user has stated the time
 */
public record Idleness(int seconds, double leastExpected) {

  public static final Idleness DEFAULT = new Idleness(900, 0);

  /** A forecast below this share of the highest load is none. */
  private static final double NO_LOAD = 1e-3;

  /**
   * Returns the rule for a stated time. Only a daily or weekly pattern with a request in that time
   * overrules it, because any other forecast only echoes the last requests.
   */
  public static Idleness stated(int seconds, boolean forecastHasACycle) {
    return new Idleness(seconds, forecastHasACycle ? 1.0 / seconds : Double.POSITIVE_INFINITY);
  }

  boolean isStated() {
    return leastExpected > 0;
  }

  /** Returns the rates of that time, or all if there are fewer. */
  public double[] recentRates(double[] rates, int stepSeconds) {
    int points = Math.max(1, seconds / stepSeconds);
    return Arrays.copyOfRange(rates, Math.max(0, rates.length - points), rates.length);
  }

  /** Tells whether a median forecast means requests, given the highest known load. */
  public boolean isExpected(double median, double peak) {
    return median > Math.max(leastExpected, NO_LOAD * peak);
  }

  String grounds() {
    return "no request for "
        + (seconds % 60 == 0 && seconds > 60 ? seconds / 60 + " minutes" : seconds + " s");
  }
}
