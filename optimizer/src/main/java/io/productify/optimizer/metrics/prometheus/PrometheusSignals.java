package io.productify.optimizer.metrics.prometheus;

import static java.util.stream.Collectors.toMap;

import io.productify.optimizer.metrics.LatencyObjective;
import io.productify.optimizer.metrics.MetricsUnavailableException;
import io.productify.optimizer.metrics.NodeMemorySource;
import io.productify.optimizer.metrics.NodeMemorySource.NodeMemory;
import io.productify.optimizer.metrics.NodeSource;
import io.productify.optimizer.metrics.NodeSource.ClusterNode;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Signal;
import io.productify.optimizer.metrics.SignalReading;
import io.productify.optimizer.metrics.SignalSource;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.metrics.UsageHistory;
import io.productify.optimizer.metrics.UsageHistory.Usage;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Reads signals, nodes and usage histories from Prometheus. One query reads all signals; if it
 * fails they are missing, and a partial answer is marked. For nodes and usage histories a partial
 * answer is a failure. The stages complete on a Vert.x event loop.
 */
public final class PrometheusSignals
    implements SignalSource, NodeSource, NodeMemorySource, AutoCloseable {

  private static final double SECONDS_PER_MILLI = 1e-3;
  private static final double SHARE_PER_PERCENT = 1e-2;

  static final String ACTIVE = "node_status=\"ready\",node_scheduling_eligibility=\"eligible\"";

  private final SignalSettings settings;
  private final PrometheusSettings prometheus;
  private final PrometheusClient client;
  private final BackgroundClient background;
  private final SignalReader signals;
  private final ScrapeIntervals intervals;
  private final Duration soon;
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusSignals.class));

  /** Opens no connection yet. */
  public PrometheusSignals(
      Vertx vertx, PrometheusSettings prometheus, SignalSettings settings, Runnable onAnswer) {
    this.settings = settings;
    this.prometheus = prometheus;
    this.client = new PrometheusClient(vertx, prometheus.endpoint(), onAnswer);
    this.background = new BackgroundClient(vertx, prometheus, onAnswer);
    this.signals = new SignalReader(prometheus, settings);
    this.intervals = new ScrapeIntervals(prometheus);
    this.soon = Duration.ofMillis(Math.max(1, prometheus.endpoint().timeoutMs() / 3));
  }

  Executor patience() {
    return prometheus.endpoint().patience();
  }

  private SignalQueries queries(Dialect dialect) {
    return new SignalQueries(prometheus, settings, dialect);
  }

  @Override
  public CompletionStage<SignalReading> read(ScalingTarget target, Instant now) {
    boolean due = intervals.isDue(target.app(), now);
    Uni<PrometheusAnswer> all =
        client.inDialect(
            dialect -> {
              Map<String, String> queries =
                  signals.queries(target, intervals.spans(target.app()), dialect);
              ScrapeIntervals.query(LoadQueries.of(prometheus.series(), target, dialect))
                  .filter(query -> due)
                  .ifPresent(query -> queries.put(ScrapeIntervals.QUERY, query));
              return signals.ask(client, List.of("the signals"), queries, now);
            });
    return signals
        .orNothing("the signals", all)
        .map(
            answer -> {
              if (due) {
                intervals.learn(target.app(), answer, now);
              }
              return signals.reading(target, answer, now);
            })
        .subscribeAsCompletionStage();
  }

  /** One query, with a third of the usual time limit, because a plan waits for the answer. */
  @Override
  public CompletionStage<OptionalDouble> read(ScalingTarget target, Signal signal, Instant now) {
    SignalQueries queries = queries(client.dialect());
    String ofOneJob =
        SignalReader.OF_ALLOCATIONS.contains(signal)
            ? " unless %s > 1".formatted(queries.jobs(target))
            : "";
    return Optional.ofNullable(queries.of(target).get(signal))
        .map(query -> find(signal.label(), query + ofOneJob, now))
        .orElseGet(() -> Uni.createFrom().item(PrometheusAnswer.NONE))
        .ifNoItem()
        .after(soon)
        .recoverWithItem(PrometheusAnswer.NONE)
        .map(
            answer -> {
              double value = value(answer.series());
              return answer.whole() && value >= 0
                  ? OptionalDouble.of(value)
                  : OptionalDouble.empty();
            })
        .subscribeAsCompletionStage();
  }

  /** Returns the first value of some series; {@code NaN} if there is none. */
  private static double value(List<SampleSeries> series) {
    return PrometheusAnswer.finite(series).findFirst().orElse(Double.NaN);
  }

  private Uni<PrometheusAnswer> find(String name, String query, Instant now) {
    return signals.orNothing(name, client.instant(List.of(name), query, now));
  }

  /**
   * Reads a usage history; columns without samples are absent.
   *
   * <p>The stage fails with {@link MetricsUnavailableException} if any query cannot be read, or is
   * answered only in part.
   *
   * @param grid at most 11,000 points, the limit of Prometheus
   */
  public CompletionStage<UsageHistory> usage(ScalingTarget target, TimeGrid grid) {
    return background
        .run((slow, dialect) -> history(slow, queries(dialect).usage(target), grid))
        .subscribeAsCompletionStage();
  }

  /** Reads the rate of one replica and its latency; fails like {@link #usage}. */
  public CompletionStage<UsageHistory> latencies(ScalingTarget target, TimeGrid grid) {
    return answers(
        queries -> queries.latencies(target, grid.stepSeconds(), LatencyObjective.DEFAULT_PERCENT),
        grid);
  }

  /** Reads a history of how replicas answered. */
  CompletionStage<UsageHistory> answers(
      Function<SignalQueries, Map<Usage, String>> asked, TimeGrid grid) {
    return background
        .run((slow, dialect) -> history(slow, asked.apply(queries(dialect)), grid))
        .onFailure()
        .invoke(
            failure -> log.warn("latencies", "latencies cannot be read: " + failure.getMessage()))
        .subscribeAsCompletionStage();
  }

  /** Reads the error budget that a team records itself; empty if there is none, or no answer. */
  CompletionStage<OptionalDouble> errorBudgetLeft(String app, Instant now) {
    return find("error budget", queries(client.dialect()).errorBudgetLeft(app), now)
        .map(answer -> PrometheusAnswer.finite(answer.series()).findFirst())
        .subscribeAsCompletionStage();
  }

  private static Uni<UsageHistory> history(
      PrometheusClient client, Map<Usage, String> asked, TimeGrid grid) {
    List<Uni<Map.Entry<Usage, double[]>>> columns =
        asked.entrySet().stream()
            .map(query -> column(client, query.getKey(), query.getValue(), grid))
            .toList();
    return Uni.join()
        .all(columns)
        .andCollectFailures()
        .onFailure()
        .transform(PrometheusClient::joined)
        .map(
            read ->
                new UsageHistory(
                    grid, read.stream().collect(toMap(Map.Entry::getKey, Map.Entry::getValue))));
  }

  private static Uni<Map.Entry<Usage, double[]>> column(
      PrometheusClient client, Usage usage, String query, TimeGrid grid) {
    double unit =
        switch (usage) {
          case RESPONSE_SECONDS -> SECONDS_PER_MILLI;
          case PROCESSOR -> SHARE_PER_PERCENT;
          default -> 1;
        };
    return client
        .range(List.of(usage.label()), query, grid)
        .map(
            answer -> {
              double[] sum = SampleSeries.sum(answer.requireWhole(), grid);
              return Map.entry(usage, Arrays.stream(sum).map(value -> value * unit).toArray());
            });
  }

  @Override
  public CompletionStage<List<ClusterNode>> nodes(Instant now) {
    String total = hostMemory(SignalSeries.HOST_MEMORY_TOTAL);
    return client
        .instant(List.of(total), total, now)
        .map(answer -> answer.requireWhole().stream().map(this::node).toList())
        .map(nodes -> nonEmpty(nodes, total))
        .subscribeAsCompletionStage();
  }

  /** An answer without nodes means that the metric is missing. */
  private static List<ClusterNode> nonEmpty(List<ClusterNode> nodes, String series) {
    if (nodes.isEmpty()) {
      throw new MetricsUnavailableException("no series of any node", List.of(series));
    }
    return nodes;
  }

  private ClusterNode node(SampleSeries series) {
    boolean schedulable =
        series.label("node_status").equals("ready")
            && series.label("node_scheduling_eligibility").equals("eligible");
    return new ClusterNode(
        series.label(settings.nodeLabel()),
        schedulable,
        new ClusterNode.Place(
            series.label("node_class"), series.label("node_pool"), series.label("datacenter")),
        Optional.empty());
  }

  @Override
  public CompletionStage<Map<String, NodeMemory>> memory(String pool, Instant now) {
    String labels = "{" + ACTIVE + ",node_pool=" + PromQl.quoted(pool) + "}";
    Uni<Map<String, Double>> used = byNode(SignalSeries.HOST_MEMORY_USED, labels, now);
    Uni<Map<String, Double>> total = byNode(SignalSeries.HOST_MEMORY_TOTAL, labels, now);
    return Uni.combine()
        .all()
        .unis(used, total)
        .collectFailures()
        .with(PrometheusSignals::memory)
        .onFailure()
        .transform(PrometheusClient::joined)
        .subscribeAsCompletionStage();
  }

  private Uni<Map<String, Double>> byNode(SignalSeries series, String labels, Instant now) {
    String name = hostMemory(series);
    return client
        .instant(List.of(name), name + labels, now)
        .map(
            answer -> {
              Map<String, Double> byNode = new HashMap<>();
              for (SampleSeries one : answer.requireWhole()) {
                PrometheusAnswer.finite(List.of(one))
                    .forEach(value -> byNode.put(one.label(settings.nodeLabel()), value));
              }
              return byNode;
            });
  }

  private static Map<String, NodeMemory> memory(
      Map<String, Double> used, Map<String, Double> total) {
    Map<String, NodeMemory> memory = new HashMap<>();
    Set<String> nodes = new HashSet<>(total.keySet());
    nodes.addAll(used.keySet());
    nodes.forEach(node -> memory.put(node, new NodeMemory(known(used, node), known(total, node))));
    return memory;
  }

  private static OptionalDouble known(Map<String, Double> values, String node) {
    Double value = values.get(node);
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  private String hostMemory(SignalSeries series) {
    return settings.nameOf(series).orElseThrow();
  }

  @Override
  public void close() {
    client.close();
    background.close();
  }
}
