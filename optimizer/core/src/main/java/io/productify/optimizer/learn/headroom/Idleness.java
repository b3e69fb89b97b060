package io.productify.optimizer.learn.headroom;

import java.util.Arrays;

/** An application is idle after 15 minutes without a request, while none is expected. */
public final class Idleness {

  static final int SECONDS = 900;

  /** A forecast below this share of the highest load is none. */
  private static final double NO_LOAD = 1e-3;

  private Idleness() {}

  /** Returns the rates of the last 15 minutes, or all if there are fewer. */
  public static double[] recentRates(double[] rates, int stepSeconds) {
    int points = Math.max(1, SECONDS / stepSeconds);
    return Arrays.copyOfRange(rates, Math.max(0, rates.length - points), rates.length);
  }

  /** Tells whether a median forecast means requests, given the highest known load. */
  public static boolean isExpected(double median, double peak) {
    return median > NO_LOAD * peak;
  }
}
