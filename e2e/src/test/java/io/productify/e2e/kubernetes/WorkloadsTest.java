package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One controller and the chart, on a real control plane with a real Prometheus and optimizer. */
@Tag("kubernetes")
class WorkloadsTest {

  private static final int DAY_SECONDS = 24;
  private static final Scene SCENE =
      new Scene(Parts.fromSystemProperties(), "kubernetes-workloads");

  private static Installation cluster;

  @BeforeAll
  static void start() {
    cluster =
        new Installation(
            SCENE,
            Duration.ofSeconds(1),
            Map.of(
                "OPTIMIZER_DAY_SECONDS",
                "" + DAY_SECONDS,
                "OPTIMIZER_TRAINING_WINDOW_MINUTES",
                "5"));
    cluster.startController("--interval=1s").awaitLead();
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  private static String promise(String name, String parameters) {
    return "maxReplicas: 4, load: {name: 'istio:%s', serviceLevel: 99.9, parameters: {requests_per_second_per_replica: 10, %s}}"
        .formatted(name, parameters);
  }

  /**
   * The night needs one pod, and 6 s of each day need four, which take 2 s to start. A machine that
   * stalls may spoil a day.
   */
  @Test
  @Tag("nightly")
  void theDailyStepFindsItsPodsReady() {
    Workload shop = cluster.deployment("daily").create(1, 2).awaitReady(1);
    Instant begin = Instant.now().minusSeconds(18);
    cluster.mesh.load(
        shop, time -> Duration.between(begin, time).toSeconds() % DAY_SECONDS < 6 ? 35 : 5);
    shop.autoscale(
        promise(
            "daily",
            "learn_capacity: false, startup_delay: 6s, max_scale_down: 10, plan_lookahead_seconds: 10"));

    List<Integer> ready = new ArrayList<>();
    List<Double> failed = new ArrayList<>();
    boolean ahead = false;
    for (int second = 18; !ahead && second < 9 * DAY_SECONDS; second++) {
      Instant due = begin.plusSeconds(second);
      Await.until("the next second", () -> Instant.now().isAfter(due));
      ready.add(shop.ready());
      failed.add(cluster.mesh.totals(shop).failed());
      int now = ready.size() - 1;
      // Fewer ran in the night before, and no request has failed since.
      ahead =
          second % DAY_SECONDS == 6
              && now >= DAY_SECONDS
              && failed.get(now).equals(failed.get(now - 12))
              && Collections.min(ready.subList(now - DAY_SECONDS, now)) < 4;
    }

    assertThat(ahead).as("ready pods of each second: %s", ready).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"up, 1, 35", "down, 4, 4"})
  void aPauseKeepsTheCountUntilItEnds(String direction, int count, int rate) {
    String name = "paused-" + direction;
    String pause = "pause_scale_" + direction;
    Workload shop = cluster.deployment(name).create(count, 0).awaitReady(count);
    cluster.mesh.load(shop, time -> rate);
    shop.autoscale(promise(name, "learn_capacity: false, %s: '2999-01-01'".formatted(pause)));
    Consumer<String> awaitPaused =
        words ->
            shop.awaitStatus(status ->
                status
                    .toString()
                    .matches(
                        ".*(the load needs|fail|slow|as long).*Scale-%s is paused%s.*"
                            .formatted(direction, words)));

    awaitPaused.accept(", and its end is mistyped");
    cluster.optimizer.pauseAfterATypo(name, direction);
    cluster.api.patch(
        shop.resource(),
        "{'spec':{'load':{'parameters':{'%s':'2020-01-01T00:00:00Z'}}}}".formatted(pause));
    awaitPaused.accept(" until 2998");
    assertThat(cluster.plane.scales(shop)).isEmpty();

    cluster.optimizer.order("resume", name);
    Await.until(
        "the change", () -> direction.equals("up") ? shop.ready() > count : shop.ready() < count);
  }

