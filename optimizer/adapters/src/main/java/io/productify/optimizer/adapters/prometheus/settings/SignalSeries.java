package io.productify.optimizer.adapters.prometheus.settings;

import java.util.Locale;

/**
 * The metrics that signals and nodes are read from. Those without a default name are not read until
 * {@code optimizer.signals.KEY} names them.
 */
public enum SignalSeries {
  CPU_TICKS("nomad_client_allocs_cpu_total_ticks", "Gauge, MHz used by an allocation"),
  THROTTLED_PERIODS(
      "nomad_client_allocs_cpu_throttled_periods",
      "Counter of the 100 ms periods in which an allocation was throttled"),
  MEMORY_USAGE("nomad_client_allocs_memory_usage", "Gauge, bytes used by an allocation"),
  MEMORY_RSS(
      "nomad_client_allocs_memory_rss",
      "Gauge, bytes used where the driver reports no usage, as `raw_exec` does"),
  MEMORY_MAX("nomad_client_allocs_memory_max_allocated", "Gauge, bytes of `memory_max`"),
  TASK_STARTED("nomad_client_allocs_running", "Counter of the starts of a task"),
  TASK_COMPLETE("nomad_client_allocs_complete", "Counter that appears when a task has stopped"),
  TASK_FAILED("nomad_client_allocs_failed", "Counter that appears when a task has failed"),
  HOST_CPU_IDLE("nomad_client_host_cpu_idle", "Gauge, percent of a node's core that is idle"),
  HOST_MEMORY_TOTAL("nomad_client_host_memory_total", "Gauge, bytes of a node"),
  HOST_MEMORY_USED("nomad_client_host_memory_used", "Gauge, bytes used of a node"),
  FREE_CPU("nomad_client_unallocated_cpu", "Gauge, MHz of a node that no allocation has"),
  FREE_MEMORY("nomad_client_unallocated_memory", "Gauge, MiB of a node that no allocation has"),
  QUEUED("nomad_nomad_job_summary_queued", "Gauge of allocations that wait for a node"),
  FAILED("nomad_nomad_job_summary_failed", "Gauge of allocations that failed"),
  RESPONSE_TIME_BUCKET(
      "pfy_response_time_seconds_bucket",
      "Histogram of response times in seconds; read only for `latency_ms`"),
  ERROR_BUDGET(
      "", "Gauge of the error budget that is left, as Sloth records it; not read unless named"),
  REJECTED("", "Gauge of allocations that were refused; not read unless named"),
  CONNECTIONS("", "Gauge of the application's open connections; not read unless named"),
  ERRORS("", "Counter of the application's failed requests; not read unless named");

  private final String defaultName;
  private final String meaning;

  SignalSeries(String defaultName, String meaning) {
    this.defaultName = defaultName;
    this.meaning = meaning;
  }

  /** Returns the usual name of the metric; empty if it is not read by default. */
  public String defaultName() {
    return defaultName;
  }

  /** Returns the description for the reference page. */
  public String meaning() {
    return meaning;
  }

  /** Returns the last part of the configuration key that renames the metric. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
