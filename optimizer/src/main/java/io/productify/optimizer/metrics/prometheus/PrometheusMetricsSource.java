package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.HistorySource;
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
import java.util.concurrent.CompletionStage;
import org.jboss.logging.Logger;

/**
 * Reads windows and allocations from Prometheus, or from another server with its query API.
 *
 * <p>A reading takes one query for the load, and usually one for the allocations. If one fails, the
 * reading fails, unless the plan needs no allocations. If one is answered only in part, the window
 * is in doubt. A partial answer for the long history is a failure, because the history is kept for
 * an hour. After each history, {@link DoubleScrapes} checks the application. The stages complete on
 * a Vert.x event loop.
 */
public final class PrometheusMetricsSource implements MetricsSource, HistorySource, AutoCloseable {

  /** With two queries each they use the 20 queries that Prometheus runs at once. */
  private static final int READINGS_AT_ONCE = 10;

  private final WindowSettings span;
  private final SeriesSettings series;
  private final MissingLoad missingLoad;
  private final PrometheusClient client;
  private final ReadingQueue queue;
  private final WindowCache windows;
  private final DoubleScrapes doubleScrapes;
  private final NewReplicas newReplicas = new NewReplicas();
  private final Reporters reporters = new Reporters();
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusMetricsSource.class));

  /**
   * Opens no connection yet.
   *
   * @param onAnswer run whenever Prometheus has answered a query with success; must not block
   */
  public PrometheusMetricsSource(Vertx vertx, PrometheusSettings settings, Runnable onAnswer) {
    this.span = settings.window();
    this.series = settings.series();

    this.client = new PrometheusClient(vertx, settings.endpoint(), onAnswer);
    this.queue = new ReadingQueue(READINGS_AT_ONCE, settings.endpoint().timeoutMs());
    this.windows = new WindowCache(span.fullRefreshSeconds());
    this.missingLoad = new MissingLoad(client, span.scrapeIntervalSeconds());
    this.doubleScrapes = new DoubleScrapes(client, settings);
  }

  @Override
  public CompletionStage<MetricsReading> read(MetricsQuery query) {
    return queue.run(() -> reading(query)).subscribeAsCompletionStage();
  }

  private LoadQueries queries(ScalingTarget target, Dialect dialect) {
    return LoadQueries.of(series, target, dialect);
  }

  private Uni<MetricsReading> reading(MetricsQuery query) {
    Uni<MetricsWindow> window = window(query, span.gridEndingAt(query.now()));
    return Uni.combine()
        .all()
        .unis(window, allocations(query))
        .collectFailures()
        .withUni(
            (load, sizes) -> search(query, load).map(search -> reading(query, load, sizes, search)))
        .onFailure()
        .transform(PrometheusClient::joined);
  }

  private MetricsReading reading(
      MetricsQuery query,
      MetricsWindow read,
      PrometheusAnswer allocations,
      Optional<Search> search) {
    ScalingTarget target = query.target();
    ReplicaSizes sizes = ReplicaSizes.of(allocations, query.currentReplicas());
    if (sizes.differ()) {
      log.warn(
          "sizes " + target.group() + " " + target.task(),
          "Allocations of task %s in group '%s' differ by more than 1 %%; their median is used."
              .formatted(target.task(), target.group()));
    }
    boolean required = query.size() == Size.REQUIRED;
    boolean byProxy = queries(target, client.dialect()).isCountedByProxy();
    MetricsWindow load = reporters.judged(target.app(), read, byProxy);
    // A proxy counts the requests of a new replica from the first one on.
    Optional<String> unmeasured =
        byProxy ? Optional.empty() : newReplicas.doubt(query, load, sizes.ids());
    return new MetricsReading(
        load.doubted(allocations.doubt().filter(partial -> required)).doubted(unmeasured),
        sizes.median(),
        sizes.doubt(),
        search);
  }

  /** Returns where the load was looked for, unless its newest point is there. */
  private Uni<Optional<Search>> search(MetricsQuery query, MetricsWindow window) {
    if (window.median(Series.REQUEST_RATE, 1).isPresent()) {
      return Uni.createFrom().item(Optional.empty());
    }
    LoadQueries load = queries(query.target(), client.dialect());
    return query.currentReplicas() == 0 || window.present().contains(Series.REQUEST_RATE)
        ? Uni.createFrom().item(Optional.of(new Search(load.counterNames(), load.remedy())))
        : missingLoad.explain(query.target(), load, query.now()).map(Optional::of);
  }

  private Uni<MetricsWindow> window(MetricsQuery query, TimeGrid whole) {
    ScalingTarget target = query.target();
    if (windows.isAheadOf(whole)) {
      List<String> requests = queries(target, client.dialect()).counterNames();
      return Uni.createFrom()
          .failure(
              new MetricsUnavailableException(
                  "The clock of this machine was set back: it is behind the newest sample of "
                      + requests.get(0),
                  requests));
    }
    TimeGrid part = windows.toRead(target.app(), whole);
    if (part.equals(whole)) {
      return wholeWindow(query, whole);
    }
    return load(query, part)
        .flatMap(
            tail ->
                windows
                    .join(target.app(), tail, whole)
                    .map(joined -> Uni.createFrom().item(joined))
                    .orElseGet(() -> wholeWindow(query, whole)));
  }

  private Uni<MetricsWindow> wholeWindow(MetricsQuery query, TimeGrid whole) {
    return load(query, whole).invoke(window -> windows.keep(query.target().app(), window));
  }

  private Uni<MetricsWindow> load(MetricsQuery query, TimeGrid grid) {
    return client.inDialect(dialect -> load(query, grid, dialect));
  }

  private Uni<MetricsWindow> load(MetricsQuery query, TimeGrid grid, Dialect dialect) {
    LoadQueries load = queries(query.target(), dialect);
    Map<String, String> queries = new LinkedHashMap<>();
    load.window(span.rateWindowSeconds())
        .forEach((metric, text) -> queries.put(series.nameOf(metric), text));
    List<String> asked =
        load instanceof DefaultSeriesQueries ? List.copyOf(queries.keySet()) : load.counterNames();
    load.reporters(span.rateWindowSeconds(), dialect)
        .ifPresent(text -> queries.put(Reporters.QUERY, text));
    return client
        .range(asked, PromQl.together(queries), grid)
        .invoke(
            answer ->
                reporters.count(
                    query,
                    grid,
                    SampleSeries.sum(answer.series(Reporters.QUERY), grid),
                    load.isCountedByProxy()))
        .map(answer -> answer.window(series, grid));
  }

  private Uni<PrometheusAnswer> allocations(MetricsQuery query) {
    ScalingTarget target = query.target();
    if (query.size() == Size.REPORTED) {
      return Uni.createFrom().item(PrometheusAnswer.NONE);
    }
    if (query.size() == Size.REQUIRED && !new NomadSeries(target).knowsGroup()) {
      log.warn(
          "group " + target.task(),
          "Task %s: the policy names no group, so allocations of every group with a task of this name are read. Set group."
              .formatted(target.task()));
    }
    return client
        .instant(ReplicaSizes.METRICS, ReplicaSizes.query(target), query.now())
        .onFailure(failure -> query.size() == Size.OPTIONAL)
        .recoverWithItem(PrometheusAnswer.NONE);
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
    return client
        .inDialect(
            dialect -> {
              LoadQueries load = queries(target, dialect);
              return client.range(load.counterNames(), load.requestRate(rateWindowSeconds), grid);
            })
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
    names.addAll(ReplicaSizes.METRICS);
    return names;
  }

  @Override
  public void close() {
    client.close();
  }
}
