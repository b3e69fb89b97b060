package io.productify.e2e.parts;

import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.process.LocalServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;

/**
 * Serves the metrics of applications under load, and those of Nomad about their allocations, for
 * Prometheus to scrape.
 */
public final class LoadExporter implements AutoCloseable {

  /** One replica has 500 MHz, at 0.001 a MHz; a request is 0.1 s of work, at 0.05 a second. */
  public static final double REQUESTS_PER_SECOND_PER_REPLICA = 100;

  /** Nomad has no metric of rejected allocations: an operator names one. */
  public static final String REJECTED = "cluster_rejected_allocations";

  private static final double CPU_MHZ = 500;
  private static final double MEMORY_BYTES = 256 << 20;
  private static final double RESPONSE_SECONDS = 0.1;
  private static final String PENDING = "pfy_activator_pending_requests";

  /** Metrics of an application without a queue, a login and an activator: all are 0. */
  private static final List<String> UNUSED =
      List.of(
          "pfy_executor_queue_all_total",
          "pfy_executor_queue_processed_total",
          "pfy_executor_queue_waiting",
          "pfy_executor_queue_process_time_seconds_sum",
          "pfy_executor_queue_process_time_seconds_count",
          "pfy_authentication_awaiting_users",
          PENDING);

  private final HttpServer server;
  private final Map<String, LongToDoubleFunction> series = new TreeMap<>();

  /** Serves on a free port of the loopback interface. */
  public LoadExporter() {
    rejected(0);
    set("nomad_nomad_job_summary_queued{task_group=\"web\"}", 0);
    set("nomad_nomad_job_summary_failed{task_group=\"web\"}", 0);
    server = LocalServer.exporting(this::text);
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** The application answers so many requests a second from now on, each in 0.1 s. */
  public void load(GroupId group, double requestsPerSecond) {
    load(group, requestsPerSecond, RESPONSE_SECONDS);
  }

  /** The application answers so many requests a second from now on, each in so many seconds. */
  public synchronized void load(GroupId group, double requestsPerSecond, double responseSeconds) {
    String labels = app(group);
    count("pfy_total_requests" + labels, requestsPerSecond);
    count("pfy_response_time_seconds_count" + labels, requestsPerSecond);
    count("pfy_response_time_seconds_sum" + labels, responseSeconds * requestsPerSecond);
    UNUSED.forEach(name -> set(name + labels, 0));
  }

  private void count(String name, double perSecond) {
    long since = System.currentTimeMillis();
    double before = series.getOrDefault(name, millis -> 0).applyAsDouble(since);
    series.put(name, millis -> before + perSecond * (millis - since) / 1000);
  }

  /** An activator holds back so many requests, because no replica runs. */
  public void pending(GroupId group, int requests) {
    set(PENDING + app(group), requests);
  }

  private static String app(GroupId group) {
    return "{app=\"" + group.job() + "\"}";
  }

  /** So many allocations of the group run. */
  public synchronized void replicas(GroupId group, long replicas) {
    String id = "{alloc_id=\"" + group.job() + "/";
    series.keySet().removeIf(name -> name.contains(id));
    for (long i = 0; i < replicas; i++) {
      String labels = id + i + "\",task_group=\"" + group.group() + "\",task=\"server\"}";
      set("nomad_client_allocs_cpu_allocated" + labels, CPU_MHZ);
      set("nomad_client_allocs_memory_allocated" + labels, MEMORY_BYTES);
    }
  }

  /** So many allocations of all groups "web" use this share of their processor, percent. */
  public synchronized void cpu(int allocations, int percent) {
    for (int i = 0; i < allocations; i++) {
      String labels = "{alloc_id=\"measured-" + i + "\",task_group=\"web\",task=\"server\"}";
      set("nomad_client_allocs_cpu_allocated" + labels, CPU_MHZ);
      set("nomad_client_allocs_cpu_total_ticks" + labels, percent * CPU_MHZ / 100);
    }
  }

  /** The cluster has rejected so many allocations of the groups "web". */
  public void rejected(int allocations) {
    set(REJECTED + "{task_group=\"web\"}", allocations);
  }

  private synchronized void set(String name, double value) {
    series.put(name, millis -> value);
  }

  /** The load carries its own time, so that a late scrape changes no rate. */
  private synchronized String text() {
    StringBuilder text = new StringBuilder();
    long now = System.currentTimeMillis();
    series.forEach((name, value) ->
        text.append(
            name
                + " "
                + value.applyAsDouble(now)
                + (name.startsWith("pfy_") ? " " + now : "")
                + "\n"));
    return text.toString();
  }

  /** Returns the samples of each coming second, for {@link PrometheusServer#holding}. */
  public synchronized String future(Duration length) {
    StringBuilder text = new StringBuilder();
    long first = System.currentTimeMillis() / 1000 + 1;
    series.forEach((name, value) -> {
      for (long second = first; second < first + length.toSeconds(); second++) {
        text.append(name + " " + value.applyAsDouble(1000 * second) + " " + second + "\n");
      }
    });
    return text + "# EOF\n";
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
