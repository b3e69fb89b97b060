package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.ReadingQueue;
import io.productify.optimizer.adapters.prometheus.discovery.Expiry;
import io.productify.optimizer.adapters.prometheus.discovery.Findings;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.queries.ListQuery;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.OwnSeries;
import io.productify.optimizer.adapters.prometheus.queries.ResourceQueries;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.ResourceSeries;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Reads the last minutes of the secondary metrics of a load, in batches: the CPU of its replicas,
 * and the resources that they export. Whatever they lack is looked for every few minutes. No plan
 * fails or waits long for it. Bounded and thread-safe.
 */
final class SecondaryReader implements Batches.Reader<SecondaryReader.Question, PrometheusAnswer> {

  /** All applications are searched at each multiple of this time, so that they share the query. */
  private static final int SEARCH_SECONDS = 300;

  private static final String NO_RESOURCES =
      "The workers of the replicas cannot be read, plans go on without them";

  /** The queries of resources have a queue of their own, so that no load waits behind them. */
  private static final int QUERIES_AT_ONCE = 4;

  /** A counter books a request when it ends, so single points can exceed a true limit. */
  private static final double BEYOND_THE_LIMIT = 1.25;

  /** The labels that usually name the service of a replica, the most telling first. */
  private static final List<String> NAME_LABELS =
      List.of("application", "app", "service", "service_name", "exported_job", "job");

  private final QueryApi client;
  private final PrometheusSettings settings;
  private final WindowReader windows;
  private final FleetReader fleet;
  private final ReadingQueue ofLoads;
  private final ReadingQueue queue;
  private final Batches<Question, PrometheusAnswer> searches;
  private final Batches<Question, PrometheusAnswer> uses;
  private final Findings<String, List<ResourceSeries>> found;
  private final Findings<String, Boolean> hasCpu;
  private final Map<List<String>, Double> exceededLimits;

  /** The number of answers so far, which tells a heavy batch from an overloaded store. */
  private final AtomicLong answered = new AtomicLong();

  private final OnceLog log = new OnceLog(SecondaryReader.class);

  /**
   * @param searching whether it asks which of the resources exist, or else for their use
   */
  record Question(OwnSeries own, List<ResourceSeries> resources, TimeGrid grid, boolean searching) {
    Instant end() {
      return Instant.ofEpochSecond(grid.endEpochSecond());
    }
  }

