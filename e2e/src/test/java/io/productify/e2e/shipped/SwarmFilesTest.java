package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of deploy/swarm, as far as they can be tried without an OpenStack. */
class SwarmFilesTest {

  @AutoClose private final Scene scene = new Scene(Parts.fromSystemProperties(), "swarm-files");

  private Path shipped(String name) {
    return scene.parts().home().resolve("deploy/swarm").resolve(name);
  }

  private static JsonNode read(Path file) throws IOException {
    return new YAMLMapper().readTree(file.toFile());
  }

  private void run(Map<String, String> environment, String... command) {
    ChildProcess process = scene.start("command", List.of(command), environment);
    assertThat(process.awaitExit()).as(process.log().tail(10)).hasValue(0);
  }

  @Test
  void noUpdateOfAParameterReplacesAWorker() throws IOException {
    JsonNode template = read(shipped("heat-pool.yml"));
    JsonNode server = template.at("/resources/workers/properties/resource/properties");

    assertThat(server.path("user_data_update_policy").asText()).isEqualTo("IGNORE");
    assertThat(
            server.properties().stream()
                .filter(property -> !List.of("user_data", "metadata").contains(property.getKey()))
                .flatMap(property -> property.getValue().findValuesAsText("get_param").stream()))
        .isNotEmpty()
        .allMatch(parameter -> template.at("/parameters/" + parameter + "/immutable").asBoolean());
  }

  @Test
  void anEditOfTheTemplateReplacesOneWorkerAtATimeAndWaitsForItToJoin() throws IOException {
    JsonNode updates =
        read(shipped("heat-pool.yml")).at("/resources/workers/properties/rolling_updates");

    assertThat(updates.path("max_batch_size").asInt()).isOne();
    assertThat(updates.path("pause_time").asInt()).isGreaterThanOrEqualTo(300);
  }

  /** Returns the script that a new worker runs. */
  private String userData() throws IOException {
    JsonNode userData = read(shipped("heat-pool.yml")).findValue("user_data").path("str_replace");
    String script = userData.path("template").asText();
    for (Map.Entry<String, JsonNode> part : userData.path("params").properties()) {
      JsonNode file = part.getValue().path("get_file");
      script =
          script.replace(
              part.getKey(), file.isTextual() ? Files.readString(shipped(file.asText())) : "x");
    }
    return script;
  }

  @Test
  void aNewWorkerGetsTheShutdownUnit() throws IOException {
    String script = userData();

    run(Map.of(), "sh", "-n", scene.write("user-data", script).toString());
    assertThat(script)
        .contains("ExecStop=", "swarmctl-worker post-start", "enable --now swarmctl-pre-terminate")
        .doesNotContainPattern("%\\w+%");
  }

  @Test
  void theAlarmHasAnAddressOfItsOwn() throws IOException {
    JsonNode actions = read(shipped("heat-pool.yml")).findValue("alarm_actions");

    assertThat(actions.findValuesAsText("get_param")).doesNotContain("manager");
  }

  @Test
  void aNewWorkerDoesNotOverwriteTheSettingsOfItsImage() throws IOException {
    assertThat(userData())
        .doesNotContainPattern(">\\s*/etc/docker/daemon.json")
        .contains("/usr/local/bin/swarmctl-worker label");
  }

