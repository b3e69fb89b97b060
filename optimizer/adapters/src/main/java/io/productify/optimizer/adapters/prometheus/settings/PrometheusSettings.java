package io.productify.optimizer.adapters.prometheus.settings;

import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.load.TimeGrid;
import java.time.Duration;
import java.time.Instant;

/**
 * Settings for reading Prometheus.
 *
 * @param endpoint address, time limit and credentials
 * @param window length and resolution of the load window
 * @param series names and labels of the load metrics
 * @param limits of reads in the background, of the newest load, and of the cache
 */
public record PrometheusSettings(
    Endpoint endpoint, WindowSettings window, SeriesSettings series, ReadLimits limits) {

  private static final int APPLICATIONS = 1000;

  /** Settings with one time limit for all queries, and without an offset. */
  public PrometheusSettings(Endpoint endpoint, WindowSettings window, SeriesSettings series) {
    this(endpoint, window, series, new ReadLimits(endpoint.timeoutMs(), 0, APPLICATIONS));
  }

  /** The default settings for an address. */
  public static PrometheusSettings of(String url) {
    return new PrometheusSettings(
        Endpoint.of(url), WindowSettings.defaults(), SeriesSettings.defaults());
  }

  /** Returns the ranges of a load whose rhythm is not known. */
  public RateSpans assumedSpans() {
    return new RateSpans(window.scrapeIntervalSeconds());
  }

  /** Returns the points of the window that a request reads. */
  public TimeGrid windowAt(Instant now) {
    return window.gridEndingAt(now.minusSeconds(limits.offsetSeconds()));
  }

  /** Returns how long a plan waits for a read that it can do without. */
  public Duration patience() {
    return Duration.ofMillis(endpoint.timeoutMs()).dividedBy(2);
  }
}