  @Test
  void namesakesInTwoNamespacesHaveTheirOwnLoadAndBudget() {
    List<Workload> carts = new ArrayList<>();
    for (String namespace : List.of("calm", "flooded")) {
      cluster.addNamespace(namespace);
      Workload cart =
          new Workload(cluster.api, namespace, "Deployment", "cart").create(1, 0).awaitReady(1);
      Await.until("a served request", () -> cluster.mesh.sees(cart));
      cluster.mesh.load(cart, time -> namespace.equals("calm") ? 4 : 80);
      carts.add(cart.autoscale(promise("cart", "learn_capacity: false")));
    }

    carts
        .get(1)
        .awaitReady(4)
        .awaitStatus(status -> status.decimal("errorBudgetLeftPercent").orElse(0) < 0);
    Json calm =
        carts
            .get(0)
            .awaitStatus(status ->
                status.is("measured")
                    && Math.abs(status.decimal("requestsPerSecond").orElse(0) - 4) <= 2);

    assertThat(calm.decimal("errorBudgetLeftPercent")).hasValue(100);
    assertThat(carts.get(1).awaitEvent("Scaled")).matches("Normal \\d -> \\d: .+");
    Await.until(
        "the outcome of a scale in the decision log",
        () ->
            cluster
                .askOptimizer("/decisions?group=flooded&limit=1000")
                .toString()
                .contains("\"outcome\":{"));
    Await.until(
        "all columns of kubectl",
        () ->
            cluster
                .plane
                .run("kubectl", "get pfy --namespace calm")
                .orThrow()
                .replaceAll(" +", " ")
                .matches(
                    "NAME TARGET LOAD REPLICAS DESIRED SERVED MEASURED BUDGET STATUS AGE HEARTBEAT LIMITED RECOMMENDED HOURS RECOMMENDED-HOURS HELD-BY\ncart cart [0-9.]+ \\d \\d 100 true 100 \\w+ \\w+ \\w+ NotLimited ?"));
  }

  @Test
  void aWorkloadOfAnHpaIsRefusedUntilTheHpaIsGone() {
    Workload both = cluster.deployment("both").create(3, 0).awaitReady(3);
    String hpa = both.addHpa("minReplicas: 3, maxReplicas: 9", 1);

    both.autoscale("static: {numServers: 3}");

    assertThat(both.awaitEvent("ConflictingAutoscaler"))
        .isEqualTo(
            "Warning HorizontalPodAutoscaler both also scales Deployment both: delete one of the two");
    cluster.api.patch(both.resource(), "{'spec':{'static':{'numServers':1}}}");
    both.awaitCondition("ConflictingAutoscaler");
    assertThat(cluster.plane.scales(both)).isEmpty();

    cluster.api.delete(hpa);
    assertThat(
            both.awaitReady(1)
                .awaitStatus(status -> status.number("desiredReplicas") == 1)
                .has("scaling"))
        .isFalse();
  }

  @Test
  void aResourceObservesBesideAnHpaAndThenTakesOver() {
    Workload tried = cluster.deployment("tried").create(3, 0).awaitReady(3);
    String hpa = tried.addHpa("minReplicas: 3, maxReplicas: 9", 1);

    Json status =
        tried
            .autoscale("mode: observe, static: {numServers: 1}")
            .awaitStatus(one -> one.has("recommendedReplicas"));

    assertThat(status.number("recommendedReplicas")).isOne();
    assertThat(status.at("observation").fields())
        .containsOnlyKeys("since", "replicaHours", "recommendedReplicaHours");
    assertThat(cluster.plane.scales(tried)).isEmpty();

    cluster.api.patch(tried.resource(), "{'spec':{'mode':'serve'}}");
    cluster.api.delete(hpa);
    assertThat(tried.awaitEvent("Scaled")).isEqualTo("Normal 3 -> 1: a fixed count of 1");

    cluster.api.patch(
        tried.resource(), "{'metadata':{'annotations':{'productify.io/paused-replicas':'2'}}}");
    assertThat(tried.awaitReady(2).awaitCondition("Paused")).endsWith("keeps the count at 2");
  }

