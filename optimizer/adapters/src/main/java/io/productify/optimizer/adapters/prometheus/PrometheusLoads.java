package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.queries.FlushPeriod;
import io.productify.optimizer.adapters.prometheus.queries.ModelQueries;
import io.productify.optimizer.adapters.prometheus.queries.QueueExpressions;
import io.productify.optimizer.adapters.prometheus.queries.RhythmQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.QueueSeries;
import io.productify.optimizer.load.source.Selector;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the loads that Prometheus has, with one query after the other for each convention. */
public final class PrometheusLoads implements FoundLoad.Finder, AutoCloseable {

  /** Spans of a rate: the short one follows a new counter, the long one has two slow scrapes. */
  private static final int SHORT_SECONDS = 60;

  private static final int LONG_SECONDS = 600;

  /** The labels of a pod and of its namespace. Those of a collector's own target come last. */
  private static final List<String> POD_LABELS =
      List.of("k8s_pod_name", "exported_pod", "pod", "kubernetes_pod_name");

  private static final List<String> NAMESPACE_LABELS =
      List.of("k8s_namespace_name", "exported_namespace", "namespace", "kubernetes_namespace");

  private static final String INSTANCE = "instance";

  /**
   * Keeps the answer for thousands of loads small. From 50 points on, VictoriaMetrics may also
   * shift their times.
   */
  private static final int PART_POINTS = 49;

  /** These proxies may run in the pods whose requests they count. */
  private static final Set<String> SIDECARS = Set.of("istio", "envoy");

  private final SeriesSettings settings;
  private final RateSpans assumed;
  private final QueryApi client;

  /** A name, and the values of its scope labels. */
  record Key(String name, List<LabelMatcher> scope) {
    /** Returns the labels in which some loads of its name differ from it. */
    List<LabelMatcher> apartFrom(List<Key> namesakes) {
      return scope.stream()
          .filter(label -> namesakes.stream().anyMatch(other -> !other.scope.contains(label)))
          .toList();
    }

    String namespace() {
      return scope.stream()
          .filter(label -> label.label().endsWith(NomadSeries.NAMESPACE))
          .map(LabelMatcher::value)
          .findAny()
          .orElse("");
    }
  }

  /** Opens no connection yet. */
  public PrometheusLoads(Vertx vertx, PrometheusSettings settings) {
    this(new PrometheusClient(vertx, settings.endpoint(), () -> {}), settings);
  }

  PrometheusLoads(QueryApi client, PrometheusSettings settings) {
    this.settings = settings.series();
    this.assumed = settings.assumedSpans();
    this.client = client;
  }

  @Override
  public CompletionStage<List<FoundLoad>> find(Instant now) {
    return Uni.createFrom()
        .item(() -> all(now))
        .runSubscriptionOn(Thread::startVirtualThread)
        .subscribeAsCompletionStage();
  }

  /** Waits for each query. Of several conventions of a source, a plan reads the first. */
  List<FoundLoad> all(Instant now) {
    List<FoundLoad> found = new ArrayList<>();
    for (LoadSource source : settings.sources().all()) {
      source.conventions().forEach(one -> found.addAll(find(source.name(), one, now)));
    }
    found.addAll(find(NamedLoad.DEFAULT, ofDefaultSeries(), now));
    Set<List<Object>> seen = new HashSet<>();
    found.removeIf(load -> !seen.add(List.of(load.load(), load.matchers())));
    found.sort(
        Comparator.comparingDouble(FoundLoad::requestsPerSecond)
            .reversed()
            .thenComparing(load -> load.load().text() + load.matchers()));
    return found;
  }

  List<Convention> conventions(String source) {
    return settings
        .sources()
        .named(source)
        .map(LoadSource::conventions)
        .orElse(List.of(ofDefaultSeries()));
  }

  /** Waits for a query about all loads of a convention, and returns the answer of each. */
  Map<Key, PrometheusAnswer> range(Convention convention, String query, TimeGrid grid) {
    return byKey(
        convention,
        client
            .rangeInParts(List.of(convention.requests().metric()), query, grid, PART_POINTS)
            .invoke(PrometheusAnswer::requireWhole));
  }

  /** Returns the query of the replicas of each load; empty if its series tell none. */
  Optional<String> replicasQuery(String source, Convention convention) {
    Grouping loads = new Grouping(grouping(convention, client.dialect()));
    String reporters = loads.by(PromQl.REPORTER_LABELS);
    if (settings.sources().named(source).filter(known -> !known.perReplica()).isPresent()) {
      return convention
          .ready()
          .map(gauge ->
              loads.aggregate("max", "sum %s (%s)".formatted(reporters, PromQl.selector(gauge))));
    }
    Selector counter = convention.requests().where(settings.configured());
    String counters = PromQl.classicOrNative(counter, client.dialect(), PromQl::selector);
    return Optional.of(loads.aggregate("count", "count %s (%s)".formatted(reporters, counters)));
  }

