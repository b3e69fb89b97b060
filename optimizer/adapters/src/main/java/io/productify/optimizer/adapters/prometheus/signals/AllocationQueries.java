package io.productify.optimizer.adapters.prometheus.signals;

import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.Signal;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Writes the queries of the CPU and memory of a target's allocations.
 *
 * <p>Their metrics are joined by allocation id and task. The memory of their node is joined by
 * scrape target, since the same Nomad client exports both. Nomad exports a series for 60 s after
 * its last change: so the gauges of a task that has stopped stay for that time, and so do the
 * counters that mark its start and its end.
 *
 * @param spanSeconds range of a rate or a mean
 */
record AllocationQueries(SignalSettings settings, NomadSeries nomad, int spanSeconds) {

  /** Largest real memory limit, 128 GiB: kernels report a higher one if there is none. */
  private static final long MOST_BYTES_OF_A_LIMIT = 128L << 30;

  /** A scheduling period takes 100 ms, which is 10 % of a second. */
  private static final int PERCENT_OF_A_PERIOD = 10;

  private static final String SAME_TASK = " on (alloc_id, task) ";

  /** Returns the queries of the tasks that run, and have no sample of their warm-up in range. */
  Map<Signal, String> ofWarm(Duration warmUp) {
    String stopped = series(SignalSeries.TASK_COMPLETE) + " or " + series(SignalSeries.TASK_FAILED);
    String starting = warmUp.isZero() ? "" : startedWithin(warmUp.toSeconds() + spanSeconds);
    String silent = starting.isEmpty() ? stopped : stopped + " or " + starting;
    UnaryOperator<String> warm = each -> "%s unless%s(%s)".formatted(each, SAME_TASK, silent);
    // One reading covers only a second. The last one stands in if scrapes are slow.
    String ticks =
        "(%s or %s)"
            .formatted(
                over("avg_over_time", SignalSeries.CPU_TICKS, spanSeconds),
                series(SignalSeries.CPU_TICKS));
    Map<Signal, String> queries = new EnumMap<>(Signal.class);
    queries.putAll(cpu(warm.apply(cpuPercent(ticks))));
    queries.put(
        Signal.THROTTLE,
        "avg(%s)"
            .formatted(
                warm.apply(
                    "clamp_max(%d * %s, 100)"
                        .formatted(
                            PERCENT_OF_A_PERIOD,
                            over("rate", SignalSeries.THROTTLED_PERIODS, spanSeconds)))));
    memory(queries, warm);
    if (!starting.isEmpty()) {
      queries.put(
          Signal.WARMING_UP,
          "count(max by (alloc_id) (%1$s and%2$s%3$s unless%2$s(%4$s)))"
              .formatted(
                  starting, SAME_TASK, nomad.ofTask(MetricNames.ALLOCS_CPU_ALLOCATED), stopped));
    }
    return queries;
  }

  /** The counter appears with a start, and grows with a restart. */
  private String startedWithin(long seconds) {
    String before =
        series(SignalSeries.TASK_STARTED, starts -> "%s offset %ds".formatted(starts, seconds));
    return "(%s unless%s%s or %s > 0)"
        .formatted(
            over("count_over_time", SignalSeries.TASK_STARTED, seconds),
            SAME_TASK,
            before,
            over("changes", SignalSeries.TASK_STARTED, seconds));
  }

  private String cpuPercent(String ticks) {
    return "100 * %s /%s(%s > 0)"
        .formatted(ticks, SAME_TASK, nomad.ofTask(MetricNames.ALLOCS_CPU_ALLOCATED));
  }

  private Map<Signal, String> cpu(String percent) {
    Map<Signal, String> queries = new EnumMap<>(Signal.class);
    both(queries, percent, Signal.AVERAGE_CPU, Signal.MAX_CPU);
    String measured =
        nomad.target().task().isEmpty() ? "max by (alloc_id) (%s)".formatted(percent) : percent;
    queries.put(Signal.MEASURED, "count(%s)".formatted(measured));
    return queries;
  }

  private void memory(Map<Signal, String> queries, UnaryOperator<String> warm) {
    String used =
        "(%s or %s)".formatted(series(SignalSeries.MEMORY_USAGE), series(SignalSeries.MEMORY_RSS));
    String limit =
        "(%s > 0 or %s > 0) <= %d"
            .formatted(
                series(SignalSeries.MEMORY_MAX),
                nomad.ofTask(MetricNames.ALLOCS_MEMORY_ALLOCATED),
                MOST_BYTES_OF_A_LIMIT);
    // No series tells of memory_max = -1, but a task that exceeds its limit evidently has none.
    both(
        queries,
        "%1$s unless on (task) (%1$s) > 100"
            .formatted(warm.apply("100 * %s /%s(%s)".formatted(used, SAME_TASK, limit))),
        Signal.AVERAGE_LIMIT_MEMORY,
        Signal.MAX_LIMIT_MEMORY);
    both(
        queries,
        warm.apply(
            "100 * %s / on (instance) group_left () (max by (instance) (%s) > 0)"
                .formatted(used, settings.metric(SignalSeries.HOST_MEMORY_TOTAL))),
        Signal.AVERAGE_NODE_MEMORY,
        Signal.MAX_NODE_MEMORY);
  }

  private static void both(
      Map<Signal, String> queries, String percent, Signal average, Signal max) {
    queries.put(average, "avg(%s)".formatted(percent));
    queries.put(max, "max(%s)".formatted(percent));
  }

  private String over(String function, SignalSeries metric, long seconds) {
    return series(metric, selector -> "%s(%s[%ds])".formatted(function, selector, seconds));
  }

  private String series(SignalSeries metric) {
    return series(metric, UnaryOperator.identity());
  }

  private String series(SignalSeries metric, UnaryOperator<String> expression) {
    return nomad.ofTask(settings.metric(metric), expression);
  }
}
