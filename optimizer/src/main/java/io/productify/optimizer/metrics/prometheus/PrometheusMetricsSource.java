package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.HistorySource;
import io.productify.optimizer.metrics.MetricNames;
import io.productify.optimizer.metrics.MetricsSource;
import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import io.productify.optimizer.metrics.MetricsUnavailableException;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.TimeGrid;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Reads windows and allocations from Prometheus, or from another server with its query API.
 *
 * <p>A reading takes one query for the load, and usually one for the allocations. If one fails, the
 * reading fails. If one is answered only in part, the window is in doubt. A partial answer for the
 * long history is a failure, because the history is kept for an hour. After each history, {@link
 * DoubleScrapes} checks the application. The stages complete on a Vert.x event loop.
 */
public final class PrometheusMetricsSource implements MetricsSource, HistorySource, AutoCloseable {

  /** With two queries each they use the 20 queries that Prometheus runs at once. */
  private static final int READINGS_AT_ONCE = 10;

  private static final List<String> ALLOCATION_SERIES =
      List.of(MetricNames.ALLOCS_CPU_ALLOCATED, MetricNames.ALLOCS_MEMORY_ALLOCATED);

  /** Allocations of one task differ if the largest exceeds the smallest by more than this share. */
  private static final double SIZE_TOLERANCE = 0.01;

