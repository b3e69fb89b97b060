package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real ReplicaSet removes the pods that a real Prometheus shows to be the least busy. */
@Tag("kubernetes")
class DeletionCostTest {

  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "kubernetes-costs");

  private static Installation cluster;

  @BeforeAll
  static void start() {
    cluster = new Installation(SCENE, Duration.ofSeconds(15), Map.of());
    cluster.plane.helm("upgrade", "--reuse-values --set podDeletionCost.enabled=true").orThrow();
    Json args =
        cluster
            .api
            .get("/apis/apps/v1/namespaces/productify/deployments/productify-controller")
            .list("spec/template/spec/containers")
            .get(0)
            .at("args");
    assertThat(args.toString()).contains("--pod-deletion-cost");
    cluster.startController("--interval=1s", "--pod-deletion-cost").awaitLead();
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  private static List<String> pods(String name) {
    return cluster.api.get(PODS + "?labelSelector=app%3D" + name).list("items").stream()
        .filter(pod -> !pod.has("metadata/deletionTimestamp"))
        .map(pod -> pod.text("metadata/name"))
        .toList();
  }

  /**
   * Of eight pods, the first is not measured, and the second has a cost from its user. The CPU of
   * the others rises with their index, and the open requests of a model fall.
   *
   * @param inAQuietZone below 0 if each pod has a zone of its own
   */
  @ParameterizedTest
  @CsvSource({
    "shop, false, 0, 6, 7",
    "chat, true, 0, 2, 3",
    "zoned, false, 2, 3, 7",
    "spread, false, -1, 6, 7"
  })
  void theLeastBusyPodsGoFirstButNotTheLastOfAZone(
      String name, boolean model, int inAQuietZone, int third, int fourth) throws Exception {
    Workload workload = cluster.deployment(name).create(8, 0).awaitReady(8);
    List<String> pods = pods(name);
    cluster.api.patch(
        PODS + "/" + pods.get(1),
        "{'metadata':{'annotations':{'controller.kubernetes.io/pod-deletion-cost':'5'}}}");
    for (int i = 0; i < pods.size(); i++) {
      cluster.api.patch(
          PODS + "/" + pods.get(i),
          "{'metadata':{'labels':{'topology.kubernetes.io/zone':'%s'}}}"
              .formatted(
                  inAQuietZone < 0
                      ? "own-" + i
                      : i >= 2 && i < 2 + inAQuietZone ? "quiet" : "busy"));
    }
    SampleWriter writer = new SampleWriter(cluster.prometheus.address());
    long now = Instant.now().getEpochSecond();
    for (int i = 1; i < pods.size(); i++) {
      String labels = "namespace=default,container=server,pod=" + pods.get(i);
      SampleWriter.Series cpu = writer.series("container_cpu_usage_seconds_total", labels);
      SampleWriter.Series running = writer.series("vllm:num_requests_running", labels);
      SampleWriter.Series waiting = writer.series("vllm:num_requests_waiting", labels);
      for (int second = 0; second < 1200; second += 15) {
        cpu.add(now - 120 + second, 0.1 * i * second);
        if (model) {
          running.add(now - 120 + second, 32);
          waiting.add(now - 120 + second, 10 - i);
        }
      }
    }
    writer.write();

    workload.autoscale("static: {numServers: 4}");
    Await.until("the scale-down", () -> pods(name).size() == 4);

    assertThat(pods(name))
        .containsExactly(pods.get(0), pods.get(1), pods.get(third), pods.get(fourth));
  }
}
