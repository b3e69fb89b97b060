package io.productify.e2e.kubernetes;

import com.sun.net.httpserver.HttpServer;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.e2e.process.LocalServer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Exports the counters that Istio would have for some workloads. Their load is a function of time,
 * and requests beyond the capacity of the ready pods fail.
 */
public final class Mesh implements AutoCloseable {

  /** Requests per second that a pod serves. */
  public static final double CAPACITY = 10;

  private static final String SERIES =
      "istio_requests_total{reporter=\"destination\",destination_workload=\"%s\",destination_workload_namespace=\"%s\",response_code=\"%s\"} %s\n";

  private final HttpServer server;
  private final Map<Workload, Traffic> traffic = new ConcurrentHashMap<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Api api;
  private volatile Map<String, Json> deployments = Map.of();

  /** The totals of a workload. */
  public record Totals(double requests, double failed) {}

  private record Traffic(ToDoubleFunction<Instant> rate, Instant until, Totals totals) {}

  /**
   * @param period time between two looks at the pods
   */
  Mesh(Api api, Duration period) {
    this.api = api;
    server = LocalServer.exporting(this::metrics);
    var _ = thread.scheduleWithFixedDelay(this::look, 0, period.toMillis(), TimeUnit.MILLISECONDS);
  }

  int port() {
    return server.getAddress().getPort();
  }

  /** From now on a Deployment gets this load, in requests per second. */
  public void load(Workload workload, ToDoubleFunction<Instant> rate) {
    advance();
    traffic.compute(
        workload,
        (any, old) ->
            new Traffic(rate, Instant.now(), old == null ? new Totals(0, 0) : old.totals()));
  }

  /** Tells whether a pod of a Deployment is known to be ready. */
  boolean sees(Workload workload) {
    return status(workload).number("readyReplicas") > 0;
  }

  private Json status(Workload workload) {
    return deployments.getOrDefault(workload.namespace() + "/" + workload.name(), Json.parse(""));
  }

  public Totals totals(Workload workload) {
    advance();
    return Objects.requireNonNull(traffic.get(workload)).totals();
  }

  private void look() {
    try {
      Map<String, Json> found = new HashMap<>();
      for (Json one : api.get("/apis/apps/v1/deployments?resourceVersion=0").list("items")) {
        found.put(
            one.text("metadata/namespace") + "/" + one.text("metadata/name"), one.at("status"));
      }
      advance();
      deployments = found;
    } catch (Failure e) {
      // The pods stay as they were last seen.
    }
  }

  private synchronized void advance() {
    Instant now = Instant.now();
    traffic.replaceAll((workload, old) -> {
      Json status = status(workload);
      double seconds = Math.max(0, Duration.between(old.until(), now).toNanos() / 1e9);
      double rate = old.rate().applyAsDouble(now);
      double excess = Math.max(0, rate - CAPACITY * status.number("readyReplicas"));
      Totals sum = old.totals();
      return new Traffic(
          old.rate(),
          now,
          new Totals(sum.requests() + rate * seconds, sum.failed() + excess * seconds));
    });
  }

  private String metrics() {
    advance();
    StringBuilder text = new StringBuilder();
    traffic.forEach((workload, one) -> {
      Totals sum = one.totals();
      text.append(
          SERIES.formatted(
              workload.name(),
              workload.namespace(),
              200,
              (long) (sum.requests() - sum.failed() + 0.5)));
      text.append(
          SERIES.formatted(workload.name(), workload.namespace(), 503, (long) sum.failed()));
    });
    return text.toString();
  }

  @Override
  public void close() {
    thread.shutdownNow();
    server.stop(0);
  }
}
