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
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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

  /** These proxies may run in the pods whose requests they count. */
  private static final Set<String> SIDECARS = Set.of("istio", "envoy");

  private final SeriesSettings settings;
  private final RateSpans assumed;
  private final QueryApi client;

  /** A name, and the values of its scope labels. */
  private record Key(String name, List<LabelMatcher> scope) {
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
    return Multi.createFrom()
        .iterable(conventions())
        .onItem()
        .transformToUniAndConcatenate(each -> find(each.getKey(), each.getValue(), now))
        .collect()
        .asList()
        .map(PrometheusLoads::distinct)
        .subscribeAsCompletionStage();
  }

  private List<Map.Entry<String, Convention>> conventions() {
    List<Map.Entry<String, Convention>> all = new ArrayList<>();
    settings
        .sources()
        .all()
        .forEach(
            source -> source.conventions().forEach(one -> all.add(Map.entry(source.name(), one))));
    Convention configured =
        new Convention(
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
    all.add(Map.entry(NamedLoad.DEFAULT, configured));
    return all;
  }

  private Uni<List<FoundLoad>> find(String source, Convention convention, Instant now) {
    return rates(convention, assumed, now)
        .flatMap(rates ->
            rates.isEmpty()
                ? Uni.createFrom().item(List.of())
                : rhythms(convention, now)
                    .flatMap(rhythms ->
                        withFlushed(convention, rates, rhythms, now)
                            .map(all -> loads(source, convention, all, rhythms)))
                    .flatMap(loads -> withPods(source, convention, loads, now)));
  }

  private Uni<List<FoundLoad>> withPods(
      String source, Convention convention, Map<Key, FoundLoad> loads, Instant now) {
    boolean perReplica =
        settings.sources().named(source).filter(LoadSource::perReplica).isPresent();
    if (!perReplica
        && (SIDECARS.contains(source)
            || loads.values().stream().noneMatch(FoundLoad::isCountedByProxy))) {
      return Uni.createFrom().item(List.copyOf(loads.values()));
    }
    Selector counter = convention.requests().where(settings.configured());
    List<String> labels =
        Stream.of(
                grouping(convention, client.dialect()),
                POD_LABELS,
                NAMESPACE_LABELS,
                List.of(INSTANCE))
            .flatMap(List::stream)
            .distinct()
            .toList();
    String query =
        "count %s (%s)"
            .formatted(
                PromQl.by(labels),
                PromQl.classicOrNative(counter, client.dialect(), PromQl::selector));
    return client
        .instant(List.of(counter.metric()), query, now)
        .map(answer -> byKey(convention, answer))
        .map(series ->
            loads.entrySet().stream()
                .map(load ->
                    countedBy(
                        load.getValue(),
                        perReplica,
                        series.getOrDefault(load.getKey(), PrometheusAnswer.NONE)))
                .toList());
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

  private Uni<Map<Key, Double>> rates(Convention convention, RateSpans spans, Instant now) {
    Selector counter = convention.requests().where(settings.configured());
    boolean repeated = convention.queue().filter(QueueSeries::isOffset).isPresent();
    return client
        .inDialect(dialect -> {
          String rate =
              Stream.of(SHORT_SECONDS, LONG_SECONDS)
                  .map(span -> new CounterRates(dialect, spans).of(counter, span))
                  .map(rates ->
                      ScrapeTargets.ANY.sumBy(
                          grouping(convention, dialect),
                          repeated ? QueueExpressions.onceOf(convention, rates) : rates))
                  .collect(Collectors.joining(" or "));
          String idle =
              convention.queue().isEmpty()
                  ? ""
                  : " or 0 * count %s (%s)"
                      .formatted(
                          PromQl.by(grouping(convention, dialect)),
                          PromQl.selector(convention.presence().where(settings.configured())));
          String streams =
              convention
                  .queue()
                  .flatMap(QueueSeries::stream)
                  .map(marker ->
                      " unless on %s %s"
                          .formatted(
                              PromQl.labels(grouping(convention, dialect)),
                              PromQl.selector(marker)))
                  .orElse("");
          return client.instant(
              List.of(counter.metric()),
              streams.isEmpty() ? rate + idle : "(" + rate + idle + ")" + streams,
              now);
        })
        .map(answer -> {
          Map<Key, Double> rates = new HashMap<>();
          byKey(convention, answer)
              .forEach((key, own) ->
                  PrometheusAnswer.finite(own.series())
                      .forEach(rate -> rates.merge(key, rate, Double::sum)));
          return rates;
        });
  }

  /** The rhythm is only a remark, so a load is also listed if these queries fail. */
  private Uni<Map<Key, RateSpans>> rhythms(Convention convention, Instant now) {
    Selector counter = convention.presence().where(settings.configured());
    List<String> asked = List.of(counter.metric());
    RhythmQueries queries =
        new RhythmQueries(
            expression -> Optional.of(expression.apply(counter)),
            new Grouping(grouping(convention, client.dialect())));
    Map<Key, RateSpans> found = new HashMap<>();
    return client
        .instant(asked, queries.first(), now)
        .call(first -> {
          Map<TimeGrid, List<Key>> resting = new HashMap<>();
          byKey(convention, first)
              .forEach((key, own) ->
                  RhythmQueries.scrapeSeconds(own)
                      .ifPresent(seconds -> {
                        found.put(key, assumed.scrapedEvery(seconds));
                        if (RhythmQueries.rests(own) && convention.queue().isEmpty()) {
                          resting
                              .computeIfAbsent(
                                  RhythmQueries.secondGrid(assumed.scrapedEvery(seconds), now),
                                  any -> new ArrayList<>())
                              .add(key);
                        }
                      }));
          return inTurn(
              resting.keySet(),
              grid ->
                  client
                      .range(asked, queries.second(), grid)
                      .invoke(second ->
                          byKey(convention, second)
                              .forEach((key, own) -> {
                                if (resting.getOrDefault(grid, List.of()).contains(key)) {
                                  found.computeIfPresent(
                                      key,
                                      (same, spans) ->
                                          spans.flushedEvery(
                                              FlushPeriod.of(own.series(), grid).orElse(0)));
                                }
                              })));
        })
        .onFailure()
        .recoverWithItem(PrometheusAnswer.NONE)
        .replaceWith(found);
  }

  /** Returns the rates with those of flushed counters read again, in their own rhythm. */
  private Uni<Map<Key, Double>> withFlushed(
      Convention convention, Map<Key, Double> rates, Map<Key, RateSpans> rhythms, Instant now) {
    Map<Key, Double> all = new HashMap<>(rates);
    return inTurn(
            rhythms.values().stream().filter(RateSpans::isFlushed).distinct().toList(),
            spans ->
                rates(convention, spans, now)
                    .invoke(again ->
                        again.forEach((key, rate) -> {
                          if (spans.equals(rhythms.get(key))) {
                            all.put(key, rate);
                          }
                        })))
        .replaceWith(all);
  }

  private static <T> Uni<Void> inTurn(Collection<T> all, Function<T, Uni<?>> query) {
    Uni<Void> done = Uni.createFrom().voidItem();
    for (T each : all) {
      done = done.call(() -> query.apply(each));
    }
    return done;
  }

  private static List<String> grouping(Convention convention, Dialect dialect) {
    return Stream.concat(
            convention.naming().labels().stream(), convention.naming().scopeLabels().stream())
        .filter(label -> dialect.dottedLabels() || !label.contains("."))
        .toList();
  }

  private static Map<Key, PrometheusAnswer> byKey(Convention convention, PrometheusAnswer answer) {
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
    return rates.entrySet().stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                rate -> {
                  Key key = rate.getKey();
                  RateSpans spans = rhythms.get(key);
                  NamedLoad load = new NamedLoad(source, key.name());
                  return new FoundLoad(
                          load,
                          convention.naming().namespaceLabel().isPresent() ? key.namespace() : "",
                          key.apartFrom(namesakes.getOrDefault(key.name(), List.of())),
                          rate.getValue(),
                          spans == null
                              ? OptionalInt.empty()
                              : OptionalInt.of(spans.intervalSeconds()),
                          convention.queue().isPresent())
                      .with(
                          new FoundLoad.Counter(
                              settings.sources().seesOverload(load),
                              0,
                              Set.of(),
                              settings.sources().firstTokenSeconds(load).isPresent()));
                }));
  }

  /** Of several conventions of a source, a plan reads the first. */
  private static List<FoundLoad> distinct(List<List<FoundLoad>> byConvention) {
    Map<List<Object>, FoundLoad> loads = new LinkedHashMap<>();
    byConvention.stream()
        .flatMap(List::stream)
        .forEach(found -> loads.putIfAbsent(List.of(found.load(), found.matchers()), found));
    return loads.values().stream()
        .sorted(
            Comparator.comparingDouble(FoundLoad::requestsPerSecond)
                .reversed()
                .thenComparing(found -> found.load().text() + found.matchers()))
        .toList();
  }

  @Override
  public void close() {
    client.close();
  }
}
