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
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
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
import java.util.function.UnaryOperator;

/** Writes the query for each signal, and for each column of a usage history. */
public final class SignalQueries {

  /** Time for which a failed allocation counts. */
  private static final String RECENTLY = "[5m]";

  /** Columns of a usage history that are signals. */
  private static final Map<Usage, Signal> USAGE_SIGNALS =
      Map.of(
          Usage.REQUEST_RATE, Signal.REQUEST_RATE,
          Usage.RESPONSE_SECONDS, Signal.RESPONSE_MS,
          Usage.PROCESSOR, Signal.AVERAGE_CPU,
          Usage.MEASURED, Signal.MEASURED);

  private final SignalSettings settings;
  private final SeriesSettings series;
  private final CounterRates rates;
  private final int rateWindowSeconds;

  /** Creates the queries for a load as it is configured. */
  public SignalQueries(PrometheusSettings prometheus, SignalSettings settings, Dialect dialect) {
    this(
        prometheus,
        prometheus.series(),
        settings,
        new CounterRates(dialect, prometheus.assumedSpans()));
  }

  /** Creates the queries for a load as it was found. */
  public SignalQueries(
      PrometheusSettings prometheus, Load load, SignalSettings settings, Dialect dialect) {
    this(prometheus, load.series(), settings, new CounterRates(dialect, load.spans()));
  }

  private SignalQueries(
      PrometheusSettings prometheus,
      SeriesSettings series,
      SignalSettings settings,
      CounterRates rates) {
    this.settings = settings;
    this.series = series;
    this.rates = rates;
    this.rateWindowSeconds = prometheus.window().rateWindowSeconds();
  }

  /**
   * Returns the query of every signal that can be read of a target.
   *
   * @param warmUp time after its start in which a replica gives no signal
   */
  Map<Signal, String> of(ScalingTarget target, Duration warmUp) {
    Map<Signal, String> queries = new EnumMap<>(Signal.class);
    queries.putAll(new AllocationQueries(settings, target, rateWindowSeconds).ofWarm(warmUp));
    group(queries, target);
    room(target).ifPresent(query -> queries.put(Signal.ROOM, query));
    application(queries, target, rates.spans().seconds());
    return queries;
  }

  /** Returns them for replicas of any age. */
  public Map<Signal, String> of(ScalingTarget target) {
    return of(target, Duration.ZERO);
  }

  /** Returns the query of every column of a usage history that can be read of a target. */
  public Map<Usage, String> usage(ScalingTarget target) {
    Map<Signal, String> signals = of(target);
    signals.putAll(new AllocationQueries(settings, target, rateWindowSeconds).cpuOfAll());
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    USAGE_SIGNALS.forEach((usage, signal) ->
        Optional.ofNullable(signals.get(signal)).ifPresent(query -> queries.put(usage, query)));
    Optional<String> running = summary(SignalSeries.RUNNING, target);
    running.ifPresent(query -> queries.put(Usage.RUNNING, query));
    // Without one of the three metrics the sum would be too low.
    running
        .flatMap(sum -> summary(SignalSeries.STARTING, target).map(more -> sum + " + " + more))
        .flatMap(sum -> summary(SignalSeries.QUEUED, target).map(more -> sum + " + " + more))
        .ifPresent(query -> queries.put(Usage.ASKED, query));
    // The counter itself, because a rate needs a second scrape.
    instances(target, " > 0").ifPresent(query -> queries.put(Usage.SERVING, query));
    return queries;
  }

  private LoadQueries load(ScalingTarget target) {
    return LoadQueries.of(series, List.of(target), rates);
  }

  /** Returns a metric that the application exports beside the default series. */
  private Selector own(String metric, ScalingTarget target) {
    return DefaultSeriesQueries.of(series, List.of(target), rates).selector(metric);
  }

  /** Counts the replicas whose counter of requests meets a condition; empty behind a proxy. */
  private Optional<String> instances(ScalingTarget target, String condition) {
    return Optional.of(load(target))
        .filter(load -> !load.isCountedByProxy())
        .flatMap(load -> load.ofCounters(PromQl::selector))
        .map(requests ->
            "count(sum by (%s) (%s)%s)".formatted(MetricNames.INSTANCE_LABEL, requests, condition));
  }

