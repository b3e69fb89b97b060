package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.TimeGrid;
import java.time.Instant;
import java.util.Optional;

/**
 * Length and resolution of the load window.
 *
 * @param scrapeIntervalSeconds the usual time between two scrapes, which is the shortest step, 1 to
 *     3600 seconds
 * @param trainingWindowMinutes length of the window, 1 to 44640 minutes (31 days)
 * @param fullRefreshSeconds longest time between two reads of the whole window, 0 to 86400 seconds;
 *     in between only its end is read
 */
public record WindowSettings(
    int scrapeIntervalSeconds, int trainingWindowMinutes, int fullRefreshSeconds) {

  private static final int MOST_POINTS = 10_000;

  public WindowSettings {
    requireWithin("scrape-interval-seconds", scrapeIntervalSeconds, 1, 3600);
    requireWithin("training-window-minutes", trainingWindowMinutes, 1, 44_640);
    requireWithin("full-refresh-seconds", fullRefreshSeconds, 0, 86_400);
  }

  static void requireWithin(String key, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "optimizer." + key + " must be " + least + " to " + most + ", was " + value);
    }
  }

  /** A scrape every 15 seconds, a window of 240 minutes, all of it read every 600 seconds. */
  public static WindowSettings defaults() {
    return new WindowSettings(15, 240, 600);
  }

  /** Returns the seconds between two points of the window. */
  public int stepSeconds() {
    int windowSeconds = trainingWindowMinutes * 60;
    return Math.max(scrapeIntervalSeconds, (windowSeconds + MOST_POINTS - 1) / MOST_POINTS);
  }

  /** Returns the time range of a rate, seconds, which must hold two scrapes. */
  int rateWindowSeconds() {
    return 2 * scrapeIntervalSeconds;
  }

  /**
   * Returns a warning if the load would count as stale between two scrapes; empty if not.
   *
   * @param stalenessSeconds age from which a sample is stale
   */
  public Optional<String> staleness(int stalenessSeconds) {
    int needed = 2 * stepSeconds();
    return stalenessSeconds >= needed
        ? Optional.empty()
        : Optional.of(
            "load is read every %d s (optimizer.scrape-interval-seconds) and is stale after %d s: set optimizer.staleness-seconds to %d or more"
                .formatted(stepSeconds(), stalenessSeconds, needed));
  }

  TimeGrid gridEndingAt(Instant now) {
    int points = Math.max(1, trainingWindowMinutes * 60 / stepSeconds());
    return TimeGrid.endingAt(now, stepSeconds(), points);
  }
}
