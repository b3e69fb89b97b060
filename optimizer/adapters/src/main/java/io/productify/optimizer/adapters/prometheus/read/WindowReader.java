package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.BackgroundClient;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.queries.CpuQueries;
import io.productify.optimizer.adapters.prometheus.queries.DefaultSeriesQueries;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.ModelQueries;
import io.productify.optimizer.adapters.prometheus.queries.PoolQueries;
import io.productify.optimizer.adapters.prometheus.queries.QueueQueries;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.samples.SampleReader;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/**
 * Reads the window of an application with one query, usually only its end. If the store needs more
 * than half of the time limit for a whole window, or refuses it, the plan gets the newest minutes,
 * and the rest follows in parts in the background. The same holds while other whole windows are
 * being read: after a restart, thousands of them would all take too long. Queues and CPU are always
 * read in parts.
 */
public final class WindowReader {

  public static final int NEWEST_POINTS = 20;
  private static final int WHOLE_READS_AT_ONCE = 3;

  /** A default window has so many parts. */
  private static final int USUAL_PARTS = 5;

  /** Enough for the applications without a batch, which ask in each step. */
  private static final int KEPT_QUERIES = 256;

  private final QueryApi client;
  private final BackgroundClient background;

  private final WindowCache windows;
  private final BackgroundParts parts;
  private final QueueReader queues;
  private final ReplicaReader replicas;
  private final SampleReader samples;
  private final Duration patience;
  private final Scheduler scheduler;
  private final Map<List<Object>, Map<String, String>> written =
      Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(KEPT_QUERIES));
  private final Semaphore wholeReads = new Semaphore(WHOLE_READS_AT_ONCE);

  WindowReader(
      QueryApi client, BackgroundClient background, PrometheusSettings settings, Rhythms rhythms) {
    this.client = client;
    this.background = background;

    this.windows =
        new WindowCache(settings.window().fullRefreshSeconds(), settings.limits().applications());

    this.patience = settings.patience();
    this.scheduler = background.scheduler();
    this.parts = new BackgroundParts(background, windows, patience);
    this.queues = new QueueReader(client, parts, settings);
    this.replicas = new ReplicaReader(settings.limits().applications());
    this.samples = new SampleReader(client, rhythms, settings.limits());
  }

  SampleReader samples() {
    return samples;
  }

  ReplicaReader replicas() {
    return replicas;
  }

  QueueReader queues() {
    return queues;
  }

  boolean hasRead(ScalingTarget target) {
    return windows.knows(target.loadKey());
  }

  QueryApi client() {
    return client;
  }

  /** Returns the last minutes of a window. */
  static TimeGrid newest(TimeGrid whole) {
    return whole.part(Math.max(0, whole.length() - NEWEST_POINTS), whole.length());
  }

  /** Returns the part of a window that is not known yet, or may still change. */
  TimeGrid toRead(Load load, TimeGrid whole) {
    return windows.toRead(load.key(), whole, load.spans().memorySteps(whole.stepSeconds()) - 1);
  }

  /**
   * @param batched saves the query, if it reaches back far enough
   */
  Uni<ScrapedLoad> read(Load load, TimeGrid whole, Optional<FleetReader.Result> batched) {
    if (windows.isAheadOf(whole)) {
      List<String> requests = load.queries(client.dialect()).counterNames();
      return Uni.createFrom()
          .failure(
              new MetricsUnavailableException(
                  "The clock of this machine was set back: it is behind the newest sample of "
                      + requests.get(0),
                  requests));
    }

    TimeGrid part = toRead(load, whole);
    if (part.equals(whole)) {
      TimeGrid newest = newest(whole);
      return readWhole(
          load,
          whole,
          batched
              .filter(result -> result.tail().equals(newest))
              .map(result -> Uni.createFrom().item(() -> scraped(load, newest, result))));
    }
    return batched
        .filter(result -> result.tail().length() >= part.length())
        .map(result -> Uni.createFrom().item(() -> scraped(load, part, result)))
        .orElseGet(() -> query(client, load, part))
        .flatMap(tail ->
            windows
                .join(load.key(), tail, whole)
                .map(joined -> Uni.createFrom().item(joined))
                .orElseGet(() -> readWhole(load, whole)));
  }

  /** Reads the whole window, as when its rates need another range. */
  Uni<ScrapedLoad> readWhole(Load load, TimeGrid whole) {
    return readWhole(load, whole, Optional.empty());
  }

  /**
   * @param batched the newest points, if a batch has brought them
   */
  private Uni<ScrapedLoad> readWhole(
      Load load, TimeGrid whole, Optional<Uni<ScrapedLoad>> batched) {
    Uni<ScrapedLoad> atOnce = Uni.createFrom().deferred(() -> query(client, load, whole));
    Uni<ScrapedLoad> first =
        batched.orElse(Uni.createFrom().deferred(() -> query(client, load, newest(whole))));
    if (whole.length() <= NEWEST_POINTS) {
      return first.invoke(read -> windows.keep(load.key(), read));
    }
    TimeGrid older = whole.part(0, whole.length() - NEWEST_POINTS);
    BiFunction<QueryApi, TimeGrid, Uni<?>> readPart =
        (by, part) -> query(by, load, part).invoke(read -> windows.fill(load.key(), read));
    if (load.queries(client.dialect()) instanceof QueueQueries || load.target().isCpu()) {
      return Uni.createFrom().deferred(() -> newestFirst(load, whole, first, readPart));
    }
    Uni<ScrapedLoad> inParts =
        first
            .map(part -> windows.begin(load.key(), part, whole))
            .invoke(() -> parts.start(load, older, readPart));
    Uni<ScrapedLoad> atOnceOrInParts =
        Uni.createFrom()
            .completionStage(
                () -> scheduler.within(patience, atOnce.subscribeAsCompletionStage().copy()))
            .invoke(read -> windows.keep(load.key(), read))
            .onFailure(
                failure -> failure instanceof TimeoutException || QueryFailure.isTooMuch(failure))
            .recoverWithUni(inParts);
    return Uni.createFrom()
        .deferred(() ->
            batched.isEmpty() && !background.hasBacklog() && wholeReads.tryAcquire()
                ? atOnceOrInParts.onTermination().invoke(() -> wholeReads.release())
                : inParts);
  }

  /** The plan waits for the older parts only if the newest one was so quick that they may come. */
  private Uni<ScrapedLoad> newestFirst(
      Load load,
      TimeGrid whole,
      Uni<ScrapedLoad> first,
      BiFunction<QueryApi, TimeGrid, Uni<?>> readPart) {
    long start = scheduler.nanoTime();
    TimeGrid older = whole.part(0, whole.length() - NEWEST_POINTS);
    return first
        .invoke(part -> windows.begin(load.key(), part, whole))
        .call(() -> {
          boolean quick = (scheduler.nanoTime() - start) * USUAL_PARTS < patience.toNanos();
          Uni<Void> rest =
              parts.await(
                  load,
                  older,
                  load.target().isCpu() ? replicas.partPoints(load) : queues.partPoints(load),
                  readPart);
          return quick ? rest : Uni.createFrom().voidItem();
        })
        .map(part -> windows.begin(load.key(), part, whole));
  }

  private Uni<ScrapedLoad> query(QueryApi by, Load load, TimeGrid grid) {
    if (load.queries(by.dialect()) instanceof QueueQueries) {
      return queues.arrivals(by, load, grid);
    }
    return load.target().isCpu()
        ? replicas.read(by, load, grid)
        : by.inDialect(dialect -> query(by, load, grid, dialect));
  }

  private Uni<ScrapedLoad> query(QueryApi by, Load load, TimeGrid grid, Dialect dialect) {
    LoadQueries ofLoad = load.queries(dialect);
    List<String> asked =
        ofLoad instanceof DefaultSeriesQueries
            ? Series.allMetrics().map(load.series()::nameOf).distinct().toList()
            : ofLoad.counterNames();
    Map<String, String> named =
        written.computeIfAbsent(
            List.of(load, ofLoad.dialect()), any -> queries(load.series(), ofLoad));
    return by.range(asked, named, grid).map(answer -> scraped(load, grid, answer));
  }

  /** Returns the queries of all series of a window, by their names. */
  static Map<String, String> queries(SeriesSettings names, LoadQueries ofLoad) {
    if (ofLoad instanceof CpuQueries cpu) {
      return cpu.ofReplicas().points();
    }
    Map<String, String> queries = new LinkedHashMap<>();
    ofLoad
        .window(ofLoad.rates().spans().seconds())
        .forEach((metric, text) -> queries.put(names.nameOf(metric), text));
    queries.putAll(ScrapedLoad.queries(ofLoad));
    PoolQueries.of(ofLoad).ifPresent(pool -> queries.putAll(pool.points()));
    ModelQueries.of(ofLoad).ifPresent(model -> queries.putAll(model.points()));
    return queries;
  }

  private ScrapedLoad scraped(Load load, TimeGrid grid, FleetReader.Result batched) {
    return load.queries(client.dialect()) instanceof QueueQueries queue
        ? queues.arrivals(load, queue.sampled(batched.tail()), batched.load(), grid)
        : scraped(load, grid, batched.load());
  }

  private ScrapedLoad scraped(Load load, TimeGrid grid, PrometheusAnswer answer) {
    if (load.target().isCpu()) {
      return replicas.window(load, answer, grid, grid);
    }
    LoadQueries queries = load.queries(client.dialect());
    ScrapedLoad counted =
        ScrapedLoad.of(
            answer, load.series(), grid, load.spans(), windows.pointBefore(load.key(), grid));
    ScrapedLoad read =
        PoolQueries.of(queries)
            .map(pool -> pool.addTo(counted, answer))
            .or(() -> ModelQueries.of(queries).map(model -> model.addTo(counted, answer)))
            .orElse(counted);
    return queries instanceof SourceQueries && load.target().refusalsApart()
        ? read.ofAccepted(answer, load.series())
        : read;
  }
}
