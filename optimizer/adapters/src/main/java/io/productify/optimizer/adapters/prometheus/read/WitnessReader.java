package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.client.ReadingQueue;
import io.productify.optimizer.adapters.prometheus.discovery.Expiry;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads the last minutes of CPU beside another load, in batches. No plan fails or waits long for
 * it, and replicas without such series cost a query every few minutes. Bounded and thread-safe.
 */
final class WitnessReader {

  /**
   * Replicas without series are looked for at each multiple of this time, so that they share the
   * query.
   */
  private static final int ABSENT_SECONDS = 300;

  private final PrometheusSettings settings;
  private final WindowReader windows;
  private final FleetReader fleet;
  private final ReadingQueue queue;
  private final Map<String, Expiry> absent;
  private final OnceLog log = new OnceLog(WitnessReader.class);

  WitnessReader(
      PrometheusSettings settings, WindowReader windows, FleetReader fleet, ReadingQueue queue) {
    this.settings = settings;
    this.windows = windows;
    this.fleet = fleet;
    this.queue = queue;
    this.absent =
        Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(settings.limits().applications()));
  }

  /**
   * @param afterAlone runs when its series were read without a batch
   */
  CompletionStage<Optional<MetricsWindow>> read(Load load, Instant now, Runnable afterAlone) {
    Expiry known = absent.get(load.key());
    if (known != null && !known.isPast(now)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    TimeGrid whole = settings.windowAt(now);
    TimeGrid grid =
        whole.part(Math.max(0, whole.length() - WindowReader.NEWEST_POINTS), whole.length());
    FleetReader.Question question = new FleetReader.Question(load, grid, Optional.empty());
    Uni<Optional<MetricsWindow>> read =
        fleet
            .resultOf(question)
            .flatMap(batched ->
                batched.isPresent()
                    ? present(load, now, windows.read(load, grid, batched))
                    : alone(load, grid, now, afterAlone))
            .onFailure()
            .invoke(failure -> warn(String.valueOf(PrometheusClient.joined(failure).getMessage())));
    Duration patience = Duration.ofMillis(settings.endpoint().timeoutMs()).dividedBy(2);
    return queue
        .scheduler()
        .within(patience, read.subscribeAsCompletionStage().copy())
        .exceptionally(failure -> Optional.empty());
  }

  /** While loads wait for their readings, it is left to the batch of the next step. */
  private Uni<Optional<MetricsWindow>> alone(
      Load load, TimeGrid grid, Instant now, Runnable after) {
    return queue.hasBacklog()
        ? Uni.createFrom().item(Optional.empty())
        : present(load, now, queue.run(() -> windows.read(load, grid, Optional.empty())))
            .invoke(window -> window.ifPresent(any -> after.run()));
  }

  private Uni<Optional<MetricsWindow>> present(Load load, Instant now, Uni<ScrapedLoad> read) {
    return read.map(
            scraped -> Optional.of(scraped.window()).filter(any -> !any.present().isEmpty()))
        .invoke(window ->
            absent.compute(
                load.key(),
                (key, old) ->
                    window.isEmpty()
                        ? Expiry.atNextMultiple(ABSENT_SECONDS, now.getEpochSecond())
                        : null));
  }

  private void warn(String why) {
    log.warn("witness " + why, "The CPU cannot be read, plans use only the requests: " + why);
  }
}
