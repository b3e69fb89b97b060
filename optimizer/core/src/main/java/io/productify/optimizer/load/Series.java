package io.productify.optimizer.load;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The load series of an application. This is the only table of them: a constant lists the metrics
 * that Prometheus is asked for, and the weight with which the series enters the demand.
 *
 * <p>A gauge is read as it is, a counter as its rate per second, and two counters as the quotient
 * of their rates. Only {@link #REQUEST_RATE} is required; the feature behind any other series that
 * is absent is not in use.
 */
public enum Series {
  /** Requests per second; for another kind of load, its items per second or its cores. */
  REQUEST_RATE(
      weight("request", 0.05, "Demand units per request in progress"),
      counter("total-requests", "pfy_total_requests", "Counter of requests")),
  /** Seconds of work per request. */
  RESPONSE_TIME(
      counter(
          "response-time-sum",
          "pfy_response_time_seconds_sum",
          "Counter of seconds spent answering requests"),
      counter(
          "response-time-count",
          "pfy_response_time_seconds_count",
          "Counter of completed requests")),
  /** Queue items arriving per second. */
  QUEUE_ARRIVAL_RATE(
      counter(
          "queue-all", "pfy_executor_queue_all_total", "Counter of items that entered the queue")),
  /** Queue items processed per second. */
  QUEUE_PROCESSED_RATE(
      counter(
          "queue-processed",
          "pfy_executor_queue_processed_total",
          "Counter of items that left the queue")),
  /** Queue items waiting. */
  QUEUE_WAITING(
      weight("backlog", 0.1, "Demand units per waiting queue item"),
      gauge("queue-waiting", "pfy_executor_queue_waiting", "Gauge of items waiting")),
  /** Seconds of work per queue item. */
  QUEUE_PROCESS_TIME(
      weight("processing", 0.1, "Demand units per second of work per queue item"),
      counter(
          "queue-process-time-sum",
          "pfy_executor_queue_process_time_seconds_sum",
          "Counter of seconds spent on queue items"),
      counter(
          "queue-process-time-count",
          "pfy_executor_queue_process_time_seconds_count",
          "Counter of processed queue items that were timed")),
  /** Users waiting to log in. */
  AUTHENTICATION_AWAITING_USERS(
      weight("authentication", 0.2, "Demand units per user waiting to log in"),
      gauge(
          "authentication-awaiting-users",
          "pfy_authentication_awaiting_users",
          "Gauge of users waiting to log in")),
  /** Requests held while the application starts from zero replicas. */
  ACTIVATOR_PENDING_REQUESTS(
      weight(
          "activator",
          0.0,
          "Demand units per request held through a cold start; one replica starts at any weight"),
      gauge(
          "activator-pending-requests",
          "pfy_activator_pending_requests",
          "Gauge of requests held through a cold start")),

  /**
   * The busy workers of all replicas. This and the pool size come only without sight of an
   * overload.
   */
  BUSY_WORKERS,
  /** The work or the CPU of the busiest replica in some minutes, as a multiple of the mean. */
  IMBALANCE,
  /** The workers that a replica says it has. */
  POOL_SIZE,
  /** The mean cores of a warm replica. This and the next ones come only with a load of CPU. */
  WARM_CPU,

  /** The replicas whose CPU is measured, also those that start, and none that drains. */
  MEASURED_REPLICAS,

  /** Those of them that start. */
  STARTING_REPLICAS,

  /** The replicas that get requests. */
  READY_REPLICAS,

  /** The cores that a replica has requested or reserved. */
  CPU_REQUEST,

  /** The part of these that it uses when its working container is at its own request. */
  USABLE_CPU_REQUEST,

  /** The cores that a replica uses when its working container is at its limit. */
  CPU_LIMIT,

  /** The share of its limit that the fullest container of the warm replicas uses. */
  LIMIT_SHARE,
  /** The share of its memory limit that the fullest container uses, in the mean of the replicas. */
  MEMORY_SHARE,
  /** The containers that have just been restarted, or killed for their memory. */
  RESTARTS,
  /** The replicas that have served, and have become unready although nobody removes them. */
  UNREADY_REPLICAS,

  /**
   * The prompt tokens that are computed and the tokens that are generated, per second. This and the
   * next ones come only with model servers.
   */
  COMPUTED_TOKENS,

  /** The generated tokens alone, per second. */
  GENERATED_TOKENS,

  /** The prompt tokens per second that a prefix cache had. */
  CACHED_TOKENS,

  /** The share of the prompt tokens that the cache had, in the replicas that are not new. */
  WARM_HIT_RATE,

  /** The first tokens per second, from the same scrapes as the other tokens. */
  FIRST_TOKENS,

  /** The seconds that responses take for each token; without a second one, for the first. */
  TOKEN_TIME,

  /** The requests that wait for a slot, in all replicas. */
  WAITING_REQUESTS,

  /** The requests per second that full replicas do not take. */
  REJECTED_REQUESTS,

  /** The requests in the batch of the busiest engine, times the engines of its server. */
  MOST_RUNNING,

  /** The used share of the key-value cache, summed over the replicas. */
  USED_CACHE,

  /** The requests per second by which the queues grow, in the servers that are still there. */
  QUEUE_GROWTH,

  /** The open requests of servers that have computed no token for a minute. */
  HUNG_REQUESTS,

  /** The servers that only prefill or only decode. */
  SPLIT_SERVERS,

  /** The engines of all servers. Each has its own slots. */
  ENGINES;

  private final Optional<Weight> weight;
  private final List<Metric> metrics;

  /**
   * A metric of an application in Prometheus.
   *
   * @param key last part of the configuration key {@code optimizer.series.KEY}, which renames it
   * @param defaultName name that the Productify exporters use
   * @param counter whether its rate is wanted instead of its value
   * @param meaning description for the reference page
   */
  public record Metric(String key, String defaultName, boolean counter, String meaning) {}

  /**
   * The weight of a series in the demand.
   *
   * @param key last part of the configuration key {@code optimizer.weight.KEY}, which changes it
   * @param defaultValue demand units for one unit of the series
   * @param meaning description for the reference page
   */
  public record Weight(String key, double defaultValue, String meaning) {}

  Series(Metric... metrics) {
    this.weight = Optional.empty();
    this.metrics = List.of(metrics);
  }

  Series(Weight weight, Metric... metrics) {
    this.weight = Optional.of(weight);
    this.metrics = List.of(metrics);
  }

  private static Metric counter(String key, String defaultName, String meaning) {
    return new Metric(key, defaultName, true, meaning);
  }

  private static Metric gauge(String key, String defaultName, String meaning) {
    return new Metric(key, defaultName, false, meaning);
  }

  private static Weight weight(String key, double defaultValue, String meaning) {
    return new Weight(key, defaultValue, meaning);
  }

  /** Returns the one gauge or counter that the series is read from, or the two counters. */
  public List<Metric> metrics() {
    return metrics;
  }

  /** Returns the weight in the demand; empty for a series that adds nothing to it. */
  public Optional<Weight> weight() {
    return weight;
  }

  /** Returns the default series: those that an application exports itself. */
  public static List<Series> exported() {
    return Arrays.stream(values()).filter(series -> !series.metrics.isEmpty()).toList();
  }

  /** Returns the metrics of all series. */
  public static Stream<Metric> allMetrics() {
    return Arrays.stream(values()).flatMap(series -> series.metrics.stream());
  }
}