  private final WindowSettings span;
  private final SeriesSettings series;
  private final PromQl promQl;
  private final PrometheusClient client;
  private final ReadingQueue queue;
  private final WindowCache windows;
  private final DoubleScrapes doubleScrapes;
  private final NewReplicas newReplicas = new NewReplicas();
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusMetricsSource.class));

  /**
   * Opens no connection yet.
   *
   * @param onAnswer run whenever Prometheus has answered a query with success; must not block
   */
  public PrometheusMetricsSource(Vertx vertx, PrometheusSettings settings, Runnable onAnswer) {
    this.span = settings.window();
    this.series = settings.series();
    this.promQl = new PromQl(series);
    this.client = new PrometheusClient(vertx, settings.endpoint(), onAnswer);
    this.queue = new ReadingQueue(READINGS_AT_ONCE, settings.endpoint().timeoutMs());
    this.windows = new WindowCache(span.fullRefreshSeconds());
    this.doubleScrapes = new DoubleScrapes(client, settings);
  }

  @Override
  public CompletionStage<MetricsReading> read(MetricsQuery query) {
    return queue.run(() -> reading(query)).subscribeAsCompletionStage();
  }

  private Uni<MetricsReading> reading(MetricsQuery query) {
    ScalingTarget target = query.target();
    Uni<MetricsWindow> window = window(target.app(), span.gridEndingAt(query.now()));
    Uni<PrometheusAnswer> allocations =
        query.withAllocation()
            ? allocations(target, query.now())
            : Uni.createFrom().item(PrometheusAnswer.NONE);
    return Uni.combine()
        .all()
        .unis(window, allocations)
        .collectFailures()
        .with(
            (load, sizes) ->
                new MetricsReading(
                    load.doubted(sizes.doubt()).doubted(newReplicas.doubt(query, load, ids(sizes))),
                    allocation(target, sizes)))
        .onFailure()
        .transform(PrometheusClient::joined);
  }

  private static Set<String> ids(PrometheusAnswer allocations) {
    return allocations.series().stream()
        .map(one -> one.label("alloc_id"))
        .collect(Collectors.toSet());
  }

  private Uni<MetricsWindow> window(String app, TimeGrid whole) {
    if (windows.isAheadOf(whole)) {
      String requests = series.requestCounter();
      return Uni.createFrom()
          .failure(
              new MetricsUnavailableException(
                  "The clock of this machine was set back: it is behind the newest sample of "
                      + requests,
                  List.of(requests)));
    }
    TimeGrid part = windows.toRead(app, whole);
    if (part.equals(whole)) {
      return wholeWindow(app, whole);
    }
    return load(app, part)
        .flatMap(
            tail ->
                windows
                    .join(app, tail, whole)
                    .map(joined -> Uni.createFrom().item(joined))
                    .orElseGet(() -> wholeWindow(app, whole)));
  }

  private Uni<MetricsWindow> wholeWindow(String app, TimeGrid whole) {
    return load(app, whole)
        .invoke(window -> windows.keep(app, window))
        .invoke(
            window -> {
              if (!window.present().contains(Series.REQUEST_RATE)) {
                findWhyThereIsNoRate(app, whole);
              }
            });
  }

  /**
   * Logs a warning if the configured scrape interval is too short: a rate over less than two
   * scrapes has no samples. Runs in the background.
   */
  private void findWhyThereIsNoRate(String app, TimeGrid whole) {
    int interval = span.scrapeIntervalSeconds();
    String query = promQl.secondsBetweenSamples(app, Math.min(interval, 15));
    Instant end = Instant.ofEpochSecond(whole.endEpochSecond());
    client
        .instant(List.of(series.requestCounter()), query, end)
        .onFailure()
        .recoverWithItem(PrometheusAnswer.NONE)
        .subscribe()
        .with(
            found ->
                PrometheusAnswer.finite(found.series())
                    .mapToLong(Math::round)
                    .filter(seconds -> seconds > interval)
                    .forEach(seconds -> warnOfInterval(app, seconds)));
  }

  private void warnOfInterval(String app, long seconds) {
    log.warn(
        "interval " + seconds,
        "%s is scraped every %d s, and optimizer.scrape-interval-seconds is %d: no request rate can be read. Set it to %d."
            .formatted(app, seconds, span.scrapeIntervalSeconds(), seconds));
  }

  private Uni<MetricsWindow> load(String app, TimeGrid grid) {
    Map<String, String> queries = promQl.load(app, span.rateWindowSeconds());
    return client
        .range(List.copyOf(queries.keySet()), PromQl.together(queries), grid)
        .map(answer -> answer.window(series, grid));
  }

  private Uni<PrometheusAnswer> allocations(ScalingTarget target, Instant now) {
    if (target.group().isEmpty()) {
      log.warn(
          "group " + target.task(),
          "Task %s: the policy names no group, so allocations of every group with a task of this name are read. Set group."
              .formatted(target.task()));
    }
    Map<String, String> queries = new LinkedHashMap<>();
    for (String name : ALLOCATION_SERIES) {
      queries.put(name, PromQl.allocation(name, target));
    }
    return client.instant(ALLOCATION_SERIES, PromQl.together(queries), now);
  }

  /** Returns the median size of the allocations; empty if one of the two metrics is missing. */
  private Optional<Allocation> allocation(ScalingTarget target, PrometheusAnswer answer) {
    double[] cpuMhz = sizes(answer, MetricNames.ALLOCS_CPU_ALLOCATED);
    double[] memoryBytes = sizes(answer, MetricNames.ALLOCS_MEMORY_ALLOCATED);
    if (differ(cpuMhz) || differ(memoryBytes)) {
      log.warn(
          "sizes " + target.group() + " " + target.task(),
          "Allocations of task %s in group '%s' differ by more than 1 %%; their median is used."
              .formatted(target.task(), target.group()));
    }
    return cpuMhz.length == 0 || memoryBytes.length == 0
        ? Optional.empty()
        : Optional.of(new Allocation(median(cpuMhz), median(memoryBytes)));
  }

  /** Returns the values of a metric, ascending. */
  private static double[] sizes(PrometheusAnswer answer, String metric) {
    return PrometheusAnswer.finite(answer.series(metric))
        .filter(size -> size >= 0)
        .sorted()
        .toArray();
  }

  private static boolean differ(double[] sizes) {
    return sizes.length > 0 && sizes[sizes.length - 1] - sizes[0] > SIZE_TOLERANCE * sizes[0];
  }

  private static double median(double[] sizes) {
    int middle = sizes.length / 2;
    return sizes.length % 2 == 1 ? sizes[middle] : (sizes[middle - 1] + sizes[middle]) / 2;
  }

  @Override
  public CompletionStage<MetricsWindow> history(ScalingTarget target, TimeGrid grid) {
    return requestRates(target, grid)
        .invoke(read -> doubleScrapes.check(target, Instant.ofEpochSecond(grid.endEpochSecond())))
        .subscribeAsCompletionStage();
  }

  @Override
  public CompletionStage<MetricsWindow> rates(ScalingTarget target, TimeGrid grid) {
    return requestRates(target, grid).subscribeAsCompletionStage();
  }

  private Uni<MetricsWindow> requestRates(ScalingTarget target, TimeGrid grid) {
    int rateWindowSeconds = Math.max(grid.stepSeconds(), span.rateWindowSeconds());
    String query =
        promQl.load(Series.REQUEST_RATE.metrics().get(0), target.app(), rateWindowSeconds);
    return client
        .range(List.of(series.requestCounter()), query, grid)
        .map(answer -> SampleSeries.sum(answer.requireWhole(), grid))
        .map(rates -> new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rates)))
        .onFailure()
        .invoke(this::warnOfHistory);
  }

  /** Logs the failure here, because most callers do not wait for a history. */
  private void warnOfHistory(Throwable failure) {
    String why = String.valueOf(failure.getMessage());
    log.warn(
        "history " + why, "The long history cannot be read, the last one stays in use: " + why);
  }

  /** Asks Prometheus for a constant: true if it answers, false if it does not. Never fails. */
  public CompletionStage<Boolean> ping(Instant now) {
    return client
        .instant(List.of("vector(1)"), "vector(1)", now)
        .map(answer -> true)
        .onFailure(MetricsUnavailableException.class)
        .recoverWithItem(false)
        .subscribeAsCompletionStage();
  }

  /** Returns the name of every series that a reading asks for. */
  public List<String> seriesNames() {
    List<String> names = new ArrayList<>(Series.allMetrics().map(series::nameOf).toList());
    names.addAll(ALLOCATION_SERIES);
    return names;
  }

  @Override
  public void close() {
    client.close();
  }
}
