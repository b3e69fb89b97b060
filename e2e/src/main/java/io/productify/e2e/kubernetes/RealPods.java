package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.Claims;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PostgresqlServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * {@code make e2e PLATFORM=pods}: follows the manual on real pods, while a client sends requests.
 */
public final class RealPods {

  private static final String LOAD = "traefik:default-shop-8000@kubernetes";
  private static final String IN_OPTIMIZER = "-n productify exec deploy/productify-optimizer -- ";
  private static final String HPA = "minReplicas: 2, maxReplicas: 20";
  private static final double HPA_TARGET = 0.5 * Shoppers.RATE_OF_A_POD;
  private static final double STATED_RATE = 0.8 * Shoppers.RATE_OF_A_POD;
  private static final double ERROR_BUDGET = 0.001;

  private final RealNode node;
  private final ControlPlane plane;
  private final Workload shop;
  private final Shoppers shoppers;

  private RealPods(Scene scene) {
    node = new RealNode(scene);
    plane = node.plane;
    shop = new Workload(plane.api, "default", "Deployment", "shop").awaitReady(4);
    shoppers = scene.own(new Shoppers(shop, 50, Shoppers.RATE_OF_A_POD));
  }

  public static void main(String[] arguments) {
    Scene scene = new Scene(Parts.fromSystemProperties(), "pods");
    Claims.exitAfter(scene, () -> new RealPods(scene).play());
  }

  private Claims play() throws IOException {
    ExternalMetrics.serve(plane, name -> shoppers.rate());
    shop.addHpa(HPA, HPA_TARGET);
    shoppers.judge("install", 0, this::install);
    shoppers.judge("beside the HPA", 0, this::observe);
    shoppers.judge("takeover", 0, this::takeOver);
    shoppers.judge("rise", ERROR_BUDGET, () -> shoppers.play(Duration.ofMinutes(5), 100));
    shoppers.judge("rollout", ERROR_BUDGET, this::rollOut);
    shoppers.judge("killed optimizer", ERROR_BUDGET, this::killOptimizer);
    shoppers.judge("upgrade", ERROR_BUDGET, this::upgrade);
    shoppers.judge("failover", ERROR_BUDGET, this::failOver);
    shoppers.judge("back to the HPA", 0, this::goBack);
    return shoppers.claims;
  }

  private void install() {
    plane
        .helm(
            "install",
            "--wait --set prometheusUrl=http://prometheus.monitoring:9090,timezone=UTC,serviceMonitor.enabled=true")
        .orThrow();
    Await.until(
        "a scrape of the three pods",
        () -> node.query("up{job=~'productify-(controller|optimizer)'} == 1").size() == 3);
    Await.until(
        "a rate",
        () -> !node.query("rate(traefik_router_requests_total[5m] offset 30s)").isEmpty());
    shoppers.claims.expect(
        !node.query("max(jvm_memory_max_bytes{area='heap'}) < 2^30").isEmpty(),
        "the heap is within the memory limit");
  }

  private void observe() {
    String doctor = IN_OPTIMIZER + "/opt/optimizer/optimizer doctor";
    shoppers.claims.expect(node.kubectl(doctor).contains(LOAD), "doctor lists the load");
    String advice = node.kubectl(doctor + " --load " + LOAD + " --app shop --namespace default");
    System.out.println(advice);
    plane.apply(advice.substring(advice.indexOf("apiVersion"))).orThrow();
    shop.awaitCondition("Observing");
    Workload unpulled = broken("unpulled", "localhost/missing:1");
    Workload crashing = broken("crashing", "localhost/productify/service:test, args: [-workers=0]");
    shoppers.play(Duration.ofMinutes(3), 60);
    unpulled.awaitCondition("ImagePullBackOff");
    crashing.awaitCondition("CrashLoopBackOff");
    System.out.println(node.kubectl("get pfy"));
    node.kubectl("delete pfy,deployment unpulled crashing");
    shoppers.claims.expect(plane.scales(shop).isEmpty(), "in observe mode no count is written");
  }

  private Workload broken(String name, String image) {
    Workload broken = new Workload(plane.api, "default", "Deployment", name);
    plane.apply(broken.manifest(1, 0).replace("image: server", "image: " + image)).orThrow();
    return broken.autoscale("static: {numServers: 1}");
  }

