package io.productify.e2e.parts;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.LongToDoubleFunction;

/**
 * Eight days of a Deployment in the namespace {@code default}, as kube-state-metrics, cAdvisor and
 * Traefik tell them. Its four pods have the container {@code server}, and its load is a daily wave.
 *
 * @param peakRate the requests per second of one pod at the top of the wave
 * @param size the requests of the container, by the seconds before the end
 * @param further constant series of each pod, written as {@code metric,label=value}
 */
public record SizedHistory(
    String name, double peakRate, Use use, LongFunction<Size> size, Map<String, Double> further) {

  public static final int PODS = 4;

  private static final long SECONDS = Duration.ofDays(8).toSeconds();
  private static final int SCRAPE_SECONDS = 60;

  /** What one pod uses. */
  public record Use(double idleCores, double coresOfARequest, double bytes) {}

  /** The requests of a container. */
  public record Size(double cores, double bytes) {}

  /** Writes it up to a time, and for half an hour more. */
  public void write(PrometheusServer prometheus, Instant end)
      throws IOException, InterruptedException {
    SampleWriter writer = new SampleWriter(prometheus.address());
    // The key has the metric and its labels, and the value is by the seconds before the end.
    Map<String, LongToDoubleFunction> series = new HashMap<>();
    String proxied = ",service=%s,code=200,protocol=http,job=traefik,instance=a".formatted(name);
    series.put("traefik_service_requests_total" + proxied, ago -> PODS * requests(ago));
    series.put(
        "traefik_service_request_duration_seconds_count" + proxied, ago -> PODS * requests(ago));
    series.put(
        "traefik_service_request_duration_seconds_sum" + proxied,
        ago -> 0.05 * PODS * requests(ago));
    series.put(
        "kube_deployment_status_replicas_available,namespace=default,deployment=" + name,
        _ -> PODS);
    for (String ending : List.of("bbbbb", "ccccc", "ddddd", "fffff")) {
      String pod = ",namespace=default,pod=%s-6d4f8b7c9d-%s".formatted(name, ending);
      String container = pod + ",container=server";
      series.put(
          "kube_pod_owner%s,owner_kind=ReplicaSet,owner_name=%s-6d4f8b7c9d".formatted(pod, name),
          _ -> 1);
      series.put(
          "container_cpu_usage_seconds_total" + container,
          ago -> use.idleCores * (double) (SECONDS - ago) + use.coresOfARequest * requests(ago));
      series.put("container_memory_working_set_bytes" + container, _ -> use.bytes);
      series.put(
          "kube_pod_container_resource_requests,resource=cpu" + container,
          ago -> size.apply(ago).cores);
      series.put(
          "kube_pod_container_resource_requests,resource=memory" + container,
          ago -> size.apply(ago).bytes);
      further.forEach((key, value) -> series.put(key + pod, _ -> value));
    }
    series.forEach((key, value) -> {
      String[] metricAndLabels = key.split(",", 2);
      SampleWriter.Series written = writer.series(metricAndLabels[0], metricAndLabels[1]);
      for (long ago = SECONDS; ago > -1800; ago -= SCRAPE_SECONDS) {
        written.add(end.getEpochSecond() - ago, value.applyAsDouble(ago));
      }
    });
    writer.write();
  }

  /**
   * Returns the requests that a pod has had: the integral of a wave from a fifth of the peak up.
   */
  private double requests(long ago) {
    double radians = 2 * Math.PI / Duration.ofDays(1).toSeconds();
    double age = (double) (SECONDS - ago);
    return peakRate * (0.6 * age - 0.4 * Math.sin(radians * age) / radians);
  }
}
