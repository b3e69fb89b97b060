package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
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
      PatchedDeployment shop = new PatchedDeployment(plane, "shop");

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
