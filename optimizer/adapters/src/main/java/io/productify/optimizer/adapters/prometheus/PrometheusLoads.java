package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the loads that Prometheus has, with one query after the other for each convention. */
public final class PrometheusLoads implements FoundLoad.Finder, AutoCloseable {

  /** Spans of a rate: the short one follows a new counter, the long one has two slow scrapes. */
  private static final int SHORT_SECONDS = 60;

  private static final int LONG_SECONDS = 600;

  private final SeriesSettings settings;
  private final QueryApi client;

  /** A name, and the values of its scope labels. */
  private record Key(String name, List<LabelMatcher> scope) {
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
    this(new PrometheusClient(vertx, settings.endpoint(), () -> {}), settings.series());
  }

  PrometheusLoads(QueryApi client, SeriesSettings settings) {
    this.settings = settings;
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
            Optional.empty());
    all.add(Map.entry(NamedLoad.DEFAULT, configured));
    return all;
  }

  private Uni<List<FoundLoad>> find(String source, Convention convention, Instant now) {
    List<LabelMatcher> configured = settings.matchers().stream().map(PromQl::configured).toList();
    Selector counter = convention.requests().where(configured);
    Selector presence = convention.presence().where(configured);
    boolean repeated = convention.queue().filter(QueueSeries::isOffset).isPresent();
    return client
        .inDialect(
            dialect -> {
              String rate =
                  Stream.of(SHORT_SECONDS, LONG_SECONDS)
                      .map(span -> PromQl.rate(counter, span, dialect))
                      .map(
                          rates ->
                              ScrapeTargets.ANY.sumBy(
                                  grouping(convention, dialect),
                                  repeated ? QueueExpressions.onceOf(convention, rates) : rates))
                      .collect(Collectors.joining(" or "));
              String idle =
                  convention.queue().isEmpty()
                      ? ""
                      : " or 0 * count %s (%s)"
                          .formatted(
                              PromQl.by(grouping(convention, dialect)), PromQl.selector(presence));
              return client.instant(List.of(counter.metric()), rate + idle, now);
            })
        .map(answer -> byKey(convention, answer, Double::sum))
        .flatMap(
            rates ->
                rates.isEmpty()
                    ? Uni.createFrom().item(List.of())
                    : intervals(convention, presence, now)
                        .map(intervals -> loads(source, convention, rates, intervals)));
  }

  /** The interval is only a remark, so a load is also listed if this query fails. */
  private Uni<Map<Key, Double>> intervals(Convention convention, Selector counter, Instant now) {
    String query =
        ScrapeIntervalQueries.shortest(counter, PromQl.by(grouping(convention, client.dialect())));
    return client
        .instant(List.of(counter.metric()), query, now)
        .onFailure()
        .recoverWithItem(PrometheusAnswer.NONE)
        .map(answer -> byKey(convention, answer, Math::max));
  }

  private static List<String> grouping(Convention convention, Dialect dialect) {
    return Stream.concat(
            convention.naming().labels().stream(), convention.naming().scopeLabels().stream())
        .filter(label -> dialect.dottedLabels() || !label.contains("."))
        .toList();
  }

  private static Map<Key, Double> byKey(
      Convention convention, PrometheusAnswer answer, BinaryOperator<Double> merge) {
    Map<Key, Double> values = new HashMap<>();
    for (SampleSeries series : answer.series()) {
      List<LabelMatcher> scope = first(convention.naming().scopeLabels(), series).stream().toList();
      first(convention.naming().labels(), series)
          .flatMap(label -> convention.naming().nameIn(label.value()))
          .ifPresent(
              name ->
                  PrometheusAnswer.finite(List.of(series))
                      .forEach(value -> values.merge(new Key(name, scope), value, merge)));
    }
    return values;
  }

  private static Optional<LabelMatcher> first(List<String> labels, SampleSeries series) {
    return labels.stream()
        .filter(label -> !series.label(label).isEmpty())
        .findFirst()
        .map(label -> new LabelMatcher(label, "=", series.label(label)));
  }

  private static List<FoundLoad> loads(
      String source, Convention convention, Map<Key, Double> rates, Map<Key, Double> intervals) {
    Map<String, Long> namesakes =
        rates.keySet().stream().collect(Collectors.groupingBy(Key::name, Collectors.counting()));
    return rates.entrySet().stream()
        .map(
            rate -> {
              Key key = rate.getKey();
              Double seconds = intervals.get(key);
              return new FoundLoad(
                  new NamedLoad(source, key.name()),
                  convention.naming().namespaceLabel().isPresent() ? key.namespace() : "",
                  namesakes.getOrDefault(key.name(), 1L) > 1 ? key.scope() : List.of(),
                  rate.getValue(),
                  seconds == null ? OptionalInt.empty() : OptionalInt.of((int) Math.round(seconds)),
                  convention.queue().isPresent());
            })
        .toList();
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
