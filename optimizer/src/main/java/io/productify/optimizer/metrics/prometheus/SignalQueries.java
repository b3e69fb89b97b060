package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.MetricNames;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.Signal;
import io.productify.optimizer.metrics.UsageHistory.Usage;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the query for each signal, and for each column of a usage history.
 *
 * <p>Metrics of allocations are joined by allocation id and task. The memory of their node is
 * joined by scrape target, since the same Nomad client exports both.
 */
final class SignalQueries {

  /** Largest real memory limit, 128 GiB: kernels report a higher one if there is none. */
  private static final long MOST_BYTES_OF_A_LIMIT = 128L << 30;

  /** A scheduling period takes 100 ms, which is 10 % of a second. */
  private static final int PERCENT_OF_A_PERIOD = 10;

  /** Time for which a failed allocation counts. */
  private static final String RECENTLY = "[5m]";

  private static final String SAME_ALLOCATION = " / on (alloc_id, task) ";

  /** Columns of a usage history that are signals. */
  private static final Map<Usage, Signal> USAGE_SIGNALS =
      Map.of(
          Usage.REQUEST_RATE, Signal.REQUEST_RATE,
          Usage.RESPONSE_SECONDS, Signal.RESPONSE_MS,
          Usage.PROCESSOR, Signal.AVERAGE_CPU,
          Usage.MEASURED, Signal.MEASURED);

  private final SignalSettings settings;
  private final SeriesSettings series;
  private final PromQl promQl;
  private final int rateWindowSeconds;

  SignalQueries(PrometheusSettings prometheus, SignalSettings settings) {
    this.settings = settings;
    this.series = prometheus.series();
    this.promQl = new PromQl(series);
    this.rateWindowSeconds = prometheus.window().rateWindowSeconds();
  }

  /** Returns the query of every signal that can be read of a target. */
  Map<Signal, String> of(ScalingTarget target) {
    Map<Signal, String> queries = new EnumMap<>(Signal.class);
    cpu(queries, target);
    memory(queries, target);
    group(queries, target);
    room(target).ifPresent(query -> queries.put(Signal.ROOM, query));
    application(queries, target);
    return queries;
  }

  /** Returns the query of every column of a usage history that can be read of a target. */
  Map<Usage, String> usage(ScalingTarget target) {
    Map<Signal, String> signals = of(target);
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    USAGE_SIGNALS.forEach(
        (usage, signal) ->
            Optional.ofNullable(signals.get(signal)).ifPresent(query -> queries.put(usage, query)));
    Optional<String> running = summary(SignalSeries.RUNNING, target);
    running.ifPresent(query -> queries.put(Usage.RUNNING, query));
    // Without one of the three metrics the sum would be too low.
    running
        .flatMap(sum -> summary(SignalSeries.STARTING, target).map(more -> sum + " + " + more))
        .flatMap(sum -> summary(SignalSeries.QUEUED, target).map(more -> sum + " + " + more))
        .ifPresent(query -> queries.put(Usage.ASKED, query));
    // The counter itself, because a rate needs a second scrape.
    String requests = promQl.ofApp(series.requestCounter(), target.app());
    queries.put(
        Usage.SERVING,
        "count(sum by (%s) (%s) > 0)".formatted(MetricNames.INSTANCE_LABEL, requests));
    return queries;
  }

  /** Returns the queries of the rate of one replica and of its latency, both over whole steps. */
  Map<Usage, String> latencies(ScalingTarget target, int stepSeconds) {
    int span = Math.max(stepSeconds, rateWindowSeconds);
    String scrapes =
        "count_over_time(%s[%ds])"
            .formatted(PromQl.allocation(MetricNames.ALLOCS_CPU_ALLOCATED, target), span);
    String requests = promQl.ofApp(series.requestCounter(), target.app());
    // The higher of two counts, because a Nomad client that is not scraped hides its allocations.
    Map<String, String> counts =
        Map.of(
            "allocations",
            "sum(%1$s) / max(%1$s)".formatted(scrapes),
            "instances",
            "count(sum by (%s) (%s))".formatted(MetricNames.INSTANCE_LABEL, requests));
    String meanReplicas = "(max(%s) and count(%s))".formatted(PromQl.together(counts), scrapes);
    String buckets =
        promQl.ofApp(
            settings.nameOf(SignalSeries.RESPONSE_TIME_BUCKET).orElseThrow(), target.app());
    return Map.of(
        Usage.REPLICA_RATE,
        promQl.total(Series.REQUEST_RATE, target.app(), span) + " / " + meanReplicas,
        Usage.LATENCY_SECONDS,
        "histogram_quantile(0.95, sum by (le) (rate(%s[%ds])))".formatted(buckets, span));
  }

  /** Returns the query of the lowest error budget among the objectives of an application. */
  String errorBudgetLeft(String app) {
    return "min(%s{%s})"
        .formatted(
            settings.nameOf(SignalSeries.ERROR_BUDGET).orElseThrow(),
            promQl.appMatcher("sloth_service", app));
  }

  /** Returns the query of the time at which the allocations were last measured. */
  Optional<String> newestSample(ScalingTarget target) {
    return selector(SignalSeries.CPU_TICKS, target).map("max(timestamp(%s))"::formatted);
  }

