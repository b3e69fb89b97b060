package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.Claims;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code make e2e PLATFORM=replicas}: real pods are scaled by their CPU at a steady load, with
 * kube-state-metrics. A release adds an idle sidecar while the old pods drain, and then containers
 * restart.
 */
public final class RealReplicas {

  private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/shop";

  /**
   * It is full at 10 requests per second, burns CPU while it starts, and drains for four minutes.
   */
  private static final String SERVER =
      """
      {'name':'server','image':'localhost/productify/service:test',
       'args':['-listen=:8000','-workers=4','-queue=20','-cpu=10ms','-busy=20s','-warm-up=20s'],
       'resources':{'requests':{'cpu':'100m','memory':'32Mi'},'limits':{'cpu':'100m'}},
       'readinessProbe':{'tcpSocket':{'port':8000},'periodSeconds':2},
       'lifecycle':{'preStop':{'sleep':{'seconds':240}}}}
      """;

  private static final String SIDECAR =
      """
      {'name':'proxy','image':'localhost/productify/service:test',
       'resources':{'requests':{'cpu':'50m'},'limits':{'cpu':'50m'}}}
      """;

  private static final double RATE = 16;

  /** At the ceiling of 70 %, with the headroom of the first two days. */
  private static final double RATE_OF_A_POD = 10 * 0.7 * 0.9;

  private static final double TOLERANCE = 1.3;

  private final RealNode node;
  private final Workload shop;
  private final Shoppers shoppers;

  private RealReplicas(Scene scene) {
    node = new RealNode(scene);
    node.startStateMetrics();
    release(SERVER);
    node.kubectl("set selector service shop app=shop,traffic=on");
    shop = new Workload(node.plane.api, "default", "Deployment", "shop").awaitReady(4);
    shoppers = scene.own(new Shoppers(shop, RATE, RATE_OF_A_POD));
    node.plane
        .helm(
            "install",
            "--wait --set prometheusUrl=http://prometheus.monitoring:9090,timezone=UTC,optimizer.resources.requests.cpu=100m")
        .orThrow();
    shop.autoscale("maxReplicas: 20, load: {name: cpu, maxCpuUtilization: 70}");
    Await.until("a warm pod", () -> node.plane.api.get(shop.resource()).has("status/cpuPercent"));
  }

  public static void main(String[] arguments) {
    Scene scene = new Scene(Parts.fromSystemProperties(), "replicas");
    Claims.exitAfter(scene, () -> new RealReplicas(scene).play());
  }

  private Claims play() {
    IntSummaryStatistics usual = judge("undisturbed", 3, () -> {});
    IntSummaryStatistics counts = judge("release", 4, () -> release(SERVER + "," + SIDECAR));
    counts.combine(judge("restarts", 2, this::restartTwo));
    shoppers.claims.expect(
        counts.getMax() <= TOLERANCE * usual.getMax()
            && TOLERANCE * counts.getMin() >= usual.getMin(),
        "the count stays near the undisturbed one");
    for (String metric :
        List.of("kube_pod_deletion_timestamp", "kube_pod_container_status_restarts_total")) {
      shoppers.claims.expect(
          !node.query("max_over_time(%s{namespace='default'}[10m]) > 0".formatted(metric))
              .isEmpty(),
          "Prometheus has " + metric);
    }
    return shoppers.claims;
  }

  /** Returns the counts of an event and of some minutes after it, in which no request may fail. */
  private IntSummaryStatistics judge(String name, int minutes, Runnable event) {
    List<Integer> counts =
        shoppers.judge(
            name,
            0,
            () -> {
              event.run();
              shoppers.play(Duration.ofMinutes(minutes), RATE);
            });
    System.out.println(node.kubectl("get pfy -o wide"));
    return counts.stream().mapToInt(Integer::intValue).summaryStatistics();
  }

  private void release(String containers) {
    node.plane.api.patch(
        DEPLOYMENT,
        "{'spec':{'strategy':{'rollingUpdate':{'maxSurge':3}},'template':{'metadata':{'labels':{'traffic':'on'}},'spec':{'terminationGracePeriodSeconds':250,'containers':[%s]}}}}"
            .formatted(containers));
    node.kubectl("rollout status deployment/shop");
  }

  /**
   * The pods leave the Service first, because no autoscaler saves the requests of a killed
   * container.
   */
  private void restartTwo() {
    List<Json> pods =
        node.plane.api.get("/api/v1/namespaces/default/pods").list("items").stream()
            .filter(pod -> !pod.has("metadata/deletionTimestamp"))
            .limit(2)
            .toList();
    String names =
        pods.stream().map(pod -> pod.text("metadata/name")).collect(Collectors.joining(" "));
    node.kubectl("label pod " + names + " traffic-");
    shoppers.play(Duration.ofSeconds(8), RATE);
    pods.forEach(pod -> node.kill(pod, "server"));
    node.kubectl("wait --for=condition=Ready=false pod " + names);
    node.kubectl("label pod " + names + " traffic=on");
  }
}
