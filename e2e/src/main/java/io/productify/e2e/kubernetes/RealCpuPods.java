package io.productify.e2e.kubernetes;

import io.productify.e2e.parts.Claims;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.time.Duration;

/**
 * {@code make e2e PLATFORM=cpu}: real pods are scaled by their CPU alone, while a client sends
 * requests. The cluster has no kube-state-metrics, so neither readiness nor limits have series.
 */
public final class RealCpuPods {

  /** A request takes 10 ms of CPU, so a pod is full at 10 requests per second. */
  private static final String BURNING =
      """
      {'spec':{'template':{'spec':{'containers':[{'name':'server','image':'localhost/productify/service:test',
        'args':['-listen=:8000','-workers=4','-queue=20','-cpu=10ms'],
        'resources':{'requests':{'cpu':'100m','memory':'32Mi'},'limits':{'cpu':'100m'}},
        'readinessProbe':{'tcpSocket':{'port':8000},'periodSeconds':2},
        'lifecycle':{'preStop':{'sleep':{'seconds':8}}}}]}}}}
      """;

  /** At the ceiling of 70 %, with the headroom of the first two days. */
  private static final double RATE_OF_A_POD = 10 * 0.7 * 0.9;

  private static final double LOW = 10;
  private static final double HIGH = 40;
  private static final double ERROR_BUDGET = 0.001;

  private RealCpuPods() {}

  public static void main(String[] arguments) {
    Scene scene = new Scene(Parts.fromSystemProperties(), "cpu-pods");
    Claims.exitAfter(scene, () -> play(scene));
  }

  private static Claims play(Scene scene) {
    RealNode node = new RealNode(scene);
    ControlPlane plane = node.plane;
    plane.api.patch("/apis/apps/v1/namespaces/default/deployments/shop", BURNING);
    node.kubectl("rollout status deployment/shop");
    Workload shop = new Workload(plane.api, "default", "Deployment", "shop").awaitReady(4);
    Shoppers shoppers = scene.own(new Shoppers(shop, LOW, RATE_OF_A_POD));
    plane
        .helm(
            "install", "--wait --set prometheusUrl=http://prometheus.monitoring:9090,timezone=UTC")
        .orThrow();
    shop.autoscale("maxReplicas: 20, load: {name: cpu, maxCpuUtilization: 70}");
    Await.until("a warm pod", () -> plane.api.get(shop.resource()).has("status/cpuPercent"));
    System.out.println(
        node.kubectl(
            "-n productify exec deploy/productify-optimizer -- /opt/optimizer/optimizer doctor --load cpu"
                + " --namespace default --app shop"));

    shoppers.judge("rise", ERROR_BUDGET, () -> shoppers.play(Duration.ofMinutes(4), HIGH));
    shoppers.judge("peak", ERROR_BUDGET, () -> shoppers.play(Duration.ofMinutes(2), HIGH));
    System.out.println(node.kubectl("get pfy -o wide"));
    shoppers.claims.expect(
        shop.replicas() >= HIGH / 7, "the pods are below their ceiling at the peak");
    shoppers.judgeFall(
        "fall",
        ERROR_BUDGET,
        () -> {
          shoppers.play(Duration.ofSeconds(30), LOW);
          Await.until(
              "the count of the low load", Await.LIMIT.multipliedBy(2), () -> shop.replicas() <= 4);
          shoppers.play(Duration.ofSeconds(30), LOW);
        });
    System.out.println(node.kubectl("get pfy -o wide"));
    return shoppers.claims;
  }
}
