package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.BackgroundClient;
import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.discovery.ConventionFinder;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.RhythmQueries;
import io.productify.optimizer.adapters.prometheus.queries.SlowShareQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.signals.NodeReader;
import io.productify.optimizer.adapters.prometheus.signals.SignalQueries;
import io.productify.optimizer.adapters.prometheus.signals.SignalReader;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NodeSource;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.NodeUsageSource;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.ObjectiveSource;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.Selector;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Reads signals, nodes, error budgets and usage histories from Prometheus. One query reads all
 * signals; if it fails they are missing, and a partial answer is marked. For nodes and usage
 * histories a partial answer is a failure. The stages complete on a Vert.x event loop.
 */
public final class PrometheusSignals
    implements SignalSource, NodeSource, NodeUsageSource, ObjectiveSource, AutoCloseable {

  private final SignalSettings settings;
  private final PrometheusSettings prometheus;
  private final QueryApi client;
  private final BackgroundClient background;
  private final SignalReader signals;
  private final NodeReader nodes;
  private final Rhythms rhythms;
  private final ConventionFinder conventions;

  private final OnceLog log = new OnceLog(PrometheusSignals.class);

  /** Opens no connection yet. */
  public PrometheusSignals(
      Vertx vertx, PrometheusSettings prometheus, SignalSettings settings, Runnable onAnswer) {
    this(QueryApi.Connector.http(vertx, onAnswer), prometheus, settings);
  }

  /** Creates a source that reads through a connector. */
  public PrometheusSignals(
      QueryApi.Connector connector, PrometheusSettings prometheus, SignalSettings settings) {
    this.settings = settings;
    this.prometheus = prometheus;
    this.client = connector.open(prometheus.endpoint());
    this.background =
        new BackgroundClient(
            connector, prometheus.endpoint(), prometheus.limits().backgroundTimeoutMs());
    this.signals = new SignalReader(prometheus, settings);
    this.nodes = new NodeReader(client, settings);
    this.rhythms = new Rhythms(prometheus);
    this.conventions = new ConventionFinder(prometheus, app -> prometheus.series());
  }

  BackgroundClient background() {
    return background;
  }

  @Override
  public Executor patience() {
    return background.patience();
  }

  @Override
  public CompletionStage<SignalReading> read(ScalingTarget target, Instant now) {
    return readWarm(target, Duration.ZERO, now);
  }

  @Override
  public CompletionStage<SignalReading> readWarm(
      ScalingTarget target, Duration warmUp, Instant now) {
    return conventions
        .current(client, target, now)
        .onFailure()
        .recoverWithItem(() -> conventions.known(target.seriesKey()))
        .flatMap(
            series -> ask(new Load(target, series, rhythms.spans(target.seriesKey())), warmUp, now))
        .map(answer -> {
          if (Double.isNaN(answer.value(Signal.REQUEST_RATE.label()))) {
            conventions.doubt(target.seriesKey());
          }
          return signals.reading(target, answer, now);
        })
        .subscribeAsCompletionStage();
  }

  private Uni<PrometheusAnswer> ask(Load load, Duration warmUp, Instant now) {
    boolean due = rhythms.isDue(load.app(), now);
    Uni<PrometheusAnswer> all =
        signals.orNothing(
            "the signals",
            signals.ask(
                client,
                List.of("the signals"),
                dialect -> {
                  Map<String, String> queries = signals.queries(load, dialect, warmUp);
                  queries.putAll(due ? RhythmQueries.first(load.queries(dialect)) : Map.of());
                  return queries;
                },
                now));
    return due
        ? all.call(answer -> rhythms.learn(client, List.of(load), List.of(answer), now))
        : all;
  }

  /**
   * Reads the count, the rate of one replica and its latency; columns without samples are absent.
   *
   * <p>The stage fails with {@link MetricsUnavailableException} if any query cannot be read, or is
   * answered only in part.
   *
   * @param grid at most 11,000 points, the limit of Prometheus
   */
  public CompletionStage<UsageHistory> latencies(ScalingTarget target, TimeGrid grid) {
    return answers(
        target,
        queries -> {
          Map<Usage, String> asked =
              queries.latencies(grid.stepSeconds(), LatencyObjective.DEFAULT_PERCENT);
          asked.put(Usage.RUNNING, queries.meanReplicas(grid.stepSeconds()));
          return asked;
        },
        grid);
  }

  @Override
  public CompletionStage<UsageHistory> latencies(
      ScalingTarget target, double percent, TimeGrid grid) {
    return answers(target, queries -> queries.latencies(grid.stepSeconds(), percent), grid);
  }

  @Override
  public CompletionStage<UsageHistory> outcomes(
      ScalingTarget target, Optional<LatencyObjective> latency, TimeGrid grid) {
    return answers(target, queries -> queries.outcomes(grid.stepSeconds(), latency), grid);
  }

  @Override
  public String missingHistogram(ScalingTarget target) {
    return settings.missingHistogram(target.identity().loadOrDefault());
  }

  /** Reads a history of how replicas answered. */
  private CompletionStage<UsageHistory> answers(
      ScalingTarget target, Function<SignalQueries, Map<Usage, String>> asked, TimeGrid grid) {
    return background
        .run((slow, dialect) ->
            rhythms
                .within(slow, Load.assumed(prometheus, target), grid)
                .flatMap(past ->
                    history(
                        slow,
                        asked.apply(new SignalQueries(prometheus, past.load(), settings, dialect)),
                        past.grid()))
                .map(series -> onto(grid, series)))
        .onFailure()
        .invoke(
            failure -> log.warn("latencies", "latencies cannot be read: " + failure.getMessage()))
        .subscribeAsCompletionStage();
  }

  @Override
  public boolean hasErrorBudgets() {
    return settings.nameOf(SignalSeries.ERROR_BUDGET).isPresent();
  }

  /** The lowest among the objectives of an application counts. */
  @Override
  public CompletionStage<OptionalDouble> errorBudgetLeft(String app, Instant now) {
    Selector budgets =
        new Selector(
            settings.nameOf(SignalSeries.ERROR_BUDGET).orElseThrow(),
            List.of(prometheus.series().named("sloth_service", app)));
    String query = "min(%s)".formatted(PromQl.selector(budgets));
    return signals
        .orNothing("error budget", client.instant(List.of("error budget"), query, now))
        .map(answer -> PrometheusAnswer.finite(answer.series()).findFirst())
        .subscribeAsCompletionStage();
  }

  /** Sends one query after the other. */
  private static Uni<Map<Usage, List<SampleSeries>>> history(
      QueryApi client, Map<Usage, String> asked, TimeGrid grid) {
    Map<Usage, List<SampleSeries>> series = new EnumMap<>(Usage.class);
    List<Uni<PrometheusAnswer>> answers = new ArrayList<>();
    asked.forEach((usage, query) ->
        answers.add(
            client
                .range(List.of(usage.label()), query, grid)
                .invoke(answer -> series.put(usage, answer.requireWhole()))));
    return Uni.join()
        .all(answers)
        .usingConcurrencyOf(1)
        .andCollectFailures()
        .onFailure()
        .transform(QueryFailure::joined)
        .replaceWith(series);
  }

  private static UsageHistory onto(TimeGrid grid, Map<Usage, List<SampleSeries>> series) {
    Map<Usage, double[]> columns = new EnumMap<>(Usage.class);
    List<SampleSeries> buckets =
        Objects.requireNonNullElse(series.remove(Usage.LATENCY_BUCKETS), List.of());
    series.forEach((usage, parts) -> columns.put(usage, SampleSeries.sum(parts, grid)));
    UsageHistory read = new UsageHistory(grid, columns, SlowShareQueries.histograms(buckets, grid));
    return series.containsKey(Usage.REQUEST_RATE)
        ? read.with(
            Usage.REPLICA_RATE, i -> read.at(Usage.REQUEST_RATE, i) / read.at(Usage.RUNNING, i))
        : read;
  }

  @Override
  public CompletionStage<List<ClusterNode>> nodes(Instant now) {
    return nodes.nodes(now).subscribeAsCompletionStage();
  }

  @Override
  public CompletionStage<Map<String, NodeUsage>> usage(String pool, Instant now) {
    return nodes.usage(pool, now).subscribeAsCompletionStage();
  }

  @Override
  public void close() {
    client.close();
    background.close();
  }
}