  /** Returns the page that a file names as its explanation. */
  private String pageOf(String name) throws IOException {
    String page = matches("docs/\\S+\\.md", Files.readString(shipped(name))).get(0);
    return Files.readString(scene.parts().home().resolve(page));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"heat-pool.yml", "openstack.yml", "swarmctl.yml"})
  void thePagesThatAFileNamesExist(String name) throws IOException {
    assertThat(matches("docs/\\S+\\.md", Files.readString(shipped(name))))
        .isNotEmpty()
        .allSatisfy(page -> assertThat(scene.parts().home().resolve(page)).exists());
  }

  /** A variable that is left out falls back: to images that only the manager has, for one. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theDeployForOpenStackKeepsEveryVariableOfTheStack(boolean inThePage) throws IOException {
    String text = inThePage ? pageOf("openstack.yml") : Files.readString(shipped("openstack.yml"));
    List<String> variables = matches("(?<=\\$\\{)\\w+", Files.readString(shipped("swarmctl.yml")));

    assertThat(variables).contains("IMAGES", "TRAEFIK");
    assertThat(matches(".*docker stack deploy.*", text.replace("\\\n", "")))
        .isNotEmpty()
        .allSatisfy(command ->
            assertThat(command)
                .contains(variables.stream().map(name -> name + "=").toList())
                .contains("--with-registry-auth")
                .doesNotContain("localhost"));
  }

  @Test
  void thePageRequiresARegistryBeforeItCreatesAPool() throws IOException {
    String page = pageOf("openstack.yml");

    assertThat(page.substring(0, page.indexOf("openstack stack create")))
        .contains("registry", "cAdvisor");
  }

  @Test
  void thePageSaysWhatRemovesAMachineWithoutADrain() throws IOException {
    assertThat(pageOf("heat-pool.yml"))
        .doesNotContain("never goes without")
        .contains("stack update", "Nova deletes without a shutdown");
  }

  @Test
  void theLabelsOfAPoolJoinTheSettingsOfTheImage() throws IOException {
    Path file =
        scene.write("daemon.json", "{\"mtu\": 1450, \"labels\": [\"disk=ssd\", \"pool=old\"]}");

    run(Map.of(), shipped("swarmctl-worker").toString(), "label", "gpu", file.toString());

    assertThat(read(file))
        .hasToString(
            "{\"mtu\":1450,\"labels\":[\"disk=ssd\",\"pool=gpu\",\"lifecycle=ephemeral\"]}");
  }

  @Test
  void anEditOfThePolicyFileLastsUntilTheStackHasAnotherPolicy() throws IOException {
    JsonNode optimizer = read(shipped("swarmctl.yml")).at("/services/optimizer");
    String entrypoint =
        optimizer
            .at("/entrypoint/2")
            .asText()
            .replace("$$", "$")
            .replace("/opt/optimizer/optimizer", "true");
    String file = scene.path("policy.yml").toString();
    Map<String, String> first = Map.of("OPTIMIZER_POLICY_FILE", file, "POLICY", "first\n");

    run(first, "sh", "-ec", entrypoint);
    assertThat(Path.of(file)).hasContent("first");
    scene.write("policy.yml", "edited");
    run(first, "sh", "-ec", entrypoint);
    assertThat(Path.of(file)).hasContent("edited");
    run(Map.of("OPTIMIZER_POLICY_FILE", file, "POLICY", "second\n"), "sh", "-ec", entrypoint);
    assertThat(Path.of(file)).hasContent("second");
    assertThat(optimizer.at("/environment/OPTIMIZER_POLICY_FILE").asText()).startsWith("/data/");
  }

  @Test
  void theTokenTravelsOnlyOnAnEncryptedNetworkAndNoPortIsPublished() throws IOException {
    JsonNode stack = read(shipped("swarmctl.yml"));
    String alias = stack.at("/services/optimizer/networks/encrypted/aliases/0").asText();

    assertThat(stack.at("/services/swarmctl/environment/OPTIMIZER_URL").asText())
        .isEqualTo("http://%s:8080", alias);
    assertThat(stack.at("/networks/encrypted/driver_opts").has("encrypted")).isTrue();
    assertThat(stack.findValues("ports")).isEmpty();
  }

  @Test
  void thePrometheusOfTheStackDropsTheLifetimeOfStreams() throws IOException {
    String config =
        read(shipped("swarmctl.yml"))
            .at("/services/prometheus/environment/CONFIG")
            .asText()
            .replaceAll("\\$\\{\\w+:-(\\w+)}", "$1");
    Path file = scene.write("prometheus.yml", config);

    run(Map.of(), "promtool", "check", "config", file.toString());
    JsonNode rule = read(file).findPath("metric_relabel_configs").path(0);
    String dropped = rule.path("regex").asText();
    assertThat("traefik_service_request_duration_seconds_sum;websocket").matches(dropped);
    assertThat("traefik_service_request_duration_seconds_sum;http").doesNotMatch(dropped);
    assertThat("traefik_service_request_duration_seconds_count;sse").matches(dropped);
    assertThat(rule.path("action").asText()).isEqualTo("drop");
  }
}
