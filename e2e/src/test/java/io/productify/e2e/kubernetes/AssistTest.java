package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The mode assist and the label, with real HPAs. Each test has controllers of its own. */
@Tag("kubernetes")
@Execution(ExecutionMode.SAME_THREAD)
class AssistTest {

  private static final int DAY_SECONDS = 40;
  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/productify/leases/productify-controller";
  private static final String HPA =
      """
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: %1$s}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %1$s}
        minReplicas: %2$d
        maxReplicas: 12
        behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
        metrics: [{type: External, external: {metric: {name: %1$s}, target: {type: AverageValue, averageValue: '10'}}}]
      """;

  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "kubernetes-assist");
  private static final Map<String, Double> METRICS = new ConcurrentHashMap<>();
  private static Installation cluster;

  private final List<ChildProcess> processes = new ArrayList<>();

  @BeforeAll
  static void start() throws IOException {
    cluster =
        new Installation(
            SCENE,
            Duration.ofSeconds(1),
            Map.of(
                "OPTIMIZER_DAY_SECONDS",
                "" + DAY_SECONDS,
                "OPTIMIZER_TRAINING_WINDOW_MINUTES",
                "5"));
    ExternalMetrics.serve(cluster.plane, name -> METRICS.getOrDefault(name, 5.0));
    allowAssist(true);
  }

  private static void allowAssist(boolean enabled) {
    allow("assist", "patch hpa", enabled);
  }

  private static void allow(String value, String right, boolean enabled) {
    cluster
        .plane
        .helm("upgrade", "--reuse-values --set " + value + ".enabled=" + enabled)
        .orThrow();
    String question = "auth can-i " + right + " --as " + ControlPlane.CONTROLLER;
    Await.until("the right", () -> (cluster.plane.run("kubectl", question).code() == 0) == enabled);
  }

  @AfterEach
  void stopControllers() {
    processes.forEach(ChildProcess::close);
    letTheLeaseRunOut();
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  private static void letTheLeaseRunOut() {
    cluster.api.patch(LEASE, "{'spec':{'renewTime':'2020-01-01T00:00:00.000000Z'}}");
  }

  private ChildProcess lead() {
    Installation.Controller controller = cluster.startController("--interval=1s");
    processes.add(controller.process());
    return controller.awaitLead().process();
  }

  private static Workload withHpa(String name, int startSeconds) {
    cluster.plane.apply(HPA.formatted(name, 2)).orThrow();
    return cluster.deployment(name).create(2, startSeconds);
  }

  private static Json hpa(Workload workload) {
    return cluster.api.get(
        "/apis/autoscaling/v2/namespaces/%s/horizontalpodautoscalers/%s"
            .formatted(workload.namespace(), workload.name()));
  }

  /** Waits for a minimum, and for the saved one; that is empty if the HPA has no trace of us. */
  private static void awaitMinimum(Workload workload, int minimum, String own) {
    Await.until(
        "a minimum of %d instead of '%s'".formatted(minimum, own),
        () -> {
          Json now = hpa(workload);
          return now.number("spec/minReplicas") == minimum
              && now.texts("metadata/annotations")
                  .getOrDefault("productify.io/own-minimum", "")
                  .equals(own);
        });
  }

  /** The controller gives up the field just after each write. */
  private static void awaitReleased(Workload workload) {
    Await.until(
        "the release of the field",
        () ->
            hpa(workload).list("metadata/managedFields").stream()
                .noneMatch(one -> one.text("manager").equals("productify")));
  }

  private static void planFor(Workload workload, int count) {
    cluster.api.patch(
        workload.resource(), "{'spec':{'static':{'numServers':%d}}}".formatted(count));
  }

  @Test
  void anApplyARolloutAFailoverAndAnUninstallEachLeaveTheRightMinimum() {
    ChildProcess leader = lead();
    Workload shop = withHpa("shop", 0).autoscale("mode: assist, static: {numServers: 5}");
    shop.awaitReady(5);
    awaitMinimum(shop, 5, "2");

    cluster.plane.apply(HPA.formatted("shop", 2)).orThrow();
    assertThat(shop.awaitEvent("Restored")).startsWith("Normal minimum 2 -> 5");
    cluster.plane.apply(HPA.formatted("shop", 3)).orThrow();
    awaitMinimum(shop, 5, "3");

    cluster.api.patch(shop.path(), "{'spec':{'template':{'metadata':{'labels':{'v':'2'}}}}}");
    cluster.plane.run("kubectl", "rollout status deployment/shop").orThrow();
    awaitMinimum(shop, 5, "3");

    leader.kill();
    letTheLeaseRunOut();
    ChildProcess next = lead();
    planFor(shop, 6);
    awaitMinimum(shop, 6, "3");
    next.stop();
    awaitMinimum(shop, 6, "3");

    ChildProcess last = lead();
    Workload controller =
        new Workload(cluster.api, "productify", "Deployment", "productify-controller");
    controller.scale(0);
    try {
      last.stop();
      awaitMinimum(shop, 3, "");
    } finally {
      controller.scale(2);
    }
    assertThat(cluster.plane.scales(shop)).isEmpty();
  }

  @Test
  void anUpgradeWithHelmMeetsNoConflictAndTheMinimumComesBackWithTheMode() {
    lead();
    SCENE.write("cart/Chart.yaml", "{apiVersion: v2, name: cart, version: 1.0.0}");
    SCENE.write("cart/templates/hpa.yaml", HPA.formatted("cart", 2));
    String upgrade = "upgrade --install cart " + SCENE.path("cart");
    cluster.plane.run("helm", upgrade).orThrow();
    Workload cart =
        cluster.deployment("cart").create(2, 0).autoscale("mode: assist, static: {numServers: 4}");
    cart.awaitEvent("Scaled");

    cluster.plane.run("helm", upgrade).orThrow();
    cart.awaitEvent("Restored");
    assertThat(cart.awaitEvent("MinimumOverwritten")).endsWith("productify.io/min-replicas");
    SCENE.write("cart/templates/hpa.yaml", HPA.formatted("cart", 4));
    cluster.plane.run("helm", upgrade).orThrow();
    planFor(cart, 6);
    awaitMinimum(cart, 6, "2");
    awaitReleased(cart);
    cluster.plane.run("helm", "rollback cart 3").orThrow();
    awaitMinimum(cart, 6, "2");
    awaitReleased(cart);
    SCENE.write(
        "cart/templates/hpa.yaml",
        HPA.formatted("cart", 4)
            .replace("minReplicas: 4", "")
            .replace("metadata: {", "metadata: {annotations: {productify.io/min-replicas: '4'}, "));
    cluster.plane.run("helm", upgrade).orThrow();
    awaitMinimum(cart, 6, "4");
    cluster.api.patch(cart.resource(), "{'spec':{'mode':'observe'}}");
    awaitMinimum(cart, 4, "");
  }

  /** The first two are what Argo CD does with {@code RespectIgnoreDifferences}. */
  @Test
  void aLiveValueThatAToolAppliesAgainNeverBecomesTheUsers() {
    lead();
    Map.of(
            "client",
            "apply",
            "server",
            "apply --server-side --force-conflicts",
            "replaced",
            "replace")
        .forEach((name, command) -> {
          Workload shop = withHpa(name, 0).autoscale("mode: assist, static: {numServers: 5}");
          String sync =
              "%s --field-manager=argocd-controller -f %s"
                  .formatted(command, SCENE.write(name + ".yml", HPA.formatted(name, 5)));
          for (int planned : List.of(5, 7)) {
            planFor(shop, planned);
            awaitMinimum(shop, planned, "2");
            // A replacement has a conflict if the HPA writes its status meanwhile.
            Await.until("the sync", () -> cluster.plane.run("kubectl", sync).code() == 0);
            awaitMinimum(shop, planned, "2");
          }
          cluster.api.delete(shop.resource());
          awaitMinimum(shop, 2, "");
        });
  }

  @Test
  void oneCommandRestoresWhatAKilledControllerHasLeft() {
    ChildProcess leader = lead();
    Workload left = withHpa("left", 0).autoscale("mode: assist, static: {numServers: 5}");
    awaitMinimum(left, 5, "2");
    leader.kill();
    cluster.api.delete(left.resource());

    assertThat(hpa(left).at("metadata/annotations").toString())
        .contains("productify-controller restore");
    assertThat(restore("restore", "--dry-run"))
        .contains("HorizontalPodAutoscaler left in default: minReplicas 5 -> 2 (dry run)");
    assertThat(restore("restore"))
        .contains("HorizontalPodAutoscaler left in default: minReplicas 5 -> 2");
    awaitMinimum(left, 2, "");
    assertThat(restore("restore")).contains("no minimum is raised");
  }

  private static List<String> restore(String... arguments) {
    ChildProcess command = cluster.startController(arguments).process();
    assertThat(command.awaitExit().orElseThrow()).as(command.log().tail(5)).isZero();
    return command.log().lines();
  }

  /** The writes are those of Flagger 1.44.0 in {@code hpa_reconciler.go}; it does not run here. */
  @Test
  void aPromotionOfFlaggerLeavesTheUsersMinimumAndItsCopyOfTheLabelCountsForNothing() {
    String hpas = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";
    String label = "metadata: {labels: {productify.io/mode: observe}, ";
    cluster.api.create(hpas, HPA.formatted("wiki", 3).replace("metadata: {", label));
    Workload canary = cluster.deployment("wiki").create(1, 0);
    Workload primary = cluster.deployment("wiki-primary").create(3, 0);
    cluster.api.create(
        hpas + "?fieldManager=flagger",
        HPA.formatted("wiki-primary", 3)
            .replace(
                "metadata: {",
                label
                    + "ownerReferences: [{apiVersion: flagger.app/v1beta1, kind: Canary, name: wiki, uid: '1'}], "));
    lead();
    String made = cluster.deployment("hpa-wiki-primary").resource();
    Await.until("the resource", () -> cluster.api.has(made));
    cluster.api.patch(
        hpas + "/wiki",
        "{'metadata':{'labels':null,'annotations':{'productify.io/min-replicas':'3'}},'spec':{'minReplicas':null}}");
    Await.until("the end of the resource", () -> !cluster.api.has(made));

    primary.autoscale("mode: assist, static: {numServers: 6}");
    awaitMinimum(primary, 6, "3");
    for (int step = 0; step < 4; step++) {
      cluster.api.patch(
          hpas + "/wiki-primary?fieldManager=flagger",
          "{'spec':{'minReplicas':%d}}".formatted(hpa(canary).number("spec/minReplicas")));
      awaitMinimum(primary, 6, "3");
    }

    assertThat(primary.awaitEvent("MinimumOverwritten"))
        .contains("flagger has set minReplicas to 1", "behavior.scaleDown");
    cluster.api.delete(primary.resource());
    awaitMinimum(primary, 3, "");
  }

  /** The objects are those that Flagger makes; it does not run here. */
  @Test
  void theLabelOnACanaryAssistsItsPrimaryAndFindsItsRoute() {
    Workload canary = withHpa("blog", 0);
    withHpa("blog-primary", 0);
    cluster.api.patch(
        "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/blog-primary",
        "{'metadata':{'ownerReferences':[{'apiVersion':'flagger.app/v1beta1','kind':'Canary','name':'blog','uid':'1'}]}}");
    cluster.api.create(
        "/api/v1/namespaces/default/services",
        "{\"metadata\":{\"name\":\"blog\"},\"spec\":{\"selector\":{\"app\":\"blog-primary\"},\"ports\":[{\"port\":80}]}}");
    cluster.plane.run("kubectl", "create ingress front --rule=/=blog:80").orThrow();
    cluster.api.patch(canary.path(), "{'metadata':{'labels':{'productify.io/mode':'assist'}}}");
    lead();

    Workload made = cluster.deployment("hpa-blog-primary");
    Await.until("the resource", () -> cluster.api.has(made.resource()));

    assertThat(made.awaitStatus(status -> status.has("loadReason")).text("loadReason"))
        .contains("no counter for Ingress front");
    assertThat(cluster.api.has(cluster.deployment("hpa-blog").resource())).isFalse();
    assertThat(
            canary
                .autoscale("mode: assist, static: {numServers: 5}")
                .awaitCondition("TargetIsCanary"))
        .contains("assist Deployment blog-primary");
    cluster.api.patch(canary.path(), "{'metadata':{'labels':{'productify.io/mode':null}}}");
    Await.until("the end of the resource", () -> !cluster.api.has(made.resource()));
  }

  /**
   * The kind has the subresource and the fields of Argo Rollouts, whose controller does not run
   * here.
   */
  @Test
  void aLabelledRolloutIsAssistedAlsoWithoutTheRightToReadRoutes() {
    cluster
        .plane
        .apply(
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: rollouts.argoproj.io}
            spec:
              group: argoproj.io
              scope: Namespaced
              names: {kind: Rollout, plural: rollouts}
              versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}},
                subresources: {scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}}]
            """)
        .orThrow();
    String rollouts = "/apis/argoproj.io/v1alpha1/namespaces/default/rollouts";
    Await.until("the kind", () -> cluster.api.has(rollouts));
    cluster.deployment("template").create(0, 0);
    cluster.api.create(
        rollouts,
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Rollout
        metadata: {name: news, labels: {productify.io/mode: assist}}
        spec: {replicas: 2, workloadRef: {kind: Deployment, name: template}}
        status: {replicas: 2, readyReplicas: 2, stableRS: old, currentPodHash: new}
        """);
    cluster
        .plane
        .apply(
            HPA.formatted("news", 2)
                .replace("apps/v1, kind: Deployment", "argoproj.io/v1alpha1, kind: Rollout"))
        .orThrow();
    allow("readRoutes", "list ingresses", false);
    try {
      lead();
      Workload made = cluster.deployment("hpa-news");
      Await.until("the resource", () -> cluster.api.has(made.resource()));
      assertThat(made.awaitStatus(status -> status.has("loadReason")).text("loadReason"))
          .contains("no route is known");

      cluster.api.patch(
          made.resource(),
          "{'spec':{'load':null,'minReplicas':null,'maxReplicas':null,'static':{'numServers':5}}}");
      made.awaitCondition("Assisting");
      awaitMinimum(cluster.deployment("news"), 5, "2");
      planFor(made, 3);
      assertThat(made.awaitCondition("Rollout")).contains("Rollout news");
    } finally {
      allow("readRoutes", "list ingresses", true);
    }
  }

  @Test
  void theRightIsAnOptionAndAResourceThatWasDeletedUnseenGivesItsMinimumBack() {
    allowAssist(false);
    ChildProcess leader = lead();
    Workload pay = withHpa("pay", 0).autoscale("mode: assist, static: {numServers: 4}");
    try {
      assertThat(pay.awaitCondition("Forbidden")).endsWith("assist.enabled=true");
    } finally {
      allowAssist(true);
    }
    awaitMinimum(pay, 4, "2");

    leader.stop();
    cluster.api.delete(pay.resource());
    lead();
    awaitMinimum(pay, 2, "");
  }

  @Test
  void withOptimizerAndPrometheusKilledTheHpaAnswersABurstAndGivesItsPodsUp() {
    lead();
    Workload api = withHpa("api", 0);
    cluster.mesh.load(api, time -> 25);
    api.autoscale(
        "mode: assist, maxReplicas: 4, load: {name: 'istio:api', serviceLevel: 99.9, parameters: {requests_per_second_per_replica: 5}}");
    api.awaitReady(4);
    METRICS.put("api", 70.0);
    assertThat(
            api.awaitReady(7)
                .awaitStatus(status -> status.has("assist/heldBy"))
                .at("assist")
                .toString())
        .contains("HorizontalPodAutoscaler api");

    cluster.optimizer.kill();
    cluster.prometheus.kill();
    try {
      api.awaitCondition("OptimizerUnavailable");
      METRICS.put("api", 110.0);
      api.awaitReady(11);
      METRICS.put("api", 5.0);
      api.awaitReady(4);
    } finally {
      cluster.prometheus.restart();
      cluster.optimizer.restart();
    }
    awaitMinimum(api, 4, "2");
  }

  /** As in the tutorial: after the installation, one label and one look. */
  @Test
  void oneLabelGivesRecommendationsForTwentyWorkloadsAndItsRemovalUndoesEverything() {
    cluster.addNamespace("prod");
    List<Workload> all =
        IntStream.range(0, 22)
            .mapToObj(i -> new Workload(cluster.api, "prod", "Deployment", "w" + i).create(1, 0))
            .toList();
    all.forEach(one -> one.addHpa("minReplicas: 1, maxReplicas: 3", 10));
    all.stream().limit(20).forEach(one -> cluster.mesh.load(one.awaitReady(1), time -> 8));
    cluster.api.patch(all.get(21).path(), "{'metadata':{'labels':{'productify.io/mode':'off'}}}");
    Await.until(
        "the loads",
        () ->
            cluster.askOptimizer("/loads").list("loads").stream()
                    .filter(one -> one.text("load").startsWith("istio:w"))
                    .filter(one -> one.decimal("requests_per_second").orElse(0) > 0)
                    .count()
                == 20);
    lead();

    cluster.plane.run("kubectl", "label namespace prod productify.io/mode=observe").orThrow();

    String resources = all.get(0).resources();
    Supplier<List<Json>> made = () -> cluster.api.get(resources).list("items");
    Await.until(
        "twenty recommendations",
        () ->
            made.get().size() == 21
                && made.get().stream().filter(one -> one.has("status/recommendedReplicas")).count()
                    == 20);
    assertThat(cluster.plane.run("kubectl", "get pfy --namespace prod").orThrow().lines())
        .anyMatch(line -> line.matches("hpa-w7 +w7 .*Observing.*"));
    assertThat(cluster.api.get(resources + "/hpa-w20").text("spec/load/name")).isEqualTo("cpu");

    cluster
        .plane
        .run("kubectl", "label hpa w3 --namespace prod productify.io/mode=assist")
        .orThrow();
    cluster.mesh.load(all.get(3), time -> 80);
    awaitMinimum(all.get(3), 3, "1");
    assertThat(cluster.api.get(resources + "/hpa-w3").number("spec/minReplicas")).isOne();
    cluster.api.patch(resources + "/hpa-w4", "{'spec':{'maxReplicas':2}}");

    cluster.plane.run("kubectl", "label namespace prod productify.io/mode-").orThrow();
    cluster.plane.run("kubectl", "label hpa w3 --namespace prod productify.io/mode-").orThrow();
    Await.until("only the edited resource", () -> made.get().size() == 1);
    assertThat(made.get().get(0).text("metadata/name")).isEqualTo("hpa-w4");
    awaitMinimum(all.get(3), 1, "");
  }

  /**
   * The night needs the two pods of the minimum, and 8 s of each day need five. The HPA sees only
   * the night's load, so no pod is its own. A machine that stalls may spoil a day.
   */
  @Test
  @Tag("nightly")
  void theDailyRiseFindsItsPodsReady() {
    lead();
    Workload shop = withHpa("daily", 2).awaitReady(2);
    Instant begin = Instant.now().minusSeconds(30);
    cluster.mesh.load(
        shop, time -> Duration.between(begin, time).toSeconds() % DAY_SECONDS < 8 ? 45 : 5);
    shop.autoscale(
        "mode: assist, maxReplicas: 5, load: {name: 'istio:daily', serviceLevel: 99.9, parameters: {requests_per_second_per_replica: 10,"
            + " learn_capacity: false, startup_delay: 12s, max_scale_down: 10, plan_lookahead_seconds: 16}}");

    List<Integer> ready = new ArrayList<>();
    List<Double> failed = new ArrayList<>();
    boolean ahead = false;
    for (int second = 30; !ahead && second < 9 * DAY_SECONDS; second++) {
      Instant due = begin.plusSeconds(second);
      Await.until("the next second", () -> Instant.now().isAfter(due));
      ready.add(shop.ready());
      failed.add(cluster.mesh.totals(shop).failed());
      int now = ready.size() - 1;
      // Fewer ran in the night before, and no request has failed since.
      ahead =
          second % DAY_SECONDS == 8
              && now >= DAY_SECONDS
              && failed.get(now).equals(failed.get(now - 16))
              && Collections.min(ready.subList(now - DAY_SECONDS, now)) < 5;
    }
    assertThat(ahead).as("ready pods of each second: %s", ready).isTrue();
  }

  @Test
  @Tag("nightly")
  void aScaledObjectGetsTheMinimumAndItsZeroEndsAfterTheTakeover() {
    processes.add(Keda.start(cluster.plane));
    lead();
    Workload workers = cluster.deployment("workers").create(1, 0);
    String scaledObjects = "/apis/keda.sh/v1alpha1/namespaces/default/scaledobjects";
    String hpa =
        "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/keda-hpa-workers";
    cluster.api.create(
        scaledObjects,
        """
        apiVersion: keda.sh/v1alpha1
        kind: ScaledObject
        metadata: {name: workers}
        spec:
          scaleTargetRef: {name: workers}
          pollingInterval: 1
          cooldownPeriod: 1
          triggers: [{type: kubernetes-workload, metadata: {podSelector: app=nothing, value: '10'}}]
        """);
    workers.awaitReady(0).autoscale("mode: assist, static: {numServers: 3}").awaitReady(3);
    assertThat(cluster.api.get(scaledObjects + "/workers").number("spec/minReplicaCount"))
        .isEqualTo(3);

    cluster.api.patch(workers.resource(), "{'spec':{'mode':'observe'}}");
    workers
        .awaitReady(0)
        .awaitStatus(
            status -> status.has("desiredReplicas") && status.number("desiredReplicas") == 0);
    assertThat(cluster.api.get(scaledObjects + "/workers").has("spec/minReplicaCount")).isFalse();
    assertThat(cluster.plane.audit())
        .noneMatch(
            one -> one.text("verb").equals("patch") && one.text("requestURI").startsWith(hpa));

    cluster.api.patch(workers.resource(), "{'spec':{'mode':'serve'}}");
    cluster.api.delete(scaledObjects + "/workers");
    Await.until("the end of the ScaledObject", () -> !cluster.api.has(scaledObjects + "/workers"));
    // This control plane collects no garbage.
    cluster.api.delete(hpa);
    assertThat(cluster.plane.scalesUntil(workers, 3)).containsExactly(3);
  }

  @Test
  void aPausedScaledObjectIsAConflictAlthoughItHasNoHpa() {
    String definition =
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/scaledobjects.keda.sh";
    String scaledObjects = "/apis/keda.sh/v1alpha1/namespaces/default/scaledobjects";
    boolean installed = cluster.api.has(definition);
    if (!installed) {
      cluster
          .plane
          .apply(
              """
              apiVersion: apiextensions.k8s.io/v1
              kind: CustomResourceDefinition
              metadata: {name: scaledobjects.keda.sh}
              spec:
                group: keda.sh
                scope: Namespaced
                names: {kind: ScaledObject, plural: scaledobjects}
                versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
              """)
          .orThrow();
    }
    Await.until("the new kind", () -> cluster.api.has(scaledObjects));
    cluster.api.create(
        scaledObjects,
        """
        apiVersion: keda.sh/v1alpha1
        kind: ScaledObject
        metadata: {name: resting, annotations: {autoscaling.keda.sh/paused: 'true'}}
        spec: {scaleTargetRef: {name: resting}, triggers: [{type: cpu, metadata: {value: '50'}}]}
        """);
    lead();
    Workload resting =
        cluster.deployment("resting").create(2, 0).autoscale("static: {numServers: 3}");

    assertThat(resting.awaitCondition("ConflictingAutoscaler")).contains("ScaledObject resting");
    assertThat(cluster.plane.scales(resting)).isEmpty();

    String created = installed ? scaledObjects + "/resting" : definition;
    cluster.api.delete(created);
    Await.until("its end", () -> !cluster.api.has(created));

    // The controller outlives the kind that it has watched.
    resting.awaitReady(3);
    planFor(resting, 1);
    resting.awaitReady(1);
    cluster.api.delete(resting.resource());
  }

  /** The schema cannot look into the parameters, and the API server takes this depth. */
  @Test
  void aMalformedResourceIsNamedAndHidesNoOther() {
    Workload deep =
        cluster
            .deployment("deep")
            .autoscale(
                "maxReplicas: 3, load: {name: cpu, parameters: {schedule: %s%s}}"
                    .formatted("[".repeat(5000), "]".repeat(5000)));
    try {
      lead();
      Workload plain = withHpa("plain", 0).autoscale("mode: assist, static: {numServers: 3}");

      awaitMinimum(plain, 3, "2");
      cluster.deployment("deep").create(1, 0);
      Await.until(
          "its status",
          () ->
              cluster
                  .plane
                  .run("kubectl", "get pfy deep --output jsonpath={.status.conditions[0].message}")
                  .orThrow()
                  .contains("load.parameters.schedule"));
    } finally {
      cluster.api.delete(deep.resource());
    }
  }
}