  private Convention ofDefaultSeries() {
    return new Convention(
        new Naming(
            List.of(settings.appLabel()),
            Naming.NAME,
            List.of(NomadSeries.NAMESPACE),
            Optional.of(NomadSeries.NAMESPACE)),
        new Selector(settings.requestCounter(), List.of()),
        Endings.UNKNOWN,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  private List<FoundLoad> find(String source, Convention convention, Instant now) {
    Map<Key, Double> rates = rates(convention, assumed, now);
    if (rates.isEmpty()) {
      return List.of();
    }
    Map<Key, RateSpans> rhythms = rhythms(convention, now);
    // Flushed counters are read again, in their own rhythm.
    for (RateSpans own :
        rhythms.values().stream().filter(RateSpans::isFlushed).distinct().toList()) {
      Map<Key, Double> again = rates(convention, own, now);
      again.keySet().removeIf(key -> !own.equals(rhythms.get(key)));
      rates.putAll(again);
    }
    return withPods(source, convention, loads(source, convention, rates, rhythms), now);
  }

  private List<FoundLoad> withPods(
      String source, Convention convention, Map<Key, FoundLoad> loads, Instant now) {
    boolean perReplica =
        settings.sources().named(source).filter(LoadSource::perReplica).isPresent();
    if (!perReplica
        && (SIDECARS.contains(source)
            || loads.values().stream().noneMatch(FoundLoad::isCountedByProxy))) {
      return List.copyOf(loads.values());
    }
    Selector counter = convention.requests().where(settings.configured());
    List<String> labels =
        Stream.of(
                grouping(convention, client.dialect()),
                POD_LABELS,
                NAMESPACE_LABELS,
                List.of(INSTANCE))
            .flatMap(List::stream)
            .toList();
    String counters = PromQl.classicOrNative(counter, client.dialect(), PromQl::selector);
    String query = "count %s (%s)".formatted(PromQl.by(labels), counters);
    Map<Key, PrometheusAnswer> series =
        byKey(convention, client.instant(List.of(counter.metric()), query, now));
    loads.replaceAll((key, load) ->
        countedBy(load, perReplica, series.getOrDefault(key, PrometheusAnswer.NONE)));
    return List.copyOf(loads.values());
  }

  private static FoundLoad countedBy(FoundLoad load, boolean perReplica, PrometheusAnswer answer) {
    if (!perReplica) {
      return load.with(new FoundLoad.Counter(true, 0, pods(answer), false));
    }
    long instances =
        answer.series().stream().map(series -> series.label(INSTANCE)).distinct().count();
    return load.with(pods(answer))
        .with(
            new FoundLoad.Counter(
                load.counter().seesOverload(), (int) instances, Set.of(), load.isOfAModel()));
  }

  private static Set<String> pods(PrometheusAnswer answer) {
    Set<String> pods = new HashSet<>();
    for (SampleSeries series : answer.series()) {
      String namespace =
          present(NAMESPACE_LABELS, series).map(LabelMatcher::value).findFirst().orElse("");
      present(POD_LABELS, series)
          .findFirst()
          .ifPresent(pod -> pods.add(namespace + "/" + pod.value()));
    }
    return pods;
  }

  private Map<Key, Double> rates(Convention convention, RateSpans spans, Instant now) {
    List<String> asked = List.of(convention.requests().metric());
    Uni<PrometheusAnswer> query =
        client.inDialect(dialect ->
            client.instant(asked, rateQuery(convention, new CounterRates(dialect, spans)), now));
    Map<Key, Double> rates = new HashMap<>();
    byKey(convention, query)
        .forEach((key, own) ->
            PrometheusAnswer.finite(own.series())
                .forEach(rate -> rates.merge(key, rate, Double::sum)));
    return rates;
  }

  /** Returns the query of the rate of each load over a span. */
  String rateQuery(Convention convention, int span) {
    return rate(convention, new CounterRates(client.dialect(), assumed), span);
  }

  private String rate(Convention convention, CounterRates rates, int span) {
    String each = rates.of(convention.requests().where(settings.configured()), span);
    boolean repeated = convention.queue().filter(QueueSeries::isOffset).isPresent();
    return ScrapeTargets.ANY.sumBy(
        grouping(convention, rates.dialect()),
        repeated ? QueueExpressions.onceOf(convention, each) : each);
  }

  /** A queue is listed also if it is idle. A stream and a model in two pools get no plan. */
  private String rateQuery(Convention convention, CounterRates rates) {
    List<String> labels = grouping(convention, rates.dialect());
    String rate =
        rate(convention, rates, SHORT_SECONDS) + " or " + rate(convention, rates, LONG_SECONDS);
    List<LabelMatcher> all = settings.configured();
    Grouping loads = new Grouping(labels);
    String queues = PromQl.selector(convention.presence().where(all));
    String listed =
        convention.queue().isEmpty()
            ? rate
            : "%s or 0 * count %s (%s)".formatted(rate, PromQl.by(labels), queues);
    return convention
        .queue()
        .flatMap(QueueSeries::stream)
        .map(PromQl::selector)
        .or(() -> convention.model().flatMap(_ -> ModelQueries.inPools(convention, all, loads)))
        .map(others -> "(%s) unless on %s %s".formatted(listed, PromQl.labels(labels), others))
        .orElse(listed);
  }

  /** The rhythm is only a remark, so a load is also listed if these queries fail. */
  private Map<Key, RateSpans> rhythms(Convention convention, Instant now) {
    Selector counter = convention.presence().where(settings.configured());
    List<String> asked = List.of(counter.metric());
    RhythmQueries queries =
        new RhythmQueries(
            expression -> Optional.of(expression.apply(counter)),
            new Grouping(grouping(convention, client.dialect())));
    Map<Key, RateSpans> found = new HashMap<>();
    Map<TimeGrid, Map<Key, PrometheusAnswer>> counted = new HashMap<>();
    Function<Uni<PrometheusAnswer>, Map<Key, PrometheusAnswer>> ask =
        query -> byKey(convention, query.onFailure().recoverWithItem(PrometheusAnswer.NONE));
    ask.apply(client.instant(asked, queries.first(), now))
        .forEach((key, first) -> {
          OptionalInt seconds = RhythmQueries.scrapeSeconds(first);
          if (seconds.isEmpty()) {
            return;
          }
          RateSpans spans = assumed.scrapedEvery(seconds.getAsInt());
          if (RhythmQueries.rests(first) && convention.queue().isEmpty()) {
            TimeGrid grid = RhythmQueries.secondGrid(spans, now);
            Map<Key, PrometheusAnswer> all =
                counted.computeIfAbsent(
                    grid, _ -> ask.apply(client.range(asked, queries.second(), grid)));
            PrometheusAnswer second = all.getOrDefault(key, PrometheusAnswer.NONE);
            spans = spans.flushedEvery(FlushPeriod.of(second.series(), grid).orElse(0));
          }
          found.put(key, spans);
        });
    return found;
  }

  private static List<String> grouping(Convention convention, Dialect dialect) {
    return Stream.concat(
            convention.naming().labels().stream(), convention.naming().scopeLabels().stream())
        .filter(label -> dialect.dottedLabels() || !label.contains("."))
        .toList();
  }

  /** Waits for a query, and returns the answer of each load. */
  private static Map<Key, PrometheusAnswer> byKey(
      Convention convention, Uni<PrometheusAnswer> query) {
    PrometheusAnswer answer = query.await().indefinitely();
    Map<Key, List<SampleSeries>> parts = new HashMap<>();
    for (SampleSeries series : answer.series()) {
      List<LabelMatcher> scope =
          present(convention.naming().scopeLabels(), series)
              .limit(convention.queue().isPresent() ? Long.MAX_VALUE : 1)
              .toList();
      present(convention.naming().labels(), series)
          .findFirst()
          .flatMap(label -> convention.naming().nameIn(label.value()))
          .ifPresent(name ->
              parts.computeIfAbsent(new Key(name, scope), any -> new ArrayList<>()).add(series));
    }
    return parts.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, part -> answer.with(part.getValue())));
  }