  /** Returns the queries of the rate of one replica and of its latency, both over whole steps. */
  public Map<Usage, String> latencies(ScalingTarget target, int stepSeconds, double percent) {
    int span = Math.max(stepSeconds, rates.spans().seconds());
    LoadQueries load = load(target);
    String meanReplicas = new ReplicaCounts(target, load, span).onNomad(instances(target, ""));
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    queries.put(Usage.REPLICA_RATE, "sum(%s) / %s".formatted(load.requestRate(span), meanReplicas));
    if (load instanceof DefaultSeriesQueries) {
      Selector buckets =
          own(settings.nameOf(SignalSeries.RESPONSE_TIME_BUCKET).orElseThrow(), target);
      queries.put(
          Usage.LATENCY_SECONDS, PromQl.latency(buckets, percent / 100, span, rates.dialect()));
      queries.put(Usage.LATENCY_FLOOR, PromQl.latencyFloor(buckets, percent / 100, span));
      queries.put(Usage.LATENCY_BUCKETS, SlowShareQueries.summed(buckets, 1, span));
    }
    load.latency(span, percent).ifPresent(query -> queries.put(Usage.LATENCY_SECONDS, query));
    load.latencyFloor(span, percent).ifPresent(query -> queries.put(Usage.LATENCY_FLOOR, query));
    load.latencyBuckets(span).ifPresent(query -> queries.put(Usage.LATENCY_BUCKETS, query));
    load.responseTime(span)
        .ifPresent(seconds -> queries.put(Usage.RESPONSE_SECONDS, "1000 * " + seconds));
    return queries;
  }

  /** Returns the query of the mean count of each step, by whichever series tell it. */
  public String meanReplicas(ScalingTarget target, int stepSeconds) {
    return new ReplicaCounts(target, load(target), Math.max(stepSeconds, rates.spans().seconds()))
        .mean(instances(target, ""));
  }

  /** Returns those queries, and the ones of the failed and the unanswered share. */
  public Map<Usage, String> outcomes(
      ScalingTarget target, int stepSeconds, Optional<LatencyObjective> latency) {
    int span = Math.max(stepSeconds, rates.spans().seconds());
    LoadQueries load = load(target);
    if (load instanceof QueueQueries queue) {
      return work(queue, meanReplicas(target, stepSeconds), span);
    }
    Map<Usage, String> queries =
        latencies(
            target,
            stepSeconds,
            latency.map(LatencyObjective::percent).orElse(LatencyObjective.DEFAULT_PERCENT));
    String replicas = meanReplicas(target, stepSeconds);
    queries.put(Usage.RUNNING, replicas);
    queries.put(Usage.REPLICA_RATE, "sum(%s) / %s".formatted(load.requestRate(span), replicas));
    queries.putAll(badShares(load, span));
    if (latency.isEmpty()) {
      List.of(Usage.LATENCY_SECONDS, Usage.LATENCY_FLOOR, Usage.LATENCY_BUCKETS)
          .forEach(queries::remove);
    }
    return queries;
  }

  private static Map<Usage, String> work(QueueQueries queue, String replicas, int span) {
    Map<Usage, String> queries =
        new EnumMap<>(Map.of(Usage.RUNNING, replicas, Usage.FINISHED, queue.finished(span)));
    queue
        .itemSeconds(span)
        .ifPresent(seconds -> queries.put(Usage.RESPONSE_SECONDS, "1000 * " + seconds));
    return queries;
  }

  /** Returns the queries of the failed and the unanswered share, as far as a load counts them. */
  public static Map<Usage, String> badShares(LoadQueries load, int span) {
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    load.errorRate(span)
        .ifPresent(errors ->
            queries.put(Usage.FAILED_SHARE, "%s / %s".formatted(errors, load.requestRate(span))));
    load.refusedOrAbandonedRate(span)
        .ifPresent(rate ->
            queries.put(Usage.UNANSWERED_SHARE, "%s / %s".formatted(rate, load.rateOfAll(span))));
    return queries;
  }

  /** Returns the query of the lowest error budget among the objectives of an application. */
  public String errorBudgetLeft(String app) {
    String metric = settings.nameOf(SignalSeries.ERROR_BUDGET).orElseThrow();
    return "min(%s)"
        .formatted(
            PromQl.selector(new Selector(metric, List.of(series.named("sloth_service", app)))));
  }