  private void cpu(Map<Signal, String> queries, ScalingTarget target) {
    String allocated = PromQl.allocation(MetricNames.ALLOCS_CPU_ALLOCATED, target);
    selector(SignalSeries.CPU_TICKS, target)
        .map(ticks -> "100 * %s%s(%s > 0)".formatted(ticks, SAME_ALLOCATION, allocated))
        .ifPresent(
            percent -> {
              both(queries, percent, Signal.AVERAGE_CPU, Signal.MAX_CPU);
              queries.put(Signal.MEASURED, "count(%s)".formatted(percent));
            });
    selector(SignalSeries.THROTTLED_PERIODS, target)
        .map(
            periods ->
                "avg(clamp_max(%d * rate(%s[%ds]), 100))"
                    .formatted(PERCENT_OF_A_PERIOD, periods, rateWindowSeconds))
        .ifPresent(query -> queries.put(Signal.THROTTLE, query));
  }

  private void memory(Map<Signal, String> queries, ScalingTarget target) {
    Optional<String> usage = selector(SignalSeries.MEMORY_USAGE, target);
    String limit = PromQl.allocation(MetricNames.ALLOCS_MEMORY_ALLOCATED, target);
    usage
        .map(
            used ->
                "100 * %s%s(%s > 0 <= %d)"
                    .formatted(used, SAME_ALLOCATION, limit, MOST_BYTES_OF_A_LIMIT))
        .ifPresent(
            percent ->
                both(queries, percent, Signal.AVERAGE_LIMIT_MEMORY, Signal.MAX_LIMIT_MEMORY));
    usage
        .flatMap(
            used ->
                settings
                    .nameOf(SignalSeries.HOST_MEMORY_TOTAL)
                    .map(
                        total ->
                            "100 * %s / on (instance) group_left () (max by (instance) (%s) > 0)"
                                .formatted(used, total)))
        .ifPresent(
            percent -> both(queries, percent, Signal.AVERAGE_NODE_MEMORY, Signal.MAX_NODE_MEMORY));
  }

  private static void both(
      Map<Signal, String> queries, String percent, Signal average, Signal max) {
    queries.put(average, "avg(%s)".formatted(percent));
    queries.put(max, "max(%s)".formatted(percent));
  }

  /** Counts the replicas that fit on the active nodes of the pools in which the group runs. */
  private Optional<String> room(ScalingTarget target) {
    String group = "{%s=%s}".formatted(MetricNames.TASK_GROUP_LABEL, PromQl.quoted(target.group()));
    String cpu = MetricNames.ALLOCS_CPU_ALLOCATED + group;
    String fitting = "(%s{" + PrometheusSignals.ACTIVE + "} / scalar(max(sum by (alloc_id) (%s))))";
    return settings
        .nameOf(SignalSeries.FREE_CPU)
        .filter(name -> !target.group().isEmpty())
        .flatMap(
            freeCpu ->
                settings
                    .nameOf(SignalSeries.FREE_MEMORY)
                    .map(
                        freeMemory ->
                            "sum(floor(%1$s <= %2$s or %2$s) and on (node_pool) (%3$s and on (instance) %4$s))"
                                .formatted(
                                    fitting.formatted(freeCpu, cpu),
                                    fitting.formatted(
                                        "2^20 * " + freeMemory,
                                        MetricNames.ALLOCS_MEMORY_ALLOCATED + group),
                                    freeCpu,
                                    cpu)));
  }

  private void group(Map<Signal, String> queries, ScalingTarget target) {
    summary(SignalSeries.QUEUED, target).ifPresent(query -> queries.put(Signal.QUEUED, query));
    summary(SignalSeries.REJECTED, target).ifPresent(query -> queries.put(Signal.REJECTED, query));
    ofGroup(SignalSeries.FAILED, target)
        .map(failed -> "sum(clamp_min(delta(%s%s), 0))".formatted(failed, RECENTLY))
        .ifPresent(query -> queries.put(Signal.FAILED, query));
  }

  private Optional<String> summary(SignalSeries metric, ScalingTarget target) {
    return ofGroup(metric, target).map("sum(%s)"::formatted);
  }

  /** Without a known group these metrics would cover all groups, so they are not read. */
  private Optional<String> ofGroup(SignalSeries metric, ScalingTarget target) {
    String group = PromQl.quoted(target.group());
    return target.group().isEmpty()
        ? Optional.empty()
        : settings
            .nameOf(metric)
            .map(name -> "%s{%s=%s}".formatted(name, MetricNames.TASK_GROUP_LABEL, group));
  }

  private void application(Map<Signal, String> queries, ScalingTarget target) {
    String app = target.app();
    queries.put(Signal.REQUEST_RATE, promQl.total(Series.REQUEST_RATE, app, rateWindowSeconds));
    queries.put(
        Signal.RESPONSE_MS, "1000 * " + promQl.total(Series.RESPONSE_TIME, app, rateWindowSeconds));
    settings
        .nameOf(SignalSeries.CONNECTIONS)
        .ifPresent(
            name -> queries.put(Signal.CONNECTIONS, "sum(%s)".formatted(promQl.ofApp(name, app))));
    settings
        .nameOf(SignalSeries.ERRORS)
        .ifPresent(
            name ->
                queries.put(
                    Signal.ERROR_RATE,
                    "sum(rate(%s[%ds]))".formatted(promQl.ofApp(name, app), rateWindowSeconds)));
  }

  private Optional<String> selector(SignalSeries metric, ScalingTarget target) {
    return settings.nameOf(metric).map(name -> PromQl.allocation(name, target));
  }
}
