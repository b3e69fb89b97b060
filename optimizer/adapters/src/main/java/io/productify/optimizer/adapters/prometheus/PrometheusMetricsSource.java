package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsSource.Search;
import io.productify.optimizer.load.MetricsSource.Size;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.Reporters;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Reads windows and allocations from Prometheus, or from another server with its query API.
 *
 * <p>{@link FleetReader} reads the new samples of many applications at once. Without it, a reading
 * takes two queries: one for the load, and one for the allocations, the signals and the scrape
 * interval, as far as they are needed. If one fails, the reading fails, unless the plan needs no
 * allocations. If one is answered only in part, the window is partial. Now and then a third one
 * finds the convention of a named load. After each history, {@link DoubleScrapes} checks the
 * application. The stages complete on a Vert.x event loop.
 */
public final class PrometheusMetricsSource implements MetricsSource, HistorySource, AutoCloseable {

  /** With two queries each they use the 20 queries that Prometheus runs at once. */
  static final int READINGS_AT_ONCE = 10;

  private static final String JUMPING_REMEDY =
      "its counters keep going back, as if each scrape reached another worker: export their sum (in Python, with PROMETHEUS_MULTIPROC_DIR), or name the load of a proxy";

  private final PrometheusSettings settings;
  private final QueryApi client;
  private final BackgroundClient background;
  private final ReadingQueue queue;
  private final ScrapeIntervals intervals;
  private final ConventionFinder conventions;
  private final WindowReader windows;
  private final FleetReader fleet;
  private final SignalReader signals;
  private final PresentReader presents;
  private final HistoryReader histories;
  private final DoubleScrapes doubleScrapes;
  private final Map<ScalingTarget, Load> loads;
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusMetricsSource.class));

  /** Creates a source for signals with their default names. */
  public PrometheusMetricsSource(Vertx vertx, PrometheusSettings settings, Runnable onAnswer) {
    this(vertx, settings, SignalSettings.defaults(), onAnswer);
  }

  /**
   * Opens no connection yet.
   *
   * @param onAnswer run whenever Prometheus has answered a query with success; must not block
   */
  public PrometheusMetricsSource(
      Vertx vertx, PrometheusSettings settings, SignalSettings signalNames, Runnable onAnswer) {
    this(QueryApi.Connector.http(vertx, onAnswer), settings, signalNames);
  }

  /** Creates a source that reads through a connector. */
  public PrometheusMetricsSource(
      QueryApi.Connector connector, PrometheusSettings settings, SignalSettings signalNames) {
    this.settings = settings;
    this.client = connector.open(settings.endpoint());
    this.background = new BackgroundClient(connector, settings);
    this.queue =
        new ReadingQueue(READINGS_AT_ONCE, settings.endpoint().timeoutMs(), connector.scheduler());
    this.intervals = new ScrapeIntervals(settings);
    this.conventions = new ConventionFinder(settings);
    this.windows = new WindowReader(client, background, settings, connector);
    this.signals = new SignalReader(settings, signalNames);
    this.fleet = new FleetReader(client, windows, settings, queue);
    this.presents = new PresentReader(client, settings, signals, intervals);
    this.histories = new HistoryReader(background, settings.series());

    this.loads =
        Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(settings.limits().applications()));
    this.doubleScrapes = new DoubleScrapes(client, settings, connector.scheduler());
  }

  @Override
  public CompletionStage<MetricsReading> read(MetricsQuery query) {
    return Uni.createFrom()
        .deferred(() -> reading(query))
        .onFailure()
        .transform(PrometheusClient::joined)
        .subscribeAsCompletionStage();
  }

  /** Any convention of the source will do until those of the load are found; then all must. */
  @Override
  public boolean countsErrors(ScalingTarget target) {
    Optional<SeriesSettings> found = conventions.last(target.app());
    List<Boolean> counting =
        target
            .identity()
            .load()
            .flatMap(named -> found.orElse(settings.series()).sources().named(named.source()))
            .stream()
            .flatMap(source -> source.conventions().stream())
            .map(client.dialect()::selectsErrors)
            .toList();
    return counting.contains(true) && (found.isEmpty() || !counting.contains(false));
  }

  @Override
  public boolean isQueue(ScalingTarget target) {
    return settings.series().sources().isQueue(target.identity().loadOrDefault());
  }

  @Override
  public CompletionStage<QueueReading> readQueue(ScalingTarget target, int seconds, Instant now) {
    Load load = load(target, conventions.known(target.app()));
    QueueQueries queries = (QueueQueries) load.queries(client.dialect());
    int step = Math.max(settings.window().stepSeconds(), load.spans().scrapeSeconds());
    TimeGrid grid =
        TimeGrid.endingAt(
            now.minusSeconds(settings.limits().offsetSeconds()), step, seconds / step + 2);
    return queue
        .run(() -> client.range(queries.counterNames(), queries.steps(step), grid))
        .map(answer -> queries.read(answer, grid))
        .subscribeAsCompletionStage();
  }

  /**
   * A reading that its batch serves, and that has no search due, does not wait in the queue, so
   * those that ask alone cannot hold it up. One that waits there still takes a late batch.
   */
  private Uni<MetricsReading> reading(MetricsQuery query) {
    ScalingTarget target = query.target();
    Function<Load, CompletableFuture<Optional<FleetReader.Result>>> batchOf =
        load -> fleet.resultOf(load, settings.windowAt(query.now()), query.outcomes());
    Optional<Load> known = conventions.last(target.app()).map(series -> load(target, series));
    Optional<CompletableFuture<Optional<FleetReader.Result>>> batch = known.map(batchOf);
    Supplier<Uni<MetricsReading>> rest =
        () ->
            conventions
                .current(client, target, query.now())
                .map(series -> load(target, series))
                .flatMap(
                    load ->
                        known.equals(Optional.of(load))
                            ? reading(query, load, batch.orElseThrow().getNow(Optional.empty()))
                            : fleet
                                .inTime(batchOf.apply(load))
                                .flatMap(batched -> reading(query, load, batched)));
    return batch
        .map(fleet::inTime)
        .orElseGet(() -> Uni.createFrom().item(Optional.empty()))
        .flatMap(
            batched ->
                batched.filter(result -> result.serves(query)).isPresent()
                        && conventions.fresh(target.app(), query.now()).isPresent()
                    ? rest.get()
                    : queue.run(rest))
        .onFailure()
        .recoverWithUni(
            failure ->
                batch
                    .flatMap(result -> result.getNow(Optional.empty()))
                    .flatMap(batched -> ofBatchAlone(query, known.orElseThrow(), batched))
                    .map(reading -> reading.invoke(() -> warnOfOwnQueries(failure)))
                    .orElseGet(() -> Uni.createFrom().failure(failure)));
  }

  /**
   * Returns the reading of an application whose own queries have failed; empty if it needs them.
   */
  private Optional<Uni<MetricsReading>> ofBatchAlone(
      MetricsQuery query, Load load, FleetReader.Result batched) {
    TimeGrid grid = settings.windowAt(query.now());
    if (query.size() == Size.REQUIRED
        || windows.toRead(load, grid).length() > batched.tail().length()) {
      return Optional.empty();
    }
    return Optional.of(
        windows
            .read(load, grid, Optional.of(batched))
            .map(scraped -> reading(query, scraped, presents.ofBatch(query, batched), load)));
  }

  private void warnOfOwnQueries(Throwable failure) {
    String why = String.valueOf(PrometheusClient.joined(failure).getMessage());
    log.warn(
        "own " + why,
        "A query for one application failed, so its plan has only what was read for many at once: "
            + why);
  }

  private Load load(ScalingTarget target, SeriesSettings series) {
    RateSpans spans = intervals.spans(target.app());
    Load known = loads.get(target);
    Load load =
        known == null || known.target().refusalsApart() != target.refusalsApart()
            ? new Load(target, series, spans)
            : known.with(series, spans);
    loads.put(target, load);
    return load;
  }

  /** Window and outcomes are read again if the scrape interval is not the assumed one. */
  private Uni<MetricsReading> reading(
      MetricsQuery query, Load assumed, Optional<FleetReader.Result> batched) {
    TimeGrid grid = settings.windowAt(query.now());
    boolean searched = conventions.hasJustSearched(assumed.app(), query.now());
    return Uni.combine()
        .all()
        .unis(
            windows.read(assumed, grid, batched), presents.read(query, assumed, batched, searched))
        .collectFailures()
        .withUni(
            (scraped, present) -> {
              Load load = assumed.with(assumed.series(), intervals.spans(assumed.app()));
              return Uni.combine()
                  .all()
                  .unis(
                      load.spans().seconds() == assumed.spans().seconds()
                          ? Uni.createFrom().item(scraped)
                          : windows.readWhole(load, grid),
                      load.spans().equals(assumed.spans()) || query.outcomes().isEmpty()
                          ? Uni.createFrom().item(present)
                          : presents.read(query, load, Optional.empty(), searched))
                  .collectFailures()
                  .with((window, answer) -> reading(query, window, answer, load));
            });
  }

  private MetricsReading reading(
      MetricsQuery query, ScrapedLoad scraped, PresentReader.Present present, Load read) {
    ScalingTarget target = query.target();
    ReplicaSizes sizes = present.sizes();
    LoadQueries load = read.queries(client.dialect());
    MetricsWindow window = scraped.window();
    Optional<Search> search = Optional.empty();
    if (window.median(Series.REQUEST_RATE, 1).isEmpty()) {
      LoadQueries all = LoadQueries.of(settings.series(), target, client.dialect());
      search =
          Optional.of(
              new Search(
                  all.counterNames(), present.countersJump() ? JUMPING_REMEDY : all.remedy()));
      intervals.doubt(target.app());
      conventions.doubt(target.app());
    }
    if (!load.isCountedByProxy() && scraped.hasLostReporters()) {
      // Their successors may have another kind of histogram.
      conventions.doubt(target.app());
    }
    Optional<OutcomeQueries> outcomes = presents.outcomes(query, read, client.dialect());

    int memorySteps = read.spans().memorySteps(window.grid().stepSeconds());
    return new MetricsReading(
        query.size() == Size.REQUIRED ? window.with(present.answer().quality()) : window,
        sizes.median(),
        sizes.doubt(),
        search,
        Optional.of(new Reporters(scraped.reporters(), load.isCountedByProxy(), memorySteps)),
        query.signals()
            ? Optional.of(signals.reading(target, present.answer(), query.now()))
            : Optional.empty(),
        outcomes.flatMap(queries -> queries.read(present.answer())),
        load.blindSpots());
  }

  @Override
  public CompletionStage<MetricsWindow> history(ScalingTarget target, TimeGrid grid) {

    return histories
        .read(target, grid, intervals.spans(target.app()))
        .invoke(
            read ->
                doubleScrapes.check(
                    conventions.known(target.app()),
                    target,
                    Instant.ofEpochSecond(grid.endEpochSecond())))
        .subscribeAsCompletionStage();
  }

  @Override
  public CompletionStage<MetricsWindow> rates(ScalingTarget target, TimeGrid grid) {
    return histories.read(target, grid, intervals.spans(target.app())).subscribeAsCompletionStage();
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

  @Override
  public void close() {
    client.close();
    background.close();
  }
}