  /** Returns the query of the number of jobs that the target's series of Nomad belong to. */
  public String jobs(ScalingTarget target) {
    return NomadSeries.countJobs(new NomadSeries(target).ofTask(MetricNames.ALLOCS_CPU_ALLOCATED));
  }

  /** Returns the query of the time at which the allocations were last measured. */
  Optional<String> newestSample(ScalingTarget target) {
    return selector(SignalSeries.CPU_TICKS, target).map("max(timestamp(%s))"::formatted);
  }

  /** Counts the replicas that fit on the active nodes of the pools in which the group runs. */
  private Optional<String> room(ScalingTarget target) {
    NomadSeries nomad = new NomadSeries(target);
    String cpu = nomad.ofGroup(MetricNames.ALLOCS_CPU_ALLOCATED);
    String fitting = "(%s{" + NodeReader.ACTIVE + "} / scalar(max(sum by (alloc_id) (%s))))";
    return settings
        .nameOf(SignalSeries.FREE_CPU)
        .filter(name -> nomad.knowsGroup())
        .flatMap(freeCpu ->
            settings
                .nameOf(SignalSeries.FREE_MEMORY)
                .map(freeMemory ->
                    "sum(floor(%1$s <= %2$s or %2$s) and on (node_pool) (%3$s and on (instance) %4$s))"
                        .formatted(
                            fitting.formatted(freeCpu, cpu),
                            fitting.formatted(
                                "2^20 * " + freeMemory,
                                nomad.ofGroup(MetricNames.ALLOCS_MEMORY_ALLOCATED)),
                            freeCpu,
                            cpu)));
  }

  private void group(Map<Signal, String> queries, ScalingTarget target) {
    summary(SignalSeries.QUEUED, target).ifPresent(query -> queries.put(Signal.QUEUED, query));
    summary(SignalSeries.REJECTED, target).ifPresent(query -> queries.put(Signal.REJECTED, query));
    ofGroup(
            SignalSeries.FAILED,
            target,
            failed -> "%1$s - min_over_time(%1$s%2$s)".formatted(failed, RECENTLY))
        .map(SignalQueries::ofOneServer)
        .ifPresent(query -> queries.put(Signal.FAILED, query));
  }

  private Optional<String> summary(SignalSeries metric, ScalingTarget target) {
    return ofGroup(metric, target, UnaryOperator.identity()).map(SignalQueries::ofOneServer);
  }

  /** After an election, the old leader exports its job summaries for another minute. */
  private static String ofOneServer(String summaries) {
    return "sum(max by (namespace, job, exported_job, task_group) (%s))".formatted(summaries);
  }

  /** Without a known group these metrics would cover all groups, so they are not read. */
  private Optional<String> ofGroup(
      SignalSeries metric, ScalingTarget target, UnaryOperator<String> expression) {
    NomadSeries nomad = new NomadSeries(target);
    return settings
        .nameOf(metric)
        .filter(name -> nomad.knowsGroup())
        .map(name -> nomad.ofGroup(name, expression));
  }

  private void application(Map<Signal, String> queries, ScalingTarget target, int span) {
    LoadQueries load = load(target);
    if (!target.isCpu()) {
      queries.put(Signal.REQUEST_RATE, "sum(%s)".formatted(load.rateOfAll(span)));
    }
    // Quick refusals would hide slow answers.
    load(target.withRefusalsApart())
        .responseTime(span)
        .ifPresent(seconds -> queries.put(Signal.RESPONSE_MS, "1000 * " + seconds));
    settings
        .nameOf(SignalSeries.CONNECTIONS)
        .map(name -> "sum(%s)".formatted(PromQl.selector(own(name, target))))
        .ifPresent(query -> queries.put(Signal.CONNECTIONS, query));
    load.errorRate(span)
        .or(() ->
            settings
                .nameOf(SignalSeries.ERRORS)
                .map(name -> "sum(%s)".formatted(rates.of(own(name, target), span))))
        .ifPresent(query -> queries.put(Signal.ERROR_RATE, query));
  }

  private Optional<String> selector(SignalSeries metric, ScalingTarget target) {
    return settings.nameOf(metric).map(new NomadSeries(target)::ofTask);
  }
}
