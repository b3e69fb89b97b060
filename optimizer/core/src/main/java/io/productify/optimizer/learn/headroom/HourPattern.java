package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The peak load of each minute of the hour, relative to the usual load of its hour. Many loads come
 * from timers, which start at the same minutes of every hour. Old peaks fade: after a day about
 * half of a peak is left. Not thread-safe.
 */
final class HourPattern {

  private static final int MINUTES = 60;
  private static final double PEAK_KEPT_EACH_HOUR = 0.97;

  private final float[] peaks = new float[MINUTES];

  /**
   * Learns the load of a step.
   *
   * @param endEpochSecond end of the step
   * @param stepSeconds its length
   * @param ratio its load, divided by the usual load of the last hour
   */
  void observe(long endEpochSecond, int stepSeconds, double ratio) {
    double kept = Math.pow(PEAK_KEPT_EACH_HOUR, Math.min(1, (double) stepSeconds / MINUTES));
    long last = Math.floorDiv(endEpochSecond - 1, MINUTES);
    long first = Math.max(last - MINUTES + 1, Math.floorDiv(endEpochSecond - stepSeconds, MINUTES));
    for (long minute = first; minute <= last; minute++) {
      int index = Math.floorMod(minute, MINUTES);
      peaks[index] = (float) Math.max(ratio, peaks[index] * kept);
    }
  }

  /** Saves the peaks, or takes over the saved ones. */
  void exchange(Checkpoint state) {
    state.all("peaks", peaks);
  }

  /** Returns the highest peak of the minutes around a step, as a multiple of the usual load. */
  double ratio(long beginEpochSecond, int stepSeconds) {
    long first = Math.floorDiv(beginEpochSecond, MINUTES) - 1;
    long last = Math.floorDiv(beginEpochSecond + stepSeconds - 1, MINUTES) + 1;
    double highest = 0;
    for (long minute = Math.max(first, last - MINUTES + 1); minute <= last; minute++) {
      highest = Math.max(highest, peaks[Math.floorMod(minute, MINUTES)]);
    }
    return highest;
  }
}
