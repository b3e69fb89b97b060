package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.BackgroundClient;
import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.client.ReadingQueue;
import io.productify.optimizer.adapters.prometheus.discovery.ConventionFinder;
import io.productify.optimizer.adapters.prometheus.discovery.EndedProxies;
import io.productify.optimizer.adapters.prometheus.discovery.MissingLoads;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.OwnSeries;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.signals.SignalReader;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsSource.ResourceQuery;
import io.productify.optimizer.load.MetricsSource.Search;
import io.productify.optimizer.load.MetricsSource.Size;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.Reporters;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.replicas.Roster;
import io.productify.optimizer.load.source.LabelMatcher;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads what the plan of one application needs: from its batch, and alone whatever that does not
 * bring. It remembers what it has found of each load.
 */
public final class ApplicationReader {

  private static final String JUMPING_REMEDY =
      "its counters keep going back, as if each scrape reached another worker: export their sum (in Python, with PROMETHEUS_MULTIPROC_DIR), or name the load of a proxy";

  private final PrometheusSettings settings;
  private final QueryApi client;
  private final ReadingQueue queue;
  private final FirstReadings firstReadings;
  private final Rhythms rhythms;
  private final MissingLoads missing;
  private final EndedProxies endedProxies;
  private final ConventionFinder conventions;
  private final WindowReader windows;
  private final FleetReader fleet;
  private final SecondaryReader secondary;
  private final HistoryReader histories;
  private final SignalReader signals;
  private final PresentReader presents;
  private final Map<ScalingTarget, Load> loads;
  private final OnceLog log = new OnceLog(ApplicationReader.class);

