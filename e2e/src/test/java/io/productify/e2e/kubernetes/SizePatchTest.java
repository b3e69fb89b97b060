package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.parts.SizedHistory;
import io.productify.e2e.process.FreePorts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The report reads a real Prometheus, and a shell gives its patch to a real API server. */
@Tag("kubernetes")
class SizePatchTest {

  private static final String MANIFESTS =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 0
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers:
              - {name: logs, image: logs}
              - {name: server, image: shop, resources: {requests: {cpu: 2, memory: 1Gi}, limits: {cpu: 3, memory: 2Gi}}}
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: front}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
        minReplicas: 4
        maxReplicas: 10
        metrics:
          - {type: Pods, pods: {metric: {name: sessions}, target: {type: AverageValue, averageValue: 50}}}
          - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
      """;

  private static final String HPA = "kube_horizontalpodautoscaler_%s,horizontalpodautoscaler=front";

  private static final String CRON_JOB =
      """
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: backup}
      spec:
        schedule: "0 3 * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - {name: dump, image: dump, resources: {requests: {cpu: 2, memory: 1Gi}}}
      """;

  /** Each run takes half an hour, with 0.4 cores and 400 MiB. */
  private static void writeDailyRuns(PrometheusServer prometheus, Instant end) throws Exception {
    SampleWriter writer = new SampleWriter(prometheus.address());
    for (int day = 0; day < 9; day++) {
      long start = end.minus(Duration.ofHours(24L * day + 5)).getEpochSecond();
      String pod = "namespace=default,pod=backup-%d-bbbbb".formatted(start / 60);
      String dump = pod + ",container=dump";
      String requests = "kube_pod_container_resource_requests";
      SampleWriter.Series cpu = writer.series("container_cpu_usage_seconds_total", dump);
      SampleWriter.Series memory = writer.series("container_memory_working_set_bytes", dump);
      SampleWriter.Series cores = writer.series(requests, dump + ",resource=cpu");
      SampleWriter.Series bytes = writer.series(requests, dump + ",resource=memory");
      for (long age = 0; age < 1800; age += 60) {
        cpu.add(start + age, 0.4 * (double) age);
        memory.add(start + age, 400 << 20);
        cores.add(start + age, 2);
        bytes.add(start + age, 1 << 30);
      }
      writer
          .series("kube_pod_owner", pod + ",owner_kind=Job,owner_name=backup-" + start / 60)
          .add(end.getEpochSecond() - 300, 1);
    }
    writer.write();
  }

  @Test
  void aCronJobGetsTheSizeOfItsRuns() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "kubernetes-job-size")) {
      ControlPlane plane = new ControlPlane(scene);
      plane.apply(CRON_JOB).orThrow();
      PrometheusServer prometheus =
          PrometheusServer.start(scene, "prometheus", FreePorts.next(), Duration.ofSeconds(60));
      Instant end = Instant.now().truncatedTo(ChronoUnit.HOURS);
      writeDailyRuns(prometheus, end.plusSeconds(60));

      new PatchedWorkload(plane, "backup").follow(prometheus, end);

      Json dump =
          plane
              .api
              .get("/apis/batch/v1/namespaces/default/cronjobs/backup")
              .list("spec/jobTemplate/spec/template/spec/containers")
              .getFirst();
      assertThat(dump.text("resources/requests/cpu")).as("0.4 cores are 80 %").isEqualTo("500m");
      assertThat(dump.text("resources/requests/memory")).isEqualTo("460Mi");
    }
  }

  @Test
  void aPatchStopsAtAnHpaThatNoSeriesShows() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "kubernetes-unseen-hpa")) {
      ControlPlane plane = new ControlPlane(scene);
      plane.apply(MANIFESTS).orThrow();
      PrometheusServer prometheus =
          PrometheusServer.start(scene, "prometheus", FreePorts.next(), Duration.ofSeconds(60));
      Instant end = Instant.now().truncatedTo(ChronoUnit.MINUTES);
      new SizedHistory(
              "shop",
              40,
              new SizedHistory.Use(0.02, 0.01, 400 << 20),
              _ -> new SizedHistory.Size(2, 1 << 30),
              Map.of())
          .write(prometheus, end);
      PatchedWorkload shop = new PatchedWorkload(plane, "shop");
      Json change = shop.advice(prometheus, end);

      assertThat(shop.apply(change).awaitExit()).hasValue(1);
      assertThat(shop.containers().getLast().text("resources/requests/memory")).isEqualTo("1Gi");

      plane
          .apply(MANIFESTS.replace("Deployment, name: shop", "Deployment, name: shop-api"))
          .orThrow();
      shop.apply(change).awaitSuccess();
      assertThat(shop.containers())
          .anyMatch(each -> each.text("resources/requests/memory").equals("460Mi"));
    }
  }

  @Test
  void thePatchChangesTheRequestsAndTheTargetOfTheHpaAndNothingElse() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "kubernetes-size")) {
      ControlPlane plane = new ControlPlane(scene);
      plane.apply(MANIFESTS).orThrow();
      PrometheusServer prometheus =
          PrometheusServer.start(scene, "prometheus", FreePorts.next(), Duration.ofSeconds(60));
      Instant end = Instant.now().truncatedTo(ChronoUnit.MINUTES);
      new SizedHistory(
              "shop",
              40,
              new SizedHistory.Use(0.02, 0.01, 400 << 20),
              _ -> new SizedHistory.Size(2, 1 << 30),
              Map.of(
                  HPA.formatted("info")
                      + ",scaletargetref_kind=Deployment,scaletargetref_name=shop",
                  1.0,
                  HPA.formatted("spec_min_replicas"),
                  4.0,
                  HPA.formatted("spec_max_replicas"),
                  10.0,
                  HPA.formatted("spec_target_metric")
                      + ",metric_name=cpu,metric_target_type=utilization",
                  50.0))
          .write(prometheus, end);
      PatchedWorkload shop = new PatchedWorkload(plane, "shop");

      Json change = shop.follow(prometheus, end);

      Json server =
          shop.containers().stream()
              .filter(each -> each.text("name").equals("server"))
              .findAny()
              .orElseThrow();
      double cores = change.list("containers").getFirst().decimal("after/cores").orElseThrow();
      assertThat(cores).isLessThan(0.6);
      assertThat(shop.containers())
          .extracting(each -> each.text("name"))
          .containsExactly("logs", "server");
      assertThat(server.text("resources/requests/cpu")).isEqualTo(Math.round(1000 * cores) + "m");
      assertThat(server.text("resources/requests/memory"))
          .as("400 MiB and 15 %")
          .isEqualTo("460Mi");
      assertThat(server.text("resources/limits/cpu")).isEqualTo("3");
      assertThat(server.text("resources/limits/memory")).isEqualTo("2Gi");
      Json hpa =
          plane.api.get("/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/front");
      assertThat(hpa.list("spec/metrics"))
          .hasSize(2)
          .anyMatch(metric -> metric.text("pods/metric/name").equals("sessions"))
          .anySatisfy(metric ->
              assertThat(metric.number("resource/target/averageUtilization")).isBetween(55L, 70L));
      assertThat((double) hpa.number("spec/maxReplicas") * cores)
          .as("room for the 10 cores of today")
          .isGreaterThanOrEqualTo(10);
    }
  }
}