  SecondaryReader(
      PrometheusSettings settings, WindowReader windows, FleetReader fleet, ReadingQueue ofLoads) {
    // An application may be searched by its load and by its pods.
    int capacity = 2 * settings.limits().applications();
    this.client = windows.client();
    this.windows = windows;
    this.fleet = fleet;
    this.settings = settings;
    this.ofLoads = ofLoads;
    this.queue =
        new ReadingQueue(QUERIES_AT_ONCE, settings.endpoint().timeoutMs(), ofLoads.scheduler());
    this.searches = new Batches<>(capacity, this);
    this.uses = new Batches<>(capacity, this);
    this.found = new Findings<>(capacity);
    this.hasCpu = new Findings<>(settings.limits().applications());
    this.exceededLimits = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(capacity));
  }

  /**
   * @param afterAlone runs when its series were read without a batch
   */
  CompletionStage<Optional<MetricsWindow>> cpu(Load load, Instant now, Runnable afterAlone) {
    if (!hasCpu.isDue(load.key(), now)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    TimeGrid grid = WindowReader.newest(settings.windowAt(now));
    Uni<Optional<MetricsWindow>> read =
        fleet
            .resultOf(new FleetReader.Question(load, grid, Optional.empty()))
            .flatMap(batched ->
                batched.isPresent()
                    ? present(load, now, windows.read(load, grid, batched))
                    : alone(load, grid, now, afterAlone));
    return soon(read, Optional.empty(), "The CPU cannot be read, plans use only the requests");
  }

  /** While loads wait for their readings, it is left to the batch of the next step. */
  private Uni<Optional<MetricsWindow>> alone(
      Load load, TimeGrid grid, Instant now, Runnable after) {
    return ofLoads.hasBacklog()
        ? Uni.createFrom().item(Optional.empty())
        : present(load, now, ofLoads.run(() -> windows.read(load, grid, Optional.empty())))
            .invoke(window -> window.ifPresent(any -> after.run()));
  }

  private Uni<Optional<MetricsWindow>> present(Load load, Instant now, Uni<ScrapedLoad> read) {
    Expiry search = Expiry.atNextMultiple(SEARCH_SECONDS, now.getEpochSecond());
    return read.map(
            scraped -> Optional.of(scraped.window()).filter(any -> !any.present().isEmpty()))
        .invoke(
            cpu -> hasCpu.put(load.key(), cpu.isPresent(), cpu.isEmpty() ? search : Expiry.PAST));
  }

  /**
   * Reads the resources of the first way that has any.
   *
   * @param ways may throw, which is logged like a failed query
   */
  CompletionStage<List<ResourceUse>> resources(Supplier<List<OwnSeries>> ways, Instant now) {
    TimeGrid grid = WindowReader.newest(settings.windowAt(now));
    return soon(Uni.createFrom().deferred(() -> first(ways.get(), grid)), List.of(), NO_RESOURCES);
  }

  /** A read that is late goes on, and serves the next plan. */
  private <T> CompletionStage<T> soon(Uni<T> read, T otherwise, String warning) {
    Uni<T> logged = read.onFailure().invoke(failure -> log.warn(warning, failure));
    return queue
        .scheduler()
        .within(settings.patience(), logged.subscribeAsCompletionStage().copy())
        .exceptionally(failure -> otherwise);
  }

  /** Returns the labels by which the series of any resource may name a service. */
  Uni<List<LabelMatcher>> names(Instant now) {
    List<ResourceSeries> all = settings.series().resources();
    OwnSeries any = OwnSeries.ofAll(settings.series());
    return client
        .instant(
            metrics(all),
            new ResourceQueries(settings.series(), List.of(any))
                .search(all, new Grouping(NAME_LABELS)),
            now)
        .map(answer ->
            NAME_LABELS.stream()
                .flatMap(label ->
                    answer.series().stream()
                        .map(series -> series.label(label))
                        .filter(value -> !value.isEmpty())
                        .distinct()
                        .sorted()
                        .map(value -> new LabelMatcher(label, "=", value)))
                .toList());
  }

  private Uni<List<ResourceUse>> first(List<OwnSeries> ways, TimeGrid grid) {
    if (ways.isEmpty() || settings.series().resources().isEmpty()) {
      return Uni.createFrom().item(List.of());
    }
    OwnSeries own = ways.get(0);
    return exported(new Question(own, settings.series().resources(), grid, true))
        .flatMap(resources ->
            resources.isEmpty()
                ? first(ways.subList(1, ways.size()), grid)
                : use(new Question(own, resources, grid, false)));
  }

  /** After a failed search the last result stays, and the search is soon repeated. */
  private Uni<List<ResourceSeries>> exported(Question search) {
    String key = search.own().key();
    List<ResourceSeries> last = found.last(key).orElse(List.of());
    if (!found.isDue(key, search.end())) {
      return Uni.createFrom().item(last);
    }
    long end = search.grid().endEpochSecond();
    Expiry expiry = Expiry.atNextMultiple(SEARCH_SECONDS, end);
    return answer(searches, Math.floorDiv(end, SEARCH_SECONDS), search)
        .map(answer -> answer.map(own -> firstOfEachName(search, own)))
        .invoke(next -> next.ifPresent(resources -> found.put(key, resources, expiry)))
        .map(next -> next.orElse(last))
        .onFailure()
        .recoverWithItem(failure -> {
          log.warn(NO_RESOURCES, failure);
          found.put(key, last, expiry.soon());
          return last;
        });
  }

  private static List<ResourceSeries> firstOfEachName(Question search, PrometheusAnswer answer) {
    Set<String> names = new HashSet<>();
    return search.resources().stream()
        .filter(each -> !answer.series(ResourceQueries.found(each)).isEmpty())
        .filter(each -> names.add(each.name()))
        .toList();
  }

  private Uni<List<ResourceUse>> use(Question question) {
    return answer(uses, question.grid().endEpochSecond(), question)
        .map(answer ->
            answer.stream()
                .flatMap(own -> question.resources().stream().map(it -> use(question, it, own)))
                .filter(use -> Arrays.stream(use.busy()).anyMatch(Double::isFinite))
                .toList());
  }

  private ResourceUse use(Question question, ResourceSeries resource, PrometheusAnswer answer) {
    double[] busy = answer.sum(ResourceQueries.busy(resource), question.grid());
    double[] limits = answer.sum(ResourceQueries.limit(resource), question.grid());
    double limit =
        Arrays.stream(limits)
            .filter(Double::isFinite)
            .reduce((older, newer) -> newer)
            .orElse(resource.limit().fixed().orElse(Double.NaN));
    // gunicorn exports its workers without their threads. A limit that they have exceeded is none.
    List<String> key = List.of(question.own().key(), resource.id());
    long beyond =
        IntStream.range(0, busy.length).filter(i -> busy[i] > BEYOND_THE_LIMIT * limits[i]).count();
    if (2 * beyond > busy.length) {
      exceededLimits.put(key, limit);
    }
    boolean exceeded = Double.valueOf(limit).equals(exceededLimits.get(key));
    return new ResourceUse(
        resource.name(), exceeded ? Double.NaN : limit, busy, resource.holdsRequests());
  }

  /** Returns the answer of a batch, or else its own; empty while others wait for theirs. */
  private Uni<Optional<PrometheusAnswer>> answer(
      Batches<Question, PrometheusAnswer> batches, long step, Question question) {
    return Uni.createFrom()
        .completionStage(() -> batches.read(question.own().key(), step, question))
        .flatMap(batched ->
            batched.isPresent() || ofLoads.hasBacklog() || queue.hasBacklog()
                ? Uni.createFrom().item(batched)
                : ask(List.of(question)).map(alone -> Optional.of(alone.get(0))));
  }

  private Uni<List<PrometheusAnswer>> ask(List<Question> batch) {
    Question first = batch.get(0);
    List<String> asked = metrics(first.resources());
    return queue.run(() ->
        ListQuery.send(
            batch.stream().map(Question::own).toList(),
            part -> {
              ResourceQueries queries = new ResourceQueries(settings.series(), part);
              return first.searching()
                  ? queries.search(first.resources())
                  : queries.use(first.resources());
            },
            named ->
                (first.searching()
                        ? client.instant(asked, named, first.end())
                        : client.range(asked, named, first.grid()))
                    .invoke(answered::incrementAndGet)
                    .invoke(PrometheusAnswer::requireWhole)));
  }

  private static List<String> metrics(List<ResourceSeries> resources) {
    return resources.stream().map(each -> each.use().get(0).metric()).toList();
  }

  @Override
  public Object kind(Question question) {
    return List.of(
        question.own().kind(settings.series()),
        question.resources().stream().map(ResourceSeries::id).toList());
  }

  @Override
  public boolean joins(Question first, Question other) {
    return true;
  }

  @Override
  public CompletionStage<Batches.Read<PrometheusAnswer>> read(List<Question> batch) {
    long before = answered.get();
    return ask(batch)
        .<Batches.Read<PrometheusAnswer>>map(
            answers -> new Batches.Read.Answered<>(answers.stream().map(Optional::of).toList()))
        .onFailure()
        .recoverWithItem(failure -> Batches.Read.of(failure, answered.get() > before))
        .subscribeAsCompletionStage();
  }
}
