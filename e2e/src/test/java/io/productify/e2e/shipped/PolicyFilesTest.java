package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.control.Limits;
import io.productify.e2e.nomad.Cluster;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.nomad.NomadApi;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.EvaluationLine;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The agent and the plugin accept every shipped policy as it is. Without an optimizer and without
 * data in Prometheus, they hold the count.
 */
class PolicyFilesTest {

  /** The only setting that the tests change, so that they wait for one second. */
  private static final String INTERVAL = "evaluation_interval";

  private static final List<Shipped> ONLY_FILES =
      List.of(
          new Shipped("node-share", new GroupId("cache", "cache"), 3),
          new Shipped("worker-queue", new GroupId("mailer", "worker"), 4));

  /** For the same group as the first one, so it needs an agent of its own. */
  private static final Shipped DRY_RUN = new Shipped("observe", new GroupId("shop", "web"), 3);

  private final Parts parts = Parts.fromSystemProperties();
  private final Cluster cluster = new Cluster(Duration.ZERO);
  private Scene scene;

  /** A policy, the group that it scales, and the count that runs. */
  record Shipped(String name, GroupId group, long count) {}

  /** The policies that a shipped job has, too. */
  static List<Shipped> ofJobs() {
    return List.of(
        new Shipped("traefik", new GroupId("cart", "web"), 3),
        new Shipped("predictive", new GroupId("shop", "web"), 3),
        new Shipped("scale-from-zero", new GroupId("reports", "web"), 1));
  }

  @BeforeEach
  void openScene(TestInfo test) {
    scene = new Scene(parts, "policy-files/" + test.getTestMethod().orElseThrow().getName());
  }

  @AfterEach
  void closeScene() {
    scene.close();
  }

  @Test
  void theAgentEvaluatesThePolicyFiles() {
    evaluateFiles(Stream.concat(ofJobs().stream(), ONLY_FILES.stream()).toList());
  }

  @Test
  void theAgentEvaluatesTheDryRun() {
    evaluateFiles(List.of(DRY_RUN));
  }

  private void evaluateFiles(List<Shipped> policies) {
    List<HclText> texts = new ArrayList<>();
    for (Shipped policy : policies) {
      cluster.add(policy.group(), limits(scalingOfFile(policy)), policy.count());
      texts.add(HclText.read(file(policy)).setText(INTERVAL, "1s"));
    }
    assertHeld(agent(texts), policies);
  }

  @ParameterizedTest
  @MethodSource("ofJobs")
  void theJobSaysWhatThePolicyFileSays(Shipped policy) {
    ObjectNode ofFile = scalingOfFile(policy).deepCopy();
    ObjectNode ofJob = scalingOfJob(policy).deepCopy();

    // Only the file has to say what is scaled.
    ofFile.remove("type");
    ((ObjectNode) Hcl.block(ofFile, "policy")).remove("target");

    for (JsonNode scaling : List.of(ofFile, ofJob)) {
      strategies(scaling).forEach(block -> block.remove(List.of("namespace", "job", "min", "max")));
    }

    assertThat(ofJob).isEqualTo(ofFile);
  }

  @ParameterizedTest
  @MethodSource("ofJobs")
  void theStrategyBlockOfAFileRepeatsTheLimitsOfThePolicy(Shipped policy) {
    JsonNode scaling = scalingOfFile(policy);

    assertThat(strategies(scaling))
        .isNotEmpty()
        .allSatisfy(strategy -> {
          assertThat(strategy.path("min")).isEqualTo(scaling.path("min"));
          assertThat(strategy.path("max")).isEqualTo(scaling.path("max"));
        });
  }

  @Test
  void everyPolicyFileIsOneThatTheTestsKnow() throws IOException {
    try (Stream<Path> shipped = Files.list(parts.policies().resolve("files"))) {
      assertThat(shipped.map(file -> file.getFileName().toString().replace(".hcl", "")))
          .containsExactlyInAnyOrderElementsOf(
              Stream.concat(
                      Stream.of(ofJobs(), ONLY_FILES).flatMap(List::stream).map(Shipped::name),
                      Stream.of(DRY_RUN.name(), "hosts"))
                  .toList());
    }
  }

