package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.MetricsSource.Search;
import io.productify.optimizer.metrics.RefreshingCache;
import io.productify.optimizer.metrics.ScalingTarget;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.OptionalLong;
import org.jboss.logging.Logger;

/**
 * Explains why an application has no request rate: its counter is absent, or is scraped too seldom,
 * because a rate over less than two scrapes has no samples. Thread-safe.
 */
final class MissingLoad {

  private static final int MOST_APPLICATIONS = 1000;
  private static final int CHECK_AGAIN_SECONDS = 60;

  private final PrometheusClient client;
  private final int configuredSeconds;
  private final RefreshingCache<String, OptionalLong> intervals =
      new RefreshingCache<>(MOST_APPLICATIONS, found -> CHECK_AGAIN_SECONDS);
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusMetricsSource.class));

  MissingLoad(PrometheusClient client, int configuredSeconds) {
    this.client = client;
    this.configuredSeconds = configuredSeconds;
  }

  /** Returns the series that were looked for, and the remedy. Never fails. */
  Uni<Search> explain(ScalingTarget target, LoadQueries load, Instant now) {
    return Uni.createFrom()
        .completionStage(
            () ->
                intervals.get(
                    target.app(), now, old -> interval(load, now).subscribeAsCompletionStage()))
        .map(found -> found.orElse(OptionalLong.empty()).orElse(0))
        .map(
            seconds ->
                new Search(
                    load.counterNames(),
                    seconds > configuredSeconds
                        ? tooSeldom(target.name(), seconds)
                        : load.remedy()));
  }

  private Uni<OptionalLong> interval(LoadQueries load, Instant now) {

    return load.ofCounters(counter -> PromQl.scrapeInterval(counter, ""))
        .map(query -> client.instant(load.counterNames(), query, now))
        .orElseGet(() -> Uni.createFrom().item(PrometheusAnswer.NONE))
        .map(found -> PrometheusAnswer.finite(found.series()).mapToLong(Math::round).findFirst());
  }

  private String tooSeldom(String app, long seconds) {
    String remedy =
        "%s is scraped every %d s, and optimizer.scrape-interval-seconds is %d: no request rate can be read. Set it to %d."
            .formatted(app, seconds, configuredSeconds, seconds);
    log.warn("interval " + seconds, remedy);
    return remedy;
  }
}