  private void takeOver() {
    plane.api.patch(
        shop.resource(),
        "{'spec':{'mode':'serve','load':{'parameters':{'requests_per_second_per_replica':%s}}}}"
            .formatted(STATED_RATE));
    node.kubectl("delete hpa shop");
    shop.awaitCondition("Planned");
    shoppers.play(Duration.ofMinutes(5), shoppers.rate());
  }

  private void rollOut() {
    node.kubectl("rollout restart deployment/shop");
    node.kubectl("rollout status deployment/shop");
  }

  private void killOptimizer() {
    node.kill(optimizers().get(0));
    awaitPlanAfter(Instant.now());
    String left = node.kubectl(IN_OPTIMIZER + "find /tmp -type f -o -path /tmp/*/*");
    shoppers.claims.expect(
        left.lines().count() <= 1, "/tmp has only the folder of the new process: " + left);
  }

  /** It gets a user as OpenShift would give it. */
  private void upgrade() {
    String token = plane.token();
    plane
        .helm(
            "upgrade",
            "--wait --reuse-values --set controller.podSecurityContext.runAsUser=1000680000"
                + ",optimizer.podSecurityContext.runAsUser=1000680000,optimizer.podSecurityContext.fsGroup=1000680000")
        .orThrow();
    awaitPlanAfter(Instant.now());
    shoppers.claims.expect(plane.token().equals(token), "the token stays");
    shoppers.claims.expect(
        ask(optimizers().get(0), "/decisions?limit=1000").toString().contains("observe mode"),
        "the first decisions are still there");
  }

  private void failOver() {
    Map<String, String> store = PostgresqlServer.start(plane.scene, RealNode.ADDRESS).settings();
    node.kubectl(
        "-n productify create secret generic store --from-literal=password="
            + store.get("OPTIMIZER_DECISIONS_PASSWORD"));
    plane
        .helm(
            "upgrade",
            "--wait --reuse-values --set optimizer.replicas=2,optimizer.postgresql.user=optimizer"
                + ",optimizer.postgresql.passwordSecret=store,optimizer.postgresql.url="
                + store.get("OPTIMIZER_DECISIONS_URL"))
        .orThrow();
    Instant since = Instant.now();
    awaitPlanAfter(since.plusSeconds(60));
    List<Json> planning = planningAfter(since);
    shoppers.claims.expect(
        optimizers().size() == 2 && planning.size() == 1,
        "the shop stays on one of two optimizers");
    node.kubectl("-n productify delete pod " + planning.get(0).text("metadata/name"));
    awaitPlanAfter(Instant.now());
  }

  private void goBack() {
    System.out.println(node.kubectl("events --for pfy/shop"));
    plane.api.patch(shop.resource(), "{'spec':{'mode':'observe'}}");
    shop.addHpa(HPA, HPA_TARGET);
    shop.awaitCondition("Observing");
    node.kubectl("-n productify scale deployment/productify-controller --replicas=0");
    shop.awaitCondition("ControllerStopped");
    plane.run("helm", "uninstall productify --namespace productify --wait").orThrow();
  }

  private void awaitPlanAfter(Instant time) {
    Await.until(
        "a plan",
        () -> {
          shoppers.play(Duration.ofSeconds(1), shoppers.rate());
          return !planningAfter(time).isEmpty();
        });
    shop.awaitCondition("Planned");
  }

  private List<Json> planningAfter(Instant time) {
    return optimizers().stream()
        .filter(pod ->
            ask(pod, "/applications?q=shop").list("applications").stream()
                .map(one -> ask(pod, "/applications/default/" + one.text("app")).text("planned_at"))
                .anyMatch(at -> !at.isEmpty() && Instant.parse(at).isAfter(time)))
        .toList();
  }

  private List<Json> optimizers() {
    return plane
        .api
        .get("/api/v1/pods?labelSelector=app.kubernetes.io/name%3Dproductify-optimizer")
        .list("items")
        .stream()
        .filter(pod -> pod.has("status/podIP") && !pod.has("metadata/deletionTimestamp"))
        .toList();
  }

  /** Returns nothing while the pod does not answer. */
  private Json ask(Json pod, String path) {
    try {
      return Json.parse(
          Http.get("http://" + pod.text("status/podIP") + ":8080" + path, plane.token()));
    } catch (IOException e) {
      return Json.parse("");
    }
  }
}
