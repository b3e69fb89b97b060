package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.goplugin.Action;
import io.productify.e2e.goplugin.Evaluation;
import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each built program starts by its launcher, and does what it can without a server. */
@Tag("quick")
class SmokeTest {

  private static final Parts PARTS = Parts.fromSystemProperties();
  private static final String TOKEN = "smoke";

  private final Scene scene = new Scene(PARTS, "smoke");

  @AfterEach
  void end() {
    scene.close();
  }

  @Test
  void thePluginGetsAPlanFromTheOptimizer() {
    OptimizerService optimizer =
        OptimizerService.start(scene, TOKEN, Map.of("OPTIMIZER_ONLY_TEST_DATA", "true"));
    PluginProcess plugin = scene.startPlugin(TOKEN, Map.of("optimizer_url", optimizer.address()));
    Map<String, String> policy = Map.of("metric_app_name", "diurnal", "min", "5", "max", "100");

    Action action = plugin.run(new Evaluation("smoke", "vector(1)", policy, 1), 1);

    assertThat(action.reason())
        .matches("(Scaling|Keeping) .*")
        .contains("; plan step 1", "from milp", "requests/s");
    assertThat(action.count()).isGreaterThanOrEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({
    "own.properties, %prod.optimizer.prometheus-url=http://ADDRESS",
    "own.yaml, optimizer: {prometheus-url: \"http://ADDRESS\"}"
  })
  void aCommandFindsItsSettingsWhereTheServiceDoes(String name, String text) {
    String closed = "127.0.0.1:" + FreePorts.next();
    Path file = scene.write(name, text.replace("ADDRESS", closed));

    String said =
        run(PARTS.optimizer(), Map.of("QUARKUS_CONFIG_LOCATIONS", file.toString()), "doctor");

    assertThat(said).contains(closed);
  }

  @Test
  void swarmctlNamesADockerThatIsNotThere() {
    String socket = "unix://" + scene.path("none.sock");
    Map<String, String> environment =
        Map.of(
            "DOCKER_HOST", socket,
            "OPTIMIZER_URL", "http://127.0.0.1:" + FreePorts.next(),
            "OPTIMIZER_TOKEN", TOKEN);

    assertThat(
            run(PARTS.home().resolve("swarm/target/dist/swarmctl"), environment, "doctor", "shop"))
        .contains("Docker", "none.sock");
  }

  @Test
  void theControllerSaysThatItHasNoCluster() {
    Map<String, String> environment =
        Map.of("KUBECONFIG", scene.path("none").toString(), "KUBERNETES_SERVICE_HOST", "");

    assertThat(
            run(PARTS.home().resolve("kubernetes/target/dist/productify-controller"), environment))
        .contains("there is no cluster");
  }

  /** Returns the output of a program that must fail with the exit code 1. */
  private String run(Path program, Map<String, String> environment, String... arguments) {
    List<String> command =
        Stream.concat(Stream.of(program.toString()), Stream.of(arguments)).toList();
    ChildProcess process = scene.start("program", command, environment);
    assertThat(process.awaitExit()).as(process.log().tail(20)).hasValue(1);
    return process.log().tail(20);
  }
}
