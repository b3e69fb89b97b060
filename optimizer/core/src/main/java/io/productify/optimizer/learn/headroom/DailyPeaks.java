package io.productify.optimizer.learn.headroom;

import static io.productify.optimizer.forecast.LocalCalendar.DAY_SECONDS;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Arrays;

/** The highest load of each of the last 14 days, requests per second. Not thread-safe. */
final class DailyPeaks {

  private static final int DAYS = 14;

  /** A peak of one or two days may not come again. */
  private static final int RECURRING_DAYS = 3;

  private final float[] peaks = new float[DAYS];
  private long newest = Long.MIN_VALUE;

  void observe(long epochSecond, double requestsPerSecond) {
    long day = Math.floorDiv(epochSecond, DAY_SECONDS);
    if (newest == Long.MIN_VALUE) {
      newest = day;
    }
    for (long next = Math.max(newest + 1, day - DAYS + 1); next <= day; next++) {
      peaks[(int) Math.floorMod(next, (long) DAYS)] = 0;
    }
    newest = Math.max(newest, day);
    int index = (int) Math.floorMod(newest, (long) DAYS);
    peaks[index] = (float) Math.max(peaks[index], requestsPerSecond);
  }

  /** Saves the peaks, or takes over the saved ones. */
  void exchange(Checkpoint state) {
    newest = state.whole("newest", newest);
    state.all("peaks", peaks);
  }

  /** Returns the highest load. */
  double highest() {
    double highest = 0;
    for (float peak : peaks) {
      highest = Math.max(highest, peak);
    }
    return highest;
  }

  /** Returns the highest load that was reached on at least three days. */
  double recurring() {
    float[] ascending = peaks.clone();
    Arrays.sort(ascending);
    return ascending[DAYS - RECURRING_DAYS];
  }
}
