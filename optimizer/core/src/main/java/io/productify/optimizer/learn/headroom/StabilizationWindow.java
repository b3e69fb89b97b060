package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.TimeGrid;

/**
 * The highest values of the last minutes in each row of an {@link ReferenceLoads}. They stay in
 * force for these minutes, so that noise does not remove a replica and add it again. A deep fall is
 * no noise, and is followed at once. Not thread-safe.
 */
final class StabilizationWindow {

  private static final int HOLD_SECONDS = 300;

  /** A value below this share of the held one is a deep fall. */
  private static final double DEEP_FALL = 0.7;

  /** For each row the highest value, then the highest one that came after it. */
  private final float[] highs;

  private final long[] epochSeconds;

  private final int stepSeconds;
  private long holdSeconds;

  /** Holds each value for five minutes, and for at least one step. */
  StabilizationWindow(int rows, int stepSeconds) {
    this.stepSeconds = stepSeconds;
    this.holdSeconds = Math.max(HOLD_SECONDS, stepSeconds);
    this.highs = new float[2 * rows];
    this.epochSeconds = new long[2 * rows];
  }

  /** Returns the highest load of the last five minutes, or since its last deep fall. */
  static double ofLoad(LoadWindow window) {
    double[] rates = window.requestsPerSecond();
    double latest = window.latest();
    double highest = latest;
    int first = Math.max(0, rates.length - 1 - HOLD_SECONDS / window.grid().stepSeconds());
    for (int i = rates.length - 1; i >= first && !(latest < DEEP_FALL * rates[i]); i--) {
      highest = rates[i] > highest ? rates[i] : highest;
    }
    return highest;
  }

  /** Holds each value for these steps from now on, if that is longer than five minutes. */
  void holdAtLeast(int steps) {
    holdSeconds = Math.max(HOLD_SECONDS, (long) Math.max(1, steps) * stepSeconds);
  }

  /** Learns the value that a row asks for at a time. */
  void observe(int row, long epochSecond, double value) {
    int first = 2 * row;
    int second = first + 1;
    if (!holds(first, epochSecond, value)) {
      boolean next = holds(second, epochSecond, value);
      set(first, next ? epochSeconds[second] : epochSecond, next ? highs[second] : value);
      set(second, epochSecond, next ? value : 0);
    } else if (!holds(second, epochSecond, value)) {
      set(second, epochSecond, value);
    }
  }

  private void set(int place, long epochSecond, double value) {
    // Rounded down, so that a load of exactly one replica does not become two.
    highs[place] = Math.nextDown((float) value);
    epochSeconds[place] = epochSecond;
  }

  private boolean holds(int place, long epochSecond, double value) {
    return value < highs[place]
        && value >= DEEP_FALL * highs[place]
        && Math.abs(epochSecond - epochSeconds[place]) <= holdSeconds;
  }

  /** Raises the values of a row in place, from the first step in which a new replica can serve. */
  void hold(int row, double[] values, TimeGrid window, int firstStep) {
    for (int step = firstStep; step < values.length; step++) {
      long ordered = window.epochSecondAt(window.length() - 1 + step - firstStep);
      for (int place = 2 * row; place <= 2 * row + 1; place++) {
        values[step] = holds(place, ordered, values[step]) ? highs[place] : values[step];
      }
    }
  }
}
