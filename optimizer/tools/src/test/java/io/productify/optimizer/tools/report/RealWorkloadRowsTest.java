package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.prometheus.PrometheusFleet;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.tools.Outcome;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three Deployments whose loads have other names or are missing, on a real store. */
@Tag("real-prometheus")
class RealWorkloadRowsTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final int SCRAPE_SECONDS = 60;
  private static final int SECONDS = 74 * 3600;

  private final RemoteWrite series = new RemoteWrite(NOW);

  private void gauge(String name, double value) {
    for (long ago = SECONDS; ago > 0; ago -= SCRAPE_SECONDS) {
      series.scraped(name, NOW.getEpochSecond() - ago, value);
    }
  }

  /** Counts a daily wave, with a noise of each quarter of an hour that the seed draws. */
  private void counter(String name, long seed, double mean) {
    double sum = 0;
    for (long ago = SECONDS; ago > 0; ago -= SCRAPE_SECONDS) {
      double noise = 1 + 0.1 * new SplittableRandom(seed + ago / 900).nextDouble(-1, 1);
      sum +=
          SCRAPE_SECONDS * mean * noise * (1 + 0.6 * Math.sin(2 * Math.PI * (double) ago / 86_400));
      series.scraped(name, NOW.getEpochSecond() - ago, sum);
    }
  }

  /** Writes four pods that use a tenth of their core, and returns the labels of the first. */
  private String deployment(String name, long seed) {
    gauge(
        "kube_deployment_status_replicas_available{namespace=prod,deployment=%s}".formatted(name),
        4);
    List<String> pods =
        Stream.of("bbbbb", "ccccc", "ddddd", "fffff")
            .map(end -> "namespace=prod,pod=%s-6d4f8b7c9d-%s".formatted(name, end))
            .toList();
    for (String pod : pods) {
      gauge(
          "kube_pod_owner{%s,owner_kind=ReplicaSet,owner_name=%s-6d4f8b7c9d}".formatted(pod, name),
          1);
      gauge(
          "kube_pod_container_resource_requests{%s,container=app,resource=cpu}".formatted(pod), 1);
      counter("container_cpu_usage_seconds_total{%s,container=app}".formatted(pod), seed, 0.1);
    }
    return pods.get(0);
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void aLoadIsMatchedByItsPodsOrByCpuAndAWorkloadWithoutOneHasItsCpu(
      Store store, @TempDir Path directory) throws IOException, InterruptedException {
    counter(
        "http_requests_total{app=store,code=200,%s}".formatted(deployment("api", 1000)), 1000, 40);
    deployment("worker", 2000);
    counter("rabbitmq_queue_messages_acked_total{queue=orders}", 2000, 20);
    gauge("rabbitmq_queue_messages{queue=orders}", 10);
    deployment("pricing", 3000);

    try (RealPrometheus prometheus = RealPrometheus.receiving(store, directory)) {
      series.to(prometheus);
      Outcome report =
          Outcome.of(
              List.of(
                  "report",
                  "--prometheus",
                  prometheus.url(),
                  "--to=" + NOW,
                  "--queries-per-second=1000",
                  "--json",
                  "--out=" + directory));

      assertThat(new ObjectMapper().readTree(report.out()).findParents("verdict"))
          .as("%s", report)
          .allMatch(row -> row.at("/planned/likely_saved_hours_per_week").asDouble() == 2 * 168)
          .allMatch(row -> Math.abs(row.at("/use/cpu_percent").asDouble() - 10) < 0.5)
          .extracting(row ->
              row.path("name").asText()
                  + " "
                  + row.path("load").asText()
                  + " "
                  + row.path("matched").asText())
          .containsExactlyInAnyOrder(
              "prod/api prod/http:store by the owner of its pods",
              "prod/worker rabbitmq:orders by its CPU, which follows this load",
              "prod/pricing cpu by its pods");
    }
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void evictedPodsHaveNoSizeAndAnIdleSidecarAddsNoRoom(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    gauge("kube_deployment_status_replicas_available{namespace=prod,deployment=api}", 4);
    for (char end : "bcdfghjkl".toCharArray()) {
      String pod = "namespace=prod,pod=api-6d4f8b7c9d-bbbb" + end;
      String request = "kube_pod_container_resource_requests{%s,container=%s,resource=cpu}";
      boolean evicted = end > 'f';
      gauge("kube_pod_owner{%s,owner_kind=ReplicaSet,owner_name=api-6d4f8b7c9d}".formatted(pod), 1);
      gauge(request.formatted(pod, "app"), evicted ? 8 : 1);
      if (!evicted) {
        gauge(request.formatted(pod, "proxy"), 1);
        counter("container_cpu_usage_seconds_total{%s,container=app}".formatted(pod), 1, 0.42);
        counter("container_cpu_usage_seconds_total{%s,container=proxy}".formatted(pod), 1, 0);
      }
    }

    try (RealPrometheus prometheus = RealPrometheus.receiving(store, directory)) {
      series.to(prometheus);
      Vertx vertx = Vertx.vertx();
      try (PrometheusFleet fleet =
          new PrometheusFleet(
              QueryApi.Connector.http(vertx, () -> {}),
              new PrometheusSettings(
                  new Endpoint(
                      prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
                  new WindowSettings(15, 10, 3600),
                  SeriesSettings.defaults()),
              1000)) {
        Workload.Spec spec = fleet.spec(fleet.workloads(NOW).get(0), NOW);

        assertThat(spec.cores()).isEqualTo(2);
        assertThat(spec.usableCores()).isEqualTo(1);
      } finally {
        vertx.closeAndAwait();
      }
    }
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void aProxyWhoseCpuFollowsARouteIsNotTakenForItsBackend(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    counter(
        "kong_http_requests_total{service=httproute.prod.front.0,code=200,%s}"
            .formatted(deployment("gateway", 1000)),
        1000,
        40);
    deployment("api", 1000);

    try (RealPrometheus prometheus = RealPrometheus.receiving(store, directory)) {
      series.to(prometheus);
      Outcome report =
          Outcome.of(
              List.of(
                  "report",
                  "--prometheus",
                  prometheus.url(),
                  "--to=" + NOW,
                  "--queries-per-second=1000",
                  "--json",
                  "--out=" + directory));

      assertThat(new ObjectMapper().readTree(report.out()).findParents("verdict"))
          .extracting(row -> row.path("name").asText() + " " + row.path("load").asText())
          .containsExactlyInAnyOrder("prod/api kong:httproute.prod.front.0", "prod/gateway cpu");
    }
  }
}