  public ApplicationReader(
      QueryApi client,
      BackgroundClient background,
      PrometheusSettings settings,
      SignalSettings signalNames) {
    this.settings = settings;
    this.client = client;
    this.queue =
        new ReadingQueue(
            FleetReader.READINGS_AT_ONCE, settings.endpoint().timeoutMs(), background.scheduler());
    background.giveWayTo(queue);
    this.rhythms = new Rhythms(settings);
    this.missing = new MissingLoads(settings, background);
    this.endedProxies = new EndedProxies(client, settings.limits().applications());
    this.conventions = new ConventionFinder(settings, missing::series);
    this.windows = new WindowReader(client, background, settings, rhythms);
    this.signals = new SignalReader(settings, signalNames);
    this.fleet = new FleetReader(windows, settings, queue, this::refresh);
    this.secondary = new SecondaryReader(settings, windows, fleet, queue);
    this.firstReadings = new FirstReadings(queue, settings, windows::hasRead, this::prepare);
    this.histories = new HistoryReader(background, rhythms);
    this.presents = new PresentReader(client, settings, signals, rhythms);
    this.loads =
        Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(settings.limits().applications()));
  }

  /** Returns the settings with the conventions of an application; empty until it has had series. */
  public Optional<SeriesSettings> found(String app) {
    return conventions.last(app);
  }

  /** Returns the query of the load that was read last, as one number. */
  public Optional<String> loadQuery(ScalingTarget target) {
    return Optional.ofNullable(loads.get(target))
        .map(load ->
            "sum(%s)"
                .formatted(load.queries(client.dialect()).settledRate(load.spans().seconds())));
  }

  /** Returns the load of an application as it was found last. */
  private Load known(ScalingTarget target) {
    return load(target, conventions.known(target.seriesKey()));
  }

  /** Reads with all conventions, of which the past may have had any. */
  public Uni<MetricsWindow> history(ScalingTarget target, TimeGrid grid) {
    ScalingTarget own = roster(target).flatMap(Roster::own).map(target::where).orElse(target);
    return histories.read(
        new Load(own, missing.series(target.seriesKey()), settings.assumedSpans()), grid);
  }

  private Optional<Roster> roster(ScalingTarget target) {
    return Optional.of(target).filter(ScalingTarget::isCpu).map(windows.replicas()::roster);
  }

  public Uni<QueueReading> readQueue(ScalingTarget target, int seconds, Instant now) {
    return Uni.createFrom().deferred(() -> windows.queues().read(known(target), seconds, now));
  }

  public CompletionStage<Optional<MetricsWindow>> readWitness(
      ScalingTarget cpu, int running, Instant now) {
    Load load = known(cpu);
    Instant end = Instant.ofEpochSecond(settings.windowAt(now).endEpochSecond());
    windows.replicas().roster(cpu).expect(running, end.getEpochSecond());
    return secondary.cpu(load, now, () -> refresh(List.of(load), end));
  }

  public CompletionStage<List<ResourceUse>> readResources(ResourceQuery query) {
    ScalingTarget target = query.target();
    return secondary.resources(
        () ->
            OwnSeries.of(
                query,
                found(target.seriesKey())
                    .flatMap(any -> known(target).queries(client.dialect()).ofSource()),
                settings.series()),
        query.now());
  }

  public Uni<List<LabelMatcher>> namesOfReplicas(Instant now) {
    return secondary.names(now);
  }

  /**
   * A reading that its batch serves does not wait in the queue, so those that ask alone cannot hold
   * it up.
   */
  private Uni<MetricsReading> inTurn(MetricsQuery query) {
    ScalingTarget target = query.target();
    roster(target)
        .ifPresent(cpu ->
            cpu.expect(query.currentReplicas(), settings.windowAt(query.now()).endEpochSecond()));
    if (conventions.isUnknown(target)) {
      return queue.run(() -> alone(query));
    }
    Load load = known(target);
    return fleet
        .resultOf(question(query, load))
        .flatMap(batched ->
            batched
                .map(result -> withBatch(query, load, result))
                .orElseGet(() -> queue.run(() -> alone(query))));
  }

  public Uni<MetricsReading> read(MetricsQuery query) {
    return firstReadings.run(
        query, settings.windowAt(query.now()).endEpochSecond(), () -> inTurn(query));
  }

  /** Has the background reads of another source wait while readings of plans do. */
  public void takePrecedenceOver(BackgroundClient other) {
    other.giveWayTo(queue);
  }

  /** Finds the conventions and rhythms of new applications, and has them read together. */
  private Uni<Void> prepare(List<MetricsQuery> batch) {
    Instant now = batch.getFirst().now();
    List<ScalingTarget> targets = batch.stream().map(MetricsQuery::target).toList();
    Instant before = now.minusSeconds(settings.windowAt(now).stepSeconds());
    return conventions
        .refresh(client, targets, now)
        .chain(() -> {
          List<Uni<Void>> ofKinds =
              batch.stream()
                  .filter(query -> !conventions.isUnknown(query.target()))
                  .map(query -> question(query, known(query.target())))
                  .filter(question -> !fleet.isAlone(question))
                  .collect(
                      Collectors.groupingBy(
                          fleet::kind,
                          Collectors.mapping(FleetReader.Question::load, Collectors.toList())))
                  .values()
                  .stream()
                  .map(same -> rhythms.refresh(client, same, now))
                  .toList();
          return ofKinds.isEmpty() ? Uni.createFrom().voidItem() : QueryFailure.ofAll(ofKinds);
        })
        .invoke(() ->
            batch.stream()
                .filter(query -> !conventions.isUnknown(query.target()))
                .forEach(query ->
                    fleet.enlist(
                        new FleetReader.Question(
                            known(query.target()), settings.windowAt(before), query.outcomes()))))
        .replaceWithVoid();
  }

  private FleetReader.Question question(MetricsQuery query, Load load) {
    return new FleetReader.Question(load, settings.windowAt(query.now()), query.outcomes());
  }

  /** A missing load is read again if its cause shows that it is only idle. */
  private Uni<MetricsReading> alone(MetricsQuery query) {
    ScalingTarget target = query.target();
    SeriesSettings before = missing.series(target.seriesKey());
    boolean searches = conventions.isDue(target, query.now());
    return conventions
        .current(client, target, query.now())
        .invoke(searches ? firstReadings::countAnswer : () -> {})
        .flatMap(series -> read(query, load(target, series), Optional.empty(), searches))
        .invoke(read -> fleet.enlist(question(query, read.load())))
        .call(read ->
            read.hasRate() ? Uni.createFrom().voidItem() : missing.examine(target, query.now()))
        .flatMap(read -> {
          if (missing.series(target.seriesKey()).equals(before)) {
            return reading(query, read);
          }
          conventions.doubt(target.seriesKey());
          return alone(query);
        });
  }

  /** If its own queries fail, the plan has what the batch has brought, unless it needs more. */
  private Uni<MetricsReading> withBatch(MetricsQuery query, Load load, FleetReader.Result batched) {
    TimeGrid grid = settings.windowAt(query.now());
    Supplier<Uni<Read>> rest = () -> read(query, load, Optional.of(batched), false);
    return (batched.serves(query) ? rest.get() : queue.run(rest))
        .onFailure(any ->
            query.size() != Size.REQUIRED
                && windows.toRead(load, grid).length() <= batched.tail().length())
        .recoverWithUni(failure ->
            windows
                .read(load, grid, Optional.of(batched))
                .map(scraped -> new Read(load, scraped, presents.ofBatch(query, batched)))
                .invoke(() ->
                    log.warn(
                        "A query for one application failed, so its plan has only what was read for many at once",
                        failure)))
        .flatMap(read -> reading(query, read));
  }

  /**
   * Looks at the conventions and rhythms of a batch again when they are due. No plan waits for
   * that.
   */
  private void refresh(List<Load> batch, Instant windowEnd) {
    Instant now = windowEnd.plusSeconds(settings.limits().offsetSeconds());
    conventions
        .refresh(client, batch.stream().map(Load::target).toList(), now)
        .chain(() -> rhythms.refresh(client, batch, now))
        .subscribe()
        .with(
            done -> {},
            failure ->
                log.warn(
                    "The names and intervals of some loads cannot be read, the last ones stay in use",
                    failure));
  }

  private Load load(ScalingTarget target, SeriesSettings series) {
    RateSpans spans = rhythms.spans(target.seriesKey());
    Load known = loads.get(target);
    Load load =
        known == null
                || known.target().refusalsApart() != target.refusalsApart()
                || !known.target().identity().equals(target.identity())
                || !known.target().placement().equals(target.placement())
            ? new Load(target, series, spans)
            : known.with(series, spans);
    loads.put(target, load);
    return load;
  }

  /** The answers of one reading. */
  private record Read(Load load, ScrapedLoad scraped, PresentReader.Present present) {
    boolean hasRate() {
      return scraped.window().median(Series.REQUEST_RATE, 1).isPresent();
    }
  }

  /**
   * Window and outcomes are read again if the rhythm is not the assumed one.
   *
   * @param jumps whether to look for counters that keep going back
   */
  private Uni<Read> read(
      MetricsQuery query, Load assumed, Optional<FleetReader.Result> batched, boolean jumps) {
    TimeGrid grid = settings.windowAt(query.now());
    return Uni.combine()
        .all()
        .unis(windows.read(assumed, grid, batched), presents.read(query, assumed, batched, jumps))
        .collectFailures()
        .withUni((scraped, present) -> {
          Load load = batched.isPresent() ? assumed : load(query.target(), assumed.series());
          return Uni.combine()
              .all()
              .unis(
                  load.spans().seconds() == assumed.spans().seconds()
                      ? Uni.createFrom().item(scraped)
                      : windows.readWhole(load, grid),
                  load.spans().equals(assumed.spans()) || query.outcomes().isEmpty()
                      ? Uni.createFrom().item(present)
                      : presents.read(query, load, Optional.empty(), jumps))
              .collectFailures()
              .with((window, answer) -> new Read(load, window, answer));
        });
  }

  private Uni<MetricsReading> reading(MetricsQuery query, Read read) {
    LoadQueries load = read.load().queries(client.dialect());
    raiseDoubts(query, read, load);
    Uni<int[]> ended =
        load.isCountedByProxy() && load instanceof SourceQueries
            ? endedProxies.of(read.load(), read.scraped())
            : Uni.createFrom().item(new int[read.scraped().reporters().length]);
    return ended.flatMap(proxies ->
        presents
            .targets(query, read.load())
            .map(targets -> reading(query, read, proxies, targets)));
  }

  /** Has conventions and rhythm read again if the load suggests that they have changed. */
  private void raiseDoubts(MetricsQuery query, Read read, LoadQueries load) {
    String app = query.target().seriesKey();
    ScrapedLoad scraped = read.scraped();
    if (!read.hasRate() || (!read.load().spans().isFlushed() && scraped.restsAndJumps())) {
      rhythms.doubt(app);
    }
    // The successors of lost reporters may have other names, or another kind of histogram.
    if (!read.hasRate() || scraped.hasLostReporters()) {
      conventions.doubt(app);
    } else if (!load.isCountedByProxy() && scraped.newestReporters() < query.currentReplicas()) {
      conventions.suspect(app);
    }
  }

  private MetricsReading reading(MetricsQuery query, Read read, int[] ended, DataQuality targets) {
    PresentReader.Present present = read.present();
    LoadQueries load = read.load().queries(client.dialect());
    MetricsWindow window =
        read.scraped()
            .window()
            .with(DataQuality.ofInput(roster(query.target()).flatMap(Roster::doubt)))
            .with(targets);
    int memorySteps = read.load().spans().memorySteps(window.grid().stepSeconds());
    return new MetricsReading(
        query.size() == Size.REQUIRED ? window.with(present.answer().quality()) : window,
        present.sizes().median(),
        present.sizes().doubt(),
        read.hasRate() ? Optional.empty() : Optional.of(search(query.target(), present)),
        Optional.of(
            new Reporters(read.scraped().reporters(), load.isCountedByProxy(), memorySteps, ended)),
        query.signals()
            ? Optional.of(signals.reading(query.target(), present.answer(), query.now()))
            : Optional.empty(),
        presents
            .outcomes(query, read.load(), client.dialect())
            .flatMap(queries -> queries.read(present.answer())),
        load.blindSpots());
  }

  private Search search(ScalingTarget target, PresentReader.Present present) {
    LoadQueries all = Load.assumed(settings, target).queries(client.dialect());
    String hint =
        missing
            .nearestName(target.seriesKey())
            .map(name -> "did you mean %s? It ".formatted(PromQl.quoted(name)))
            .orElse("");
    return new Search(
        all.counterNames(), present.countersJump() ? JUMPING_REMEDY : hint + all.remedy());
  }
}
