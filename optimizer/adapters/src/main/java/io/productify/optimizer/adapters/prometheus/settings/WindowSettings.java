package io.productify.optimizer.adapters.prometheus.settings;

import io.productify.optimizer.load.TimeGrid;
import java.time.Instant;
import java.util.Optional;

/**
 * Length and resolution of the load window.
 *
 * @param scrapeIntervalSeconds the usual time between two scrapes, which is the shortest step, 1 to
 *     3600 seconds
 * @param stepSeconds time between two points of the window
 * @param points length of the window
 * @param fullRefreshSeconds longest time between two reads of the whole window, 0 to 86400 seconds;
 *     in between only its end is read
 */
public record WindowSettings(
    int scrapeIntervalSeconds, int stepSeconds, int points, int fullRefreshSeconds) {

  private static final int MAX_POINTS = 10_000;

  /**
   * Creates the configured window.
   *
   * @param trainingWindowMinutes its length, 1 to 44640 minutes (31 days)
   */
  public WindowSettings(
      int scrapeIntervalSeconds, int trainingWindowMinutes, int fullRefreshSeconds) {
    this(
        scrapeIntervalSeconds,
        step(scrapeIntervalSeconds, trainingWindowMinutes),
        Math.max(
            1, trainingWindowMinutes * 60 / step(scrapeIntervalSeconds, trainingWindowMinutes)),
        fullRefreshSeconds);
  }

  public WindowSettings {
    requireWithin("scrape-interval-seconds", scrapeIntervalSeconds, 1, 3600);
    requireWithin("full-refresh-seconds", fullRefreshSeconds, 0, 86_400);
  }

  static void requireWithin(String key, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "optimizer." + key + " must be " + least + " to " + most + ", was " + value);
    }
  }

  /** A scrape every 15 seconds, a window of 240 minutes, all of it read within that time. */
  public static WindowSettings defaults() {
    return new WindowSettings(15, 240, 14_400);
  }

  private static int step(int scrapeIntervalSeconds, int trainingWindowMinutes) {
    requireWithin("training-window-minutes", trainingWindowMinutes, 1, 44_640);
    int windowSeconds = trainingWindowMinutes * 60;
    return Math.max(scrapeIntervalSeconds, (windowSeconds + MAX_POINTS - 1) / MAX_POINTS);
  }

  /** Returns the time range of a rate, seconds, which must hold two scrapes. */
  public int rateWindowSeconds() {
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

    return TimeGrid.endingAt(now, stepSeconds(), points);
  }
}
