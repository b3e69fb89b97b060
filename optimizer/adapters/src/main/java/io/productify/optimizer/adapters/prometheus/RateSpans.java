package io.productify.optimizer.adapters.prometheus;

/**
 * The time ranges of the rates of one application.
 *
 * @param scrapeSeconds time between two of its samples
 * @param configuredSeconds the configured scrape interval; no rate is finer than it
 */
record RateSpans(int scrapeSeconds, int configuredSeconds) {

  /** Returns the shortest range that holds two scrapes. */
  int seconds() {
    return 2 * Math.max(scrapeSeconds, configuredSeconds);
  }

  /** Returns the range that still holds two if one is lost, and the next is half a scrape late. */
  int memorySeconds() {
    return Math.max(seconds(), (7 * scrapeSeconds + 1) / 2);
  }

  /** Returns that range in steps, at least 3. */
  int memorySteps(int stepSeconds) {
    return Math.max(3, (memorySeconds() + stepSeconds - 1) / stepSeconds);
  }

  /** Tells whether the shortest range holds three scrapes or more. */
  boolean hasSpareScrape() {
    return 3 * scrapeSeconds <= seconds();
  }
}