  @Test
  void theClusterPolicyAddsOneMachineWhileTheHostSignalIsUp() {
    JsonNode scaling =
        Hcl.block(
            Hcl.parse(parts, parts.policies().resolve("files/hosts.hcl")),
            "scaling",
            "hosts-default");
    assertThat(scaling.path("type").asText()).isEqualTo("cluster");
    JsonNode policy = Hcl.block(scaling, "policy");
    JsonNode check = Hcl.block(policy, "check", "wanted");
    assertThat(check.path("query").asText())
        .contains("pfy_host_capacity_wanted")
        .endsWith("or vector(0)");
    JsonNode strategy = Hcl.block(check, "strategy", "threshold");
    // 1 lies within the bounds and 0 does not.
    assertThat(strategy.path("lower_bound").asInt()).isEqualTo(1);
    assertThat(strategy.path("upper_bound").asInt()).isGreaterThan(1);
    assertThat(strategy.path("delta").asInt()).isEqualTo(1);
    assertThat(strategy.path("within_bounds_trigger").asInt()).isEqualTo(1);
    assertThat(policy.path("target").isMissingNode()).isFalse();
  }

  @Test
  void theAgentRefusesAPolicyThatIsNotOne() {
    AutoscalerAgent agent = agent(List.of(new HclText("broken.hcl", "scaling \"x\" {\n")));

    assertThat(agent.awaitLine(0, "failed to decode file")).contains("broken.hcl");
  }

  private AutoscalerAgent agent(List<HclText> policies) {
    String nomad = scene.own(NomadApi.serve(cluster)).address();
    String prometheus = PrometheusServer.start(scene, "prometheus", FreePorts.next()).address();
    String nobody = "http://127.0.0.1:" + FreePorts.next();
    return AutoscalerAgent.start(
        scene, new AutoscalerAgent.Addresses(nomad, prometheus, nobody, "any-token"), policies);
  }

  private void assertHeld(AutoscalerAgent agent, List<Shipped> policies) {
    for (Shipped policy : policies) {
      EvaluationLine line = agent.awaitEvaluation(policy.group(), 0, evaluation -> true);
      assertThat(line.from()).isEqualTo(policy.count());
      assertThat(line.to()).isEqualTo(policy.count());
      assertThat(line.reason()).contains("holding " + policy.count());
      assertThat(line.meta()).contains("source:fallback");
      assertThat(cluster.calls(policy.group())).isEmpty();
    }
    assertThat(agent.log().lines())
        .as("the plugin knows every key of the shipped policies")
        .noneMatch(text -> text.contains("is not a known key"));
  }

  private Path file(Shipped policy) {
    return parts.policies().resolve("files/" + policy.name() + ".hcl");
  }

  private JsonNode scalingOfFile(Shipped policy) {
    GroupId group = policy.group();
    return Hcl.block(Hcl.parse(parts, file(policy)), "scaling", group.job() + "-" + group.group());
  }

  private JsonNode scalingOfJob(Shipped policy) {
    Path file = parts.policies().resolve("jobs/" + policy.name() + ".nomad.hcl");
    JsonNode job = Hcl.block(Hcl.parse(parts, file), "job", policy.group().job());
    return Hcl.block(Hcl.block(job, "group", policy.group().group()), "scaling");
  }

  /** Returns the blocks of this project's strategy. */
  private static List<ObjectNode> strategies(JsonNode scaling) {
    return Hcl.block(scaling, "policy").path("check").findValues("productify-scaler").stream()
        .map(blocks -> (ObjectNode) blocks.get(0))
        .toList();
  }

  private static Limits limits(JsonNode scaling) {
    return new Limits(scaling.path("min").asInt(), scaling.path("max").asInt());
  }
}