  @ParameterizedTest
  @CsvSource({"true, 3", "false, 1"})
  void aNewWorkloadWithoutSeriesGetsItsMinimumUnlessItIsSwitchedOff(boolean enabled, int count) {
    Workload fresh = cluster.deployment("fresh-" + enabled).create(1, 0).awaitReady(1);

    fresh.autoscale("minReplicas: 3, " + promise("fresh", "enabled: " + enabled));

    assertThat(fresh.awaitReady(count).awaitStatus(status -> true).toString())
        .doesNotContain("policy", "load_matchers");
    assertThat(fresh.replicas()).isEqualTo(count);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Deployment", "StatefulSet"})
  void aFullQuotaIsNamed(String kind) {
    String namespace = "quota-" + kind.toLowerCase(Locale.ROOT);
    String quotas = "/api/v1/namespaces/" + namespace + "/resourcequotas";
    cluster.addNamespace(namespace);
    cluster.api.create(quotas, "{metadata: {name: one}, spec: {hard: {pods: 1}}}");
    Await.until("the quota", () -> cluster.api.get(quotas + "/one").has("status/used"));

    Workload full =
        new Workload(cluster.api, namespace, kind, "full")
            .create(1, 0)
            .autoscale("static: {numServers: 4}");

    assertThat(full.awaitCondition("FailedCreate")).contains("quota: one");
  }

  @Test
  void ofTwoResourcesForOneWorkloadTheOlderOneScales() {
    Workload first =
        cluster.deployment("twice").create(1, 0).autoscale("static: {numServers: 3}").awaitReady(3);
    Workload second = cluster.deployment("twice-too");
    cluster.api.create(
        second.resources(),
        """
        apiVersion: productify.io/v1alpha1
        kind: ProductifyAutoscaler
        metadata: {name: twice-too}
        spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: twice}, static: {numServers: 1}}
        """);

    assertThat(second.awaitCondition("ConflictingAutoscaler"))
        .startsWith("ProductifyAutoscaler twice also");
    assertThat(cluster.plane.scalesUntil(first, 3)).containsExactly(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Deployment", "StatefulSet"})
  void aRolloutLetsTheCountRiseButNotFall(String kind) {
    Workload rolled =
        new Workload(cluster.api, "default", kind, "rolled-" + kind.toLowerCase(Locale.ROOT));
    rolled.create(3, 0).autoscale("static: {numServers: 3}").awaitReady(3);
    String template = "{'spec':{'template':{'metadata':{'annotations':{'start-seconds':'%s'}}}}}";
    cluster.api.patch(rolled.path(), template.formatted(3600));
    rolled.awaitNewPod();
    cluster.api.patch(rolled.resource(), "{'spec':{'static':{'numServers':4}}}");
    rolled.awaitEvent("Scaled");
    cluster.api.patch(rolled.resource(), "{'spec':{'static':{'numServers':1}}}");

    assertThat(rolled.awaitEvent("Rollout"))
        .startsWith("Warning no replica is removed until the rollout");
    assertThat(cluster.plane.scales(rolled)).containsExactly(4);

    cluster.api.patch(rolled.path(), template.formatted(0));
    long generation = cluster.api.get(rolled.path()).number("metadata/generation");
    Await.until(
        "the template is seen",
        () -> cluster.api.get(rolled.path()).number("status/observedGeneration") >= generation);
    // A StatefulSet does not replace a pod that has never been ready.
    cluster.api.delete(
        "/api/v1/namespaces/default/pods?fieldSelector=status.phase%3DPending&labelSelector=app%3D"
            + rolled.name());
    rolled.awaitReady(1);
  }

  @Test
  void aCountThatApplyHasResetComesBackInOneStep() {
    Workload applied = cluster.deployment("applied");
    cluster.plane.apply(applied.manifest(1, 0)).orThrow();
    applied.autoscale("static: {numServers: 7}").awaitReady(7);

    cluster.plane.apply(applied.manifest(1, 0)).orThrow();

    assertThat(applied.awaitEvent("Restored")).startsWith("Normal 1 -> 7");
    assertThat(cluster.plane.scales(applied.awaitReady(7))).containsExactly(7, 7);
  }

  @Test
  void aZeroOfAnotherStaysAndItsOwnEnds() {
    Workload paused =
        cluster
            .deployment("paused")
            .create(1, 0)
            .autoscale("static: {numServers: 2}")
            .awaitReady(2);
    paused.scale(0);
    assertThat(paused.awaitCondition("ScaledToZero")).contains("scale it to 1");
    assertThat(paused.replicas()).isZero();

    paused.scale(1);
    paused.awaitReady(2);
    for (int count : List.of(0, 3)) {
      cluster.api.patch(paused.resource(), "{'spec':{'static':{'numServers':" + count + "}}}");
      paused.awaitReady(count);
    }
    assertThat(cluster.plane.scalesUntil(paused, 3)).containsExactly(2, 2, 0, 3);
  }

  @Test
  void aResourceThatHasNotChangedGetsNoWrite() {
    Workload quiet =
        cluster.deployment("quiet").create(2, 0).awaitReady(2).autoscale("static: {numServers: 2}");
    quiet.awaitCondition("Planned");
    Supplier<Long> decisions =
        () -> cluster.askOptimizer("/decisions?app=quiet").list("decisions").stream().count();
    Await.until("five plans", () -> decisions.get() >= 5);

    assertThat(cluster.plane.audit())
        .filteredOn(request ->
            request.text("objectRef/name").equals("quiet") && !request.text("verb").equals("get"))
        .extracting(request -> request.text("objectRef/subresource"))
        .containsExactly("status");
  }

  @Test
  void aPodWithoutANodeIsNamed() {
    Workload huge = cluster.deployment("huge");
    cluster.plane.apply(huge.manifest(1, 0).replace("cpu: 100m", "cpu: 5000")).orThrow();

    assertThat(huge.autoscale("static: {numServers: 2}").awaitCondition("Unschedulable"))
        .contains("Insufficient cpu");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "typo | name: 'istio:typo', parameters: {startup_dealy: 5} | InvalidSpec | load.parameters.startup_dealy is unknown (did you mean startup_delay?)",
        "source | name: 'itsio:shop' | InvalidSpec | load.name names the unknown source itsio",
        "level | name: 'istio:level', parameters: {service_level: 9} | InvalidSpec | set load.serviceLevel",
        "query | query: 'vector(1)' | InvalidSpec | --allow-queries",
        "unmeasured | name: 'istio:nobody' | NoPlan | destination_workload"
      })
  void aMistakeIsNamedAndTheCountStays(String name, String load, String reason, String message) {
    Workload wrong =
        cluster
            .deployment(name)
            .create(3, 0)
            .autoscale("maxReplicas: 9, load: {serviceLevel: 99, " + load + "}");

    wrong.awaitStatus(status -> status.text("scaling/message").contains(message));
    assertThat(wrong.awaitCondition(reason)).contains(message);
    assertThat(cluster.plane.scales(wrong)).isEmpty();
  }

  @Test
  void aTargetIsLookedForInTheNamespaceOfItsResourceAlone() {
    cluster.addNamespace("stranger");
    Workload other = cluster.deployment("theirs").create(3, 0);
    Workload own =
        new Workload(cluster.api, "stranger", "Deployment", "theirs")
            .autoscale("static: {numServers: 1}");

    assertThat(own.awaitCondition("TargetNotFound")).endsWith("not found: check scaleTargetRef");
    assertThat(other.replicas()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "maxReplicas: 3 | exactly one of load, nodeShare and static",
        "static: {numServers: 1}, nodeShare: {percentageOfNodesToUse: 5} | exactly one of load",
        "minReplicas: 4, maxReplicas: 3, nodeShare: {percentageOfNodesToUse: 5} | must not exceed maxReplicas",
        "maxReplicas: 3, static: {numServers: 4} | within minReplicas and maxReplicas",
        "static: {numServers: 4}, behavior: {} | remove behavior",
        "nodeShare: {percentageOfNodesToUse: 0} | greater than or equal to 1",
        "maxReplicas: 2, nodeShare: {percentageOfNodesToUse: 5, minServers: 3} | minServers must not exceed",
        "minReplicas: 1, nodeShare: {percentageOfNodesToUse: 5, minServers: 3} | remove minReplicas",
        "load: {name: 'http:a', serviceLevel: 99} | a load needs maxReplicas",
        "maxReplicas: 3, load: {name: 'http:a', serviceLevel: 100} | less than or equal to 99.999",
        "maxReplicas: 3, load: {name: 'http:a', serviceLevel: 0.999} | greater than or equal to 1",
        "maxReplicas: 3, load: {name: shop, serviceLevel: 99} | spec.load.name",
        "maxReplicas: 3, load: {serviceLevel: 99} | exactly one of name and query"
      })
  void theSchemaRefusesWhatCannotBe(String spec, String message) {
    assertThatThrownBy(() -> cluster.deployment("refused").autoscale(spec))
        .hasMessageContaining(message);
  }

  @Test
  void aTargetIsNoPathAndCannotBeChanged() {
    Workload fixed = cluster.deployment("fixed").autoscale("static: {numServers: 1}");
    String name = "{'spec':{'scaleTargetRef':{'name':'%s'}}}";

    assertThatThrownBy(
            () -> cluster.api.patch(fixed.resource(), name.formatted("../../other/deployments/a")))
        .hasMessageContaining("should match");
    assertThatThrownBy(() -> cluster.api.patch(fixed.resource(), name.formatted("another")))
        .hasMessageContaining("cannot be changed");
  }

  @Test
  void anyKindWithAScaleIsScaledOnceTheChartAllowsIt() {
    cluster
        .plane
        .apply(
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: geese.example.org}
            spec:
              group: example.org
              scope: Namespaced
              names: {kind: Goose, plural: geese}
              versions:
                - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}},
                   subresources: {scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}}
            """)
        .orThrow();
    String geese = "/apis/example.org/v1/namespaces/default/geese";
    Await.until("the new kind", () -> cluster.api.has(geese));
    cluster.api.create(
        geese,
        "{apiVersion: example.org/v1, kind: Goose, metadata: {name: goose}, spec: {size: 1}}");
    Workload resource = cluster.deployment("goose");
    cluster.api.create(
        resource.resources(),
        """
        apiVersion: productify.io/v1alpha1
        kind: ProductifyAutoscaler
        metadata: {name: goose}
        spec: {scaleTargetRef: {apiVersion: example.org/v1, kind: Goose, name: goose}, static: {numServers: 5}}
        """);
    assertThat(resource.awaitCondition("Forbidden")).contains("scaleTargets");

    cluster
        .plane
        .helm(
            "upgrade",
            "--reuse-values --set scaleTargets[0].apiGroup=example.org,scaleTargets[0].resource=geese")
        .orThrow();

    resource.awaitEvent("Scaled");
    assertThat(cluster.api.get(geese + "/goose").number("spec/size")).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({
    "get, '', secrets, ''",
    "patch, apps, deployments, ''",
    "delete, '', pods, ''",
    "patch, '', nodes, ''",
    "patch, autoscaling, horizontalpodautoscalers, ''",
    "patch, keda.sh, scaledobjects, ''",
    "patch, coordination.k8s.io, leases, another"
  })
  void theControllerHasNoFurtherRights(String verb, String group, String resource, String name) {
    Json review =
        cluster.api.create(
            "/apis/authorization.k8s.io/v1/subjectaccessreviews",
            "spec: {user: '%s', resourceAttributes: {namespace: productify, verb: %s, group: '%s', resource: %s, name: '%s'}}"
                .formatted(ControlPlane.CONTROLLER, verb, group, resource, name));
    assertThat(review.text("status/allowed")).isEqualTo("false");
  }

  @Test
  void thePodsOfTheChartAreAdmittedAsRestrictedAndMistakesInItsValuesAreNot() {
    new Workload(cluster.api, Installation.NAMESPACE, "Deployment", "productify-controller")
        .awaitReady(2);
    Await.until(
        "the optimizer's pod",
        () -> cluster.api.get("/api/v1/namespaces/productify/pods").list("items").size() == 3);
    assertThat(cluster.plane.helm("template", "--kube-version 1.34.0").text())
        .contains("set prometheusUrl");
    assertThat(cluster.plane.helm("template", "--set prometheusURL=http://a").text())
        .contains("prometheusURL");
  }

  @Test
  void theManifestsOfTheDocumentationAreAccepted() throws IOException {
    List<String> manifests = new ArrayList<>();
    for (String page : List.of("kubernetes.md", "reference/nodes.md")) {
      Pattern.compile("(?s)```yaml\n(apiVersion: productify.*?)```")
          .matcher(Files.readString(SCENE.parts().home().resolve("docs/" + page)))
          .results()
          .forEach(block -> manifests.add(block.group(1)));
    }
    assertThat(manifests)
        .isNotEmpty()
        .allSatisfy(one -> assertThat(cluster.plane.validate(one).orThrow()).contains("created"));
    assertThat(cluster.plane.validate(manifests.get(0).replace("maxReplicas", "maxReplica")).text())
        .contains("unknown field");
  }
}
