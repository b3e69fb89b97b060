package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.BoundedMap;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The scrape interval of each application, as its samples show it. Until they do, it is the
 * configured one. The query for it joins another one. Bounded and thread-safe.
 */
final class ScrapeIntervals {

  /** The name of the joined query. */
  static final String QUERY = "scrape_interval";

  private static final int CHECK_SECONDS = 600;

  /** An application without samples may begin at any time, and few samples give a rough value. */
  private static final int UNCERTAIN_CHECK_SECONDS = 60;

  private static final int MAX_SECONDS = 300;

  private record Found(int seconds, long epochSecond, int lifetimeSeconds) {}

  private final int configuredSeconds;
  private final Map<String, Found> found;

  ScrapeIntervals(PrometheusSettings settings) {
    this.configuredSeconds = settings.window().scrapeIntervalSeconds();
    this.found = BoundedMap.leastRecentlyUsed(settings.limits().applications());
  }

  synchronized RateSpans spans(String app) {
    Found known = found.get(app);
    return new RateSpans(known == null ? configuredSeconds : known.seconds(), configuredSeconds);
  }

  /** Tells whether the interval of an application is to be read. */
  synchronized boolean isDue(String app, Instant now) {
    Found known = found.get(app);
    return known == null
        || Math.abs(now.getEpochSecond() - known.epochSecond()) >= known.lifetimeSeconds();
  }

  static Optional<String> query(LoadQueries load) {
    return load instanceof QueueQueries queue
        ? Optional.of(queue.scrapeInterval())
        : load.ofReporters(ScrapeIntervalQueries::longest);
  }

  /** Takes the interval from an answer to the joined query; without one the known one stays. */
  synchronized void learn(String app, PrometheusAnswer answer, Instant now) {
    int before = spans(app).scrapeSeconds();
    int seconds =
        PrometheusAnswer.finite(answer.series(QUERY))
            .mapToInt(value -> (int) Math.max(1, Math.min(MAX_SECONDS, Math.round(value))))
            .findFirst()
            .orElse(0);
    found.put(
        app,
        new Found(
            seconds == 0 ? before : seconds,
            now.getEpochSecond(),
            seconds == before ? Jitter.of(app, CHECK_SECONDS) : UNCERTAIN_CHECK_SECONDS));
  }

  /** Has the interval read again soon, because an application has no rate. */
  synchronized void doubt(String app) {
    found.computeIfPresent(
        app, (key, old) -> new Found(old.seconds(), old.epochSecond(), UNCERTAIN_CHECK_SECONDS));
  }
}
