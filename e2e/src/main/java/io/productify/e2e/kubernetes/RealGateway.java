package io.productify.e2e.kubernetes;

import io.productify.e2e.parts.Claims;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.time.Duration;

/**
 * {@code make e2e PLATFORM=gateway}: the label finds the load behind an HTTPRoute, and a client
 * judges a daily rise under an HPA alone and then assisted. A day has four minutes, so scrapes and
 * the HPA's window are shorter too.
 */
public final class RealGateway {
  private static final double NIGHT = 20;
  private static final double NOON = 100;
  private static final int MAX = 20;
  private static final String VALUES =
      """
      prometheusUrl: http://prometheus.monitoring:9090
      assist: {enabled: true}
      controller: {replicas: 1}
      optimizer:
        env: [{name: OPTIMIZER_DAY_SECONDS, value: '240'}, {name: OPTIMIZER_SCRAPE_INTERVAL_SECONDS, value: '5'}, {name: OPTIMIZER_TRAINING_WINDOW_MINUTES, value: '30'}]
      """;

  private final RealNode node;
  private final ControlPlane plane;
  private final Workload shop;
  private final Shoppers shoppers;

  private RealGateway(Scene scene) {
    node =
        new RealNode(
            scene,
            text ->
                text.replaceFirst("kubernetesIngress: .*", "kubernetesGateway: {}")
                    .replace("scrape_interval: 30s", "scrape_interval: 5s")
                    .replace("-warm-up=5s", "-warm-up=30s"));
    plane = node.plane;
    node.replaceTheIngressByAGateway();
    plane.helm("install", "--wait --values " + scene.write("values.yml", VALUES)).orThrow();
    shop = new Workload(plane.api, "default", "Deployment", "shop").awaitReady(4);
    shoppers = scene.own(new Shoppers(shop, NIGHT, Shoppers.RATE_OF_A_POD));
  }

  public static void main(String[] arguments) {
    Scene scene = new Scene(Parts.fromSystemProperties(), "gateway");
    Claims.exitAfter(scene, () -> new RealGateway(scene).play());
  }

  private Claims play() throws IOException {
    ExternalMetrics.serve(plane, name -> shoppers.rate());
    String hpa =
        shop.addHpa(
            "minReplicas: 2, maxReplicas: %d, behavior: {scaleDown: {stabilizationWindowSeconds: 15}}"
                .formatted(MAX),
            0.7 * Shoppers.RATE_OF_A_POD);
    label();
    days("the first day", 1);
    long alone = days("the HPA alone", 2);
    node.kubectl("label namespace default productify.io/mode=assist --overwrite");
    shoppers.claims.expect(
        days("assisted", 2) < alone, "fewer requests fail than under the HPA alone");

    plane.api.patch(
        shop.resources() + "/hpa-shop",
        "{'metadata':{'annotations':{'productify.io/paused-replicas':'9'}}}");
    Await.until("a raised minimum", () -> plane.api.get(hpa).number("spec/minReplicas") == 9);
    plane.run("helm", "uninstall productify --namespace productify").orThrow();
    shoppers.claims.expect(
        plane.api.get(hpa).number("spec/minReplicas") == 2,
        "a plain uninstall restores the minimum");
    return shoppers.claims;
  }

  private void label() {
    Await.until(
        "a rate",
        () -> !node.query("rate(traefik_service_requests_total[1m] offset 10s) > 0").isEmpty());
    node.kubectl("label namespace default productify.io/mode=observe");
    Workload made = new Workload(plane.api, "default", "Deployment", "hpa-shop");
    Await.until("the resource", () -> plane.api.has(made.resource()));
    String reason = made.awaitStatus(status -> status.has("loadReason")).text("loadReason");
    String load = plane.api.get(made.resource()).text("spec/load/name");
    System.out.println(load + ": " + reason);
    shoppers.claims.expect(
        load.endsWith("@kubernetesgateway"), "the label finds the load of the route");
  }

  /** Returns the requests that have failed. */
  private long days(String name, int count) {
    long before = shoppers.failed();
    shoppers.judge(
        name,
        1,
        () -> MAX,
        () -> {
          for (int day = 0; day < count; day++) {
            shoppers.play(Duration.ofSeconds(90), NIGHT);
            shoppers.play(Duration.ofSeconds(40), NOON);
            shoppers.play(Duration.ofSeconds(40), NOON);
            shoppers.play(Duration.ofSeconds(20), NIGHT);
            shoppers.play(Duration.ofSeconds(50), NIGHT);
          }
        });
    return shoppers.failed() - before;
  }
}
