package io.productify.e2e.stand;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.parts.PrometheusServer;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Tells Prometheus every second which replicas Nomad has registered. Debian builds Prometheus
 * without {@code nomad_sd_configs}, which would do this.
 */
final class Discovery implements AutoCloseable {
  private static final String METRICS_TAG = "metrics=";

  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final NomadAgent nomad;
  private final PrometheusServer prometheus;
  private final List<Map<String, String>> fixed;
  private final String suffix;
  private final Set<String> lost = ConcurrentHashMap.newKeySet();
  private List<Map<String, String>> told = List.of();

  /**
   * Starts it; the fixed targets are scraped too.
   *
   * @param suffix the end of the names of the services that are scraped
   */
  Discovery(
      NomadAgent nomad,
      PrometheusServer prometheus,
      List<Map<String, String>> fixed,
      String suffix) {
    this.suffix = suffix;
    this.nomad = nomad;
    this.prometheus = prometheus;
    this.fixed = List.copyOf(fixed);
    var _ = clock.scheduleWithFixedDelay(this::refresh, 0, 1, TimeUnit.SECONDS);
  }

  /** Returns the labels of a target on this machine. */
  static Map<String, String> target(String job, int port) {
    return Map.of("job", job, "__address__", "127.0.0.1:" + port);
  }

  /** Takes some replicas of a job out of the scrape. They go on serving. */
  void lose(JobFile job, int count) {
    replicas(job.namespace(), job.name()).stream()
        .limit(count)
        .forEach(target -> lost.add(Objects.requireNonNull(target.get("__address__"))));
  }

  private void refresh() {
    List<Map<String, String>> found = new ArrayList<>(fixed);
    try {
      for (JsonNode namespace : nomad.get("/v1/services?namespace=*")) {
        for (JsonNode service : namespace.path("Services")) {
          String name = service.path("ServiceName").asText();
          if (name.endsWith(suffix)) {
            found.addAll(replicas(namespace.path("Namespace").asText(), name));
          }
        }
      }
    } catch (UncheckedIOException e) {
      // The old targets stay until Nomad answers again.
      return;
    }
    found.removeIf(target -> lost.contains(target.get("__address__")));
    if (!found.equals(told)) {
      prometheus.discover(found);
      told = found;
    }
  }

  private List<Map<String, String>> replicas(String namespace, String service) {
    List<Map<String, String>> replicas = new ArrayList<>();
    for (JsonNode replica : nomad.get("/v1/service/" + service + "?namespace=" + namespace)) {
      replicas.add(
          Map.ofEntries(
              Map.entry("job", service),
              Map.entry("namespace", namespace),
              Map.entry("__address__", "127.0.0.1:" + replica.path("Port").asInt()),
              Map.entry("__metrics_path__", metricsPath(replica))));
    }
    return replicas;
  }

  /** A tag of the service may name it. */
  private static String metricsPath(JsonNode replica) {
    for (JsonNode tag : replica.path("Tags")) {
      if (tag.asText().startsWith(METRICS_TAG)) {
        return tag.asText().substring(METRICS_TAG.length());
      }
    }
    return "/actuator/prometheus";
  }

  @Override
  public void close() {
    clock.shutdown();
  }
}