  private static Stream<LabelMatcher> present(List<String> labels, SampleSeries series) {
    return labels.stream()
        .filter(label -> !series.label(label).isEmpty())
        .map(label -> new LabelMatcher(label, "=", series.label(label)));
  }

  private Map<Key, FoundLoad> loads(
      String source, Convention convention, Map<Key, Double> rates, Map<Key, RateSpans> rhythms) {
    Map<String, List<Key>> namesakes =
        rates.keySet().stream().collect(Collectors.groupingBy(Key::name));
    Map<Key, FoundLoad> loads = new HashMap<>();
    rates.forEach((key, rate) -> {
      RateSpans spans = rhythms.get(key);
      NamedLoad load = new NamedLoad(source, key.name());
      FoundLoad found =
          new FoundLoad(
              load,
              convention.naming().namespaceLabel().isPresent() ? key.namespace() : "",
              key.apartFrom(namesakes.getOrDefault(key.name(), List.of())),
              rate,
              spans == null ? OptionalInt.empty() : OptionalInt.of(spans.intervalSeconds()),
              convention.queue().isPresent());
      boolean seesOverload = settings.sources().seesOverload(load);
      boolean ofAModel = settings.sources().firstTokenSeconds(load).isPresent();
      loads.put(key, found.with(new FoundLoad.Counter(seesOverload, 0, Set.of(), ofAModel)));
    });
    return loads;
  }

  @Override
  public void close() {
    client.close();
  }
}
