package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The moving mean of a rate or share of events, and its mean deviation. Immutable.
 *
 * @param seconds the time that they rest on; 0 before the first value
 */
record UsualLevel(double mean, double deviation, double seconds) {

  static final UsualLevel NONE = new UsualLevel(0, 0, 0);

  /** Chance exceeds so many deviations about once in a week of plans. */
  static final double SIGNIFICANT = 4;

  /**
   * Returns the deviation: at least that of events which come independently.
   *
   * @param exposure the seconds of a rate, or the requests of a share
   */
  double noise(double exposure) {
    return Math.max(deviation, Math.sqrt(mean / exposure));
  }

  /** Returns the distance from the mean that chance explains. */
  double tolerance(double exposure) {
    return SIGNIFICANT * noise(exposure);
  }

  /** Adds a value that has held for some seconds. */
  UsualLevel after(double value, int length, double memorySeconds) {
    double all = Math.min(memorySeconds, seconds) + length;
    double weight = length / all;
    return new UsualLevel(
        mean + weight * (value - mean),
        seconds > 0 ? deviation + weight * (Math.abs(value - mean) - deviation) : 0,
        all);
  }

  UsualLevel exchange(Checkpoint state) {
    return new UsualLevel(
        state.number("mean", mean),
        state.number("deviation", deviation),
        state.number("seconds", seconds));
  }
}
