package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart with a real Helm and API server. Its pods run in {@link RealPods}. */
@Tag("kubernetes")
@Execution(ExecutionMode.SAME_THREAD)
class ChartTest {

  private static final String URL = "--set prometheusUrl=http://prometheus";
  private static final String ALL_VALUES =
      """
      enabled: true
      commonLabels: {team: platform}
      image: {tag: 20260101, pullPolicy: Always}
      controller: &pod
        nodeSelector: {pool: system}
        tolerations: [{key: system, operator: Exists}]
        topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
        priorityClassName: high
        podAnnotations: {note: 'a: "{{ b }}"'}
        podLabels: {app.kubernetes.io/name: other}
      optimizer:
        <<: *pod
        replicas: 2
        postgresql: {url: 'jdbc:postgresql://db/optimizer', user: optimizer, passwordSecret: db}
      serviceMonitor: {enabled: true, labels: {release: stack}}
      prometheusRule: {enabled: true}
      dashboard: {enabled: true, datasourceUid: ours}
      podDisruptionBudget: {enabled: true}
      networkPolicy: {enabled: true, from: [{namespaceSelector: {}}]}
      """;
  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "kubernetes-chart");

  private static Installation cluster;
  private static ControlPlane plane;

  @BeforeAll
  static void start() {
    cluster = new Installation(SCENE, Duration.ofSeconds(15), Map.of());
    plane = cluster.plane;
    plane
        .run("kubectl", "apply -f " + SCENE.parts().home().resolve("e2e/pods/operator.yml"))
        .orThrow();
    plane.run("kubectl", "wait --for=condition=Established --timeout=5m crd --all").orThrow();
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  private static String allValues() {
    return " --values " + SCENE.write("values.yml", ALL_VALUES);
  }

  private static String rendered(String options) {
    return plane.helm("template", URL + options).orThrow();
  }

  private static Json object(String api, String name) {
    return plane.api.get(api + "/namespaces/productify/" + name);
  }

  private static void uninstall() {
    plane.run("helm", "uninstall productify --namespace productify").orThrow();
  }

  @Test
  void itRendersTheSameTwiceAndNoOptionalObjectByDefault() {
    assertThat(rendered(allValues())).isEqualTo(rendered(allValues()));
    assertThat(rendered(""))
        .doesNotContain("coreos", "ConfigMap", "PodDisruptionBudget", "NetworkPolicy");
  }

  @Test
  void itsRenderedOutputHasNoJobThatWouldStopTheController() {
    assertThat(rendered(",assist.enabled=true")).doesNotContain("kind: Job");
  }

  @Test
  void openShiftChoosesTheUser() {
    assertThat(rendered("")).contains("runAsUser");
    assertThat(rendered(" --api-versions security.openshift.io/v1"))
        .contains("runAsNonRoot")
        .doesNotContain("10001");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "optimizer.replicas=2 | set optimizer.postgresql.url",
        "optimizer.postgresql.url=postgres://db | jdbc:postgresql",
        "controller.nodeSelecter.a=b | nodeSelecter",
        "optimizer.serviceAccount.annotations.a=b | optimizer.serviceAccount.create",
        "networkPolicy.enabled=true,serviceMonitor.enabled=true | networkPolicy.from"
      })
  void aMistakeInTheValuesIsNamed(String values, String message) {
    assertThatThrownBy(() -> rendered("," + values)).hasMessageContaining(message);
  }

  @Test
  void allValuesReachTheirObjectsAndCanBeTakenBack() {
    plane.helm("upgrade", URL + allValues()).orThrow();

    for (String name : List.of("productify-controller", "productify-optimizer")) {
      Json pod = object("/apis/apps/v1", "deployments/" + name).at("spec/template");
      Json service = object("/api/v1", "services/" + name);
      Json monitor = object("/apis/monitoring.coreos.com/v1", "servicemonitors/" + name);
      assertThat(pod.at("spec").fields())
          .containsKeys(
              "nodeSelector", "tolerations", "topologySpreadConstraints", "priorityClassName");
      assertThat(pod.text("metadata/annotations/note")).isEqualTo("a: \"{{ b }}\"");
      assertThat(pod.list("spec/containers").get(0).text("image")).endsWith(":20260101");
      assertThat(pod.texts("metadata/labels")).containsAllEntriesOf(service.texts("spec/selector"));
      assertThat(service.texts("metadata/labels"))
          .containsAllEntriesOf(monitor.texts("spec/selector/matchLabels"));
      assertThat(monitor.texts("metadata/labels")).containsKeys("release", "team");
      assertThat(object("/apis/policy/v1", "poddisruptionbudgets/" + name).at("spec/selector"))
          .isEqualTo(
              object("/apis/networking.k8s.io/v1", "networkpolicies/" + name)
                  .at("spec/podSelector"));
    }
    assertThat(
            object("/apis/monitoring.coreos.com/v1", "prometheusrules/productify-alerts")
                .toString())
        .contains("ProductifyControllerDown");
    assertThat(object("/api/v1", "configmaps/productify-dashboard").text("data/productify.json"))
        .contains("\"ours\"")
        .doesNotContain("productify-prometheus");
    plane.helm("upgrade", URL).orThrow();
  }

  @Test
  void theControllerMakesATokenThatStaysInAnUpgradeARollbackAndASync() {
    uninstall();
    plane.helm("install", URL).orThrow();
    assertThat(plane.token()).isEmpty();

    cluster.startController("--token-secret=productify-token").awaitLead().process().stop();
    String token = plane.token();
    plane.helm("upgrade", "--reuse-values").orThrow();
    plane.run("helm", "rollback productify 1 --namespace productify").orThrow();
    plane.apply(rendered(" --show-only templates/token.yaml")).orThrow();

    assertThat(plane.token()).hasSizeGreaterThan(30).isEqualTo(token);
  }

  @Test
  void theControllerMakesACertificateAndGetsItsPlansOverTls() {
    int port = FreePorts.next();
    plane.helm("upgrade", URL).orThrow();
    try (ChildProcess controller =
        cluster
            .startController("--tls-secret=productify-tls", "--optimizer=https://localhost:" + port)
            .awaitLead()
            .process()) {
      Map<String, String> made = object("/api/v1", "secrets/productify-tls").texts("data");
      plane.helm("upgrade", "--reuse-values").orThrow();
      plane.apply(rendered(" --show-only templates/tls.yaml")).orThrow();
      assertThat(object("/api/v1", "secrets/productify-tls").texts("data")).isEqualTo(made);

      OptimizerService optimizer =
          OptimizerService.start(
              SCENE,
              cluster.token,
              Map.of(
                  "OPTIMIZER_DECISIONS_URL", "jdbc:sqlite:" + SCENE.path("tls.db"),
                  "OPTIMIZER_PROMETHEUS_URL", cluster.prometheus.address(),
                  "OPTIMIZER_TLS_PORT", Integer.toString(port),
                  "OPTIMIZER_TLS_CERT_FILE", mounted(made, "tls.crt"),
                  "OPTIMIZER_TLS_KEY_FILE", mounted(made, "tls.key")));
      cluster
          .deployment("encrypted")
          .create(1, 0)
          .autoscale("maxReplicas: 4, load: {name: 'istio:encrypted', serviceLevel: 99.9}");

      Await.until("a request, in a scrape without TLS", () -> hasHadARequest(optimizer));
      optimizer.kill();
      controller.stop();
      assertThat(controller.log().lines()).noneMatch(line -> line.contains("unencrypted"));
    }
    assertThat(rendered("")).contains("value: https://productify-optimizer:8443");
  }

  private static String mounted(Map<String, String> secret, String key) {
    byte[] content = Base64.getDecoder().decode(secret.get(key));
    return SCENE.write(key, new String(content, StandardCharsets.US_ASCII)).toString();
  }

  private static boolean hasHadARequest(OptimizerService optimizer) {
    try {
      return Http.get("http://127.0.0.1:" + optimizer.port() + "/metrics")
          .lines()
          .anyMatch(line -> line.matches("pfy_optimizer_requests_total.* [1-9].*"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Helm 3 applies on the client, and Helm 4 on the server. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theReleasedChartIsUpgradedInPlace(boolean serverSide) {
    uninstall();
    plane.run("kubectl", "delete crd productifyautoscalers.productify.io").orThrow();
    Path released = SCENE.parts().home().resolve("optimizer/releases/65656c0d/chart.tgz");
    plane
        .run(
            "helm",
            "install productify %s --namespace productify --server-side=%s %s"
                .formatted(released, serverSide, URL))
        .orThrow();
    try (ChildProcess first =
        cluster.startController("--token-secret=productify-token").awaitLead().process()) {
      first.stop();
    }
    String token = plane.token();
    Workload old = cluster.deployment("old-" + serverSide).create(1, 0);
    Await.until("the definition", () -> plane.api.has(old.resources()));
    old.autoscale("static: {numServers: 3}");
    plane.api.patch(
        old.resource() + "/status", "{'status':{'observedGeneration':1,'desiredReplicas':3}}");

    plane.helm("upgrade", "--reuse-values").orThrow();
    plane.helm("upgrade", URL).orThrow();

    try (ChildProcess controller =
        cluster.startController("--token-secret=productify-token").process()) {
      assertThat(old.awaitEvent("Restored"))
          .as(controller.log().tail(5))
          .startsWith("Normal 1 -> 3");
      old.awaitCondition("Planned");
      controller.stop();
    }
    assertThat(plane.token()).isNotEmpty().isEqualTo(token);
  }

  /** The template is the one of the manual. */
  @Test
  void anApplicationsChartGivesUpItsCountWithoutAFall() throws IOException {
    String page = Files.readString(SCENE.parts().home().resolve("docs/kubernetes.md"));
    String advice =
        page.lines().filter(line -> line.contains("lookup \"")).findAny().orElseThrow().strip();
    Workload shop = cluster.deployment("shop");
    SCENE.write("shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
    SCENE.write("shop/templates/shop.yaml", shop.manifest(2, 0));
    String upgrade = "upgrade --install shop " + SCENE.path("shop");
    plane.run("helm", upgrade).orThrow();
    shop.scale(5);
    assertThat(plane.run("helm", upgrade).text()).contains("conflict");

    SCENE.write("shop/templates/shop.yaml", shop.manifest(2, 0).replace("replicas: 2", advice));
    plane.run("helm", upgrade).orThrow();

    assertThat(shop.replicas()).isEqualTo(5);
  }

  @Test
  void withoutAControllerHelmMakesTheToken() {
    assertThat(rendered(",controller.replicas=0"))
        .containsPattern("token: \".{56}\"")
        .doesNotContain("OPTIMIZER_TLS_CERT_FILE");
  }

  @Test
  void theIdentitiesOfTheManualReachTheOptimizersPod() throws IOException {
    List<Json> pods = new ArrayList<>();
    Matcher values =
        Pattern.compile("(?s)```yaml\n(prometheusUrl:.*?)```")
            .matcher(Files.readString(SCENE.parts().home().resolve("docs/kubernetes.md")));
    while (values.find()) {
      assertThat(
              plane
                  .helm("upgrade", "--values " + SCENE.write("identity.yml", values.group(1)))
                  .orThrow())
          .doesNotContain("PodSecurity");
      pods.add(
          object("/apis/apps/v1", "deployments/productify-optimizer").at("spec/template/spec"));
    }
    Json account = object("/api/v1", "serviceaccounts/productify-optimizer");
    plane.helm("upgrade", URL).orThrow();

    assertThat(pods)
        .hasSize(2)
        .allMatch(pod -> pod.text("serviceAccountName").equals("productify-optimizer"));
    assertThat(pods.get(0).is("automountServiceAccountToken")).isTrue();
    assertThat(pods.get(1).list("containers")).hasSize(2);
    assertThat(account.texts("metadata/annotations")).containsKey("eks.amazonaws.com/role-arn");
    assertThat(
            object("/apis/apps/v1", "deployments/productify-optimizer")
                .text("spec/template/spec/serviceAccountName"))
        .isEqualTo("default");
  }
}
