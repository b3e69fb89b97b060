package io.productify.optimizer.adapters.prometheus.signals;

import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.DefaultSeriesQueries;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.QueueQueries;
import io.productify.optimizer.adapters.prometheus.queries.SlowShareQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.Selector;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Writes the query for each signal, and for each column of a usage history, of one load. */
public record SignalQueries(
    PrometheusSettings prometheus, Load found, SignalSettings settings, Dialect dialect) {

  /** Time for which a failed allocation counts. */
  private static final String RECENTLY = "[5m]";

  private ScalingTarget target() {
    return found.target();
  }

  private CounterRates rates() {
    return new CounterRates(dialect, found.spans());
  }

  private NomadSeries nomad() {
    return new NomadSeries(target());
  }

  /**
   * Returns the query of every signal that can be read of a target.
   *
   * @param warmUp time after its start in which a replica gives no signal
   */
  public Map<Signal, String> of(Duration warmUp) {
    Map<Signal, String> queries =
        new AllocationQueries(settings, nomad(), prometheus.window().rateWindowSeconds())
            .ofWarm(warmUp);
    // Without a known group these metrics would cover all groups.
    if (nomad().knowsGroup()) {
      group(queries);
    }
    application(queries, found.spans().seconds());
    return queries;
  }

  private LoadQueries load() {
    return found.queries(dialect);
  }

  /** Returns a metric that the application exports beside the default series. */
  private Selector own(String metric) {
    return DefaultSeriesQueries.of(found.series(), List.of(target()), rates()).selector(metric);
  }

  /** Counts the replicas that have a counter of requests; empty behind a proxy. */
  private Optional<String> instances() {
    return Optional.of(load())
        .filter(load -> !load.isCountedByProxy())
        .flatMap(load -> load.ofCounters(PromQl::selector))
        .map(requests -> "count(sum by (%s) (%s))".formatted(MetricNames.INSTANCE_LABEL, requests));
  }

  /** Returns the queries of the rate of one replica and of its latency, both over whole steps. */
  public Map<Usage, String> latencies(int stepSeconds, double percent) {
    int span = Math.max(stepSeconds, found.spans().seconds());
    String replicas = new ReplicaCounts(target(), load(), span).onNomad(instances());
    Map<Usage, String> queries = responseTime(span);
    queries.put(Usage.REPLICA_RATE, "sum(%s) / %s".formatted(load().requestRate(span), replicas));
    queries.putAll(quantile(percent / 100, span));
    return queries;
  }

  private Map<Usage, String> responseTime(int span) {
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    load().responseTime(span).ifPresent(query -> queries.put(Usage.RESPONSE_SECONDS, query));
    return queries;
  }

  private Map<Usage, String> quantile(double share, int span) {
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    ofBuckets((buckets, units) ->
            PromQl.inSeconds(PromQl.latency(buckets, share, span, load().dialect()), units))
        .ifPresent(query -> queries.put(Usage.LATENCY_SECONDS, query));
    ofBuckets(
            (buckets, units) -> PromQl.inSeconds(PromQl.latencyFloor(buckets, share, span), units))
        .ifPresent(query -> queries.put(Usage.LATENCY_FLOOR, query));
    ofBuckets((buckets, units) -> SlowShareQueries.summed(buckets, units, span))
        .ifPresent(query -> queries.put(Usage.LATENCY_BUCKETS, query));

    return queries;
  }

  /** Returns a query of the histogram, given its buckets and its units in a second. */
  private Optional<String> ofBuckets(BiFunction<Selector, Integer, String> query) {
    return switch (load()) {
      case SourceQueries source ->
          source.ofHistogram(
              (series, time) -> query.apply(series.part("_bucket"), time.unitsPerSecond()));
      case DefaultSeriesQueries own ->
          Optional.of(
              query.apply(own.selector(settings.metric(SignalSeries.RESPONSE_TIME_BUCKET)), 1));
      default -> Optional.empty();
    };
  }

  /** Returns the query of the mean count of each step, by whichever series tell it. */
  public String meanReplicas(int stepSeconds) {
    return new ReplicaCounts(target(), load(), Math.max(stepSeconds, found.spans().seconds()))
        .mean(instances());
  }

  /** Returns that query, and those of the load, its response times and its bad shares. */
  public Map<Usage, String> outcomes(int stepSeconds, Optional<LatencyObjective> latency) {
    int span = Math.max(stepSeconds, found.spans().seconds());
    Map<Usage, String> queries = new EnumMap<>(Map.of(Usage.RUNNING, meanReplicas(stepSeconds)));
    if (load() instanceof QueueQueries queue) {
      queries.putAll(work(queue, span));
    } else {
      queries.put(Usage.REQUEST_RATE, "sum(%s)".formatted(load().requestRate(span)));
      queries.putAll(responseTime(span));
      queries.putAll(badShares(load(), span));
      latency.ifPresent(objective -> queries.putAll(quantile(objective.percent() / 100, span)));
    }
    return queries;
  }

  /** Returns the queries of the finished items of a queue, and of the time that each has taken. */
  public static Map<Usage, String> work(QueueQueries queue, int span) {
    Map<Usage, String> queries = new EnumMap<>(Map.of(Usage.FINISHED, queue.finished(span)));
    queue.itemSeconds(span).ifPresent(query -> queries.put(Usage.RESPONSE_SECONDS, query));
    return queries;
  }

  /** Returns the queries of the failed and the unanswered share, as far as a load counts them. */
  public static Map<Usage, String> badShares(LoadQueries load, int span) {
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    if (load instanceof SourceQueries source) {
      source
          .errorRate(span)
          .ifPresent(
              errors -> queries.put(Usage.FAILED_SHARE, errors + " / " + load.requestRate(span)));
      source
          .refusedOrAbandonedRate(span)
          .ifPresent(
              rate -> queries.put(Usage.UNANSWERED_SHARE, rate + " / " + load.rateOfAll(span)));
    }
    return queries;
  }

  /** Returns the query of the number of jobs that the target's series of Nomad belong to. */
  public String jobs() {
    return NomadSeries.countJobs(nomad().ofTask(MetricNames.ALLOCS_CPU_ALLOCATED));
  }

  /** Returns the query of the time at which the allocations were last measured. */
  String newestSample() {
    return "max(timestamp(%s))".formatted(nomad().ofTask(settings.metric(SignalSeries.CPU_TICKS)));
  }

  /** Counts the replicas that fit on the active nodes of the pools in which the group runs. */
  private String room() {
    String cpu = nomad().ofGroup(MetricNames.ALLOCS_CPU_ALLOCATED);
    String memory = nomad().ofGroup(MetricNames.ALLOCS_MEMORY_ALLOCATED);
    String freeCpu = settings.metric(SignalSeries.FREE_CPU);
    String freeBytes = "2^20 * " + settings.metric(SignalSeries.FREE_MEMORY);
    String fitting = "(%s{" + NodeReader.ACTIVE + "} / scalar(max(sum by (alloc_id) (%s))))";
    return "sum(floor(%1$s <= %2$s or %2$s) and on (node_pool) (%3$s and on (instance) %4$s))"
        .formatted(
            fitting.formatted(freeCpu, cpu), fitting.formatted(freeBytes, memory), freeCpu, cpu);
  }

  private void group(Map<Signal, String> queries) {
    queries.put(Signal.ROOM, room());
    queries.put(
        Signal.QUEUED, summary(settings.metric(SignalSeries.QUEUED), UnaryOperator.identity()));
    settings
        .nameOf(SignalSeries.REJECTED)
        .ifPresent(name -> queries.put(Signal.REJECTED, summary(name, UnaryOperator.identity())));
    queries.put(
        Signal.FAILED,
        summary(
            settings.metric(SignalSeries.FAILED),
            failed -> "%1$s - min_over_time(%1$s%2$s)".formatted(failed, RECENTLY)));
  }

  /** After an election, the old leader exports its job summaries for another minute. */
  private String summary(String metric, UnaryOperator<String> expression) {
    return "sum(max by (namespace, job, exported_job, task_group) (%s))"
        .formatted(nomad().ofGroup(metric, expression));
  }

  private void application(Map<Signal, String> queries, int span) {
    LoadQueries load = load();
    if (!target().isCpu()) {
      queries.put(Signal.REQUEST_RATE, "sum(%s)".formatted(load.rateOfAll(span)));
    }
    // Quick refusals would hide slow answers.
    LoadQueries.of(found.series(), List.of(target().withRefusalsApart()), rates())
        .responseTime(span)
        .ifPresent(seconds -> queries.put(Signal.RESPONSE_MS, "1000 * " + seconds));
    settings
        .nameOf(SignalSeries.CONNECTIONS)
        .map(name -> "sum(%s)".formatted(PromQl.selector(own(name))))
        .ifPresent(query -> queries.put(Signal.CONNECTIONS, query));
    load.errorRate(span)
        .or(() ->
            settings
                .nameOf(SignalSeries.ERRORS)
                .map(name -> "sum(%s)".formatted(rates().of(own(name), span))))
        .ifPresent(query -> queries.put(Signal.ERROR_RATE, query));
  }
}
