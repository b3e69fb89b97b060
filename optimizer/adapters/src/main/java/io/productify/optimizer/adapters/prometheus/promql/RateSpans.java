package io.productify.optimizer.adapters.prometheus.promql;

/**
 * The time ranges of the rates of one application.
 *
 * @param scrapeSeconds time between two of its samples
 * @param configuredSeconds the configured scrape interval; no rate is finer than it
 * @param flushSeconds the period in which its counters jump; 0 if they move with each scrape
 */
public record RateSpans(int scrapeSeconds, int configuredSeconds, int flushSeconds) {

  private static final int JUMPING_SCRAPES = 40;

  /** Creates the ranges of a load that is scraped as configured. */
  public RateSpans(int configuredSeconds) {
    this(configuredSeconds, configuredSeconds, 0);
  }

  public RateSpans scrapedEvery(int seconds) {
    return new RateSpans(seconds, configuredSeconds, flushSeconds);
  }

  public RateSpans flushedEvery(int seconds) {
    return new RateSpans(scrapeSeconds, configuredSeconds, seconds);
  }

  public boolean isFlushed() {
    return flushSeconds > 0;
  }

  /** Returns the time between two changes of a busy counter. */
  public int intervalSeconds() {
    return Math.max(scrapeSeconds, flushSeconds);
  }

  /** Returns the shortest range that holds two changes. */
  public int seconds() {
    return 2 * Math.max(intervalSeconds(), configuredSeconds);
  }

  /**
   * Returns the range that still holds two scrapes if one is lost, and the next is half a scrape
   * late.
   */
  public int memorySeconds() {
    return Math.max(2 * configuredSeconds, (7 * scrapeSeconds + 1) / 2);
  }

  /** Returns the steps for which a rate remembers a sample, at least 3. */
  public int memorySteps(int stepSeconds) {
    return Math.max(3, (memorySeconds() + flushSeconds + stepSeconds - 1) / stepSeconds);
  }

  /** Returns the range in which resets are counted, to tell changing workers from restarts. */
  public int jumpingSeconds() {
    return JUMPING_SCRAPES * scrapeSeconds;
  }

  /** Tells whether the shortest range holds three scrapes or more. */
  public boolean hasSpareScrape() {
    return 3 * scrapeSeconds <= seconds();
  }
}
