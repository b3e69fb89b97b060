package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent starts a plugin once and never again: the plugin's launcher starts its JVM again. */
class PluginRestartTest {

  private static final String PLANNED =
      "external_plugin.productify-scaler: evaluated.*plan step \\d+ of";
  private static final Pattern SOCKET = Pattern.compile("serving.*socket=(\\S+)/s\\b");

  /** Starts an agent that scales a group by plans. */
  private static AutoscalerAgent agent(Stage stage, GroupId group) {
    stage.exporter.load(group, 350);
    // No plan lowers a count, so only the plugin could.
    HclText policy =
        stage.policy(group).withoutGuard().set("cache_size", "1\noverride_max_scale_down = 0");
    // So the plugin needs the agent's configuration, also after a restart.
    assertThat(policy.text()).doesNotContain("optimizer_url");
    AutoscalerAgent agent = stage.agent(policy);
    agent.awaitLine(0, PLANNED);
    return agent;
  }

  @Test
  void thePluginComesBackWithItsConfigurationAndLowersNoCountMeanwhile() {
    try (Stage stage = Stage.shared("plugin-restart")) {
      GroupId shop = stage.group("shop", 2);
      AutoscalerAgent agent = agent(stage, shop);
      stage.awaitCount(shop, count -> count >= 4);

      int first = assertComesBack(agent, "KILL");
      agent.awaitLine(first, "the plugin's JVM ended .*starts in 0 s");
      assertNeverBelow(4, stage, shop);
      stage.exporter.load(shop, 950);
      stage.awaitCount(shop, count -> count >= 9);

      assertComesBack(agent, "STOP");
      assertNeverBelow(9, stage, shop);
      stage.exporter.load(shop, 1550);
      stage.awaitCount(shop, count -> count >= 15);

      int reloaded = stage.reload(agent, "optimizer_url = \"http://127.0.0.1:1/nobody-here\"");
      agent.awaitLine(reloaded, "configuration taken");
      agent.awaitLine(reloaded, "optimizer unreachable, holding");
      int killed = signalJvm(agent, "KILL");
      agent.awaitLine(killed, "external_plugin.productify-scaler: serving");
      agent.awaitLine(agent.log().mark(), "optimizer unreachable, holding");
      agent.awaitLine(stage.reload(agent, stage.optimizerUrl()), PLANNED);

      assertLeavesNothingBehind("KILL", agent);
    }
  }

  /** Kills or stops the JVM. Returns the place in the agent's log before that. */
  private static int assertComesBack(AutoscalerAgent agent, String signal) {
    long launcher = agent.plugin().pid();
    int broken = signalJvm(agent, signal);
    agent.awaitLine(agent.log().mark(), PLANNED);
    assertThat(agent.plugin().pid()).isEqualTo(launcher);
    assertThat(agent.log().linesSince(broken)).noneMatch(line -> line.contains("[ERROR] agent"));
    return broken;
  }

  /** After the first call for the count that the load needs, no call asks for less. */
  private static void assertNeverBelow(long needed, Stage stage, GroupId group) {
    assertThat(
            stage.cluster.calls(group).stream().dropWhile(call -> call.count().orElse(0) < needed))
        .isNotEmpty()
        .allMatch(call -> call.count().orElse(needed) >= needed);
  }

  /** Returns the place in the log before the signal, once the launcher starts another JVM. */
  private static int signalJvm(AutoscalerAgent agent, String signal) {
    int mark = agent.log().mark();
    signal(agent.pluginJvm(), signal);
    String end =
        signal.equals("KILL")
            ? "ended with exit code 137"
            : "gave no sign of life for \\d+ s and was killed";
    agent.awaitLine(mark, "\\[WARN\\].*the plugin's JVM " + end);
    return mark;
  }

  private static void signal(ProcessHandle process, String name) {
    String pid = Long.toString(process.pid());
    try {
      assertThat(new ProcessBuilder("kill", "-" + name, pid).start().waitFor()).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException("kill cannot be run", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "TERM"})
  void leavesNothingBehindAnAgentThatEndsWhileTheJvmDoesNotStir(String signal) {
    try (Stage stage = Stage.shared("plugin-stopped-" + signal)) {
      AutoscalerAgent agent = agent(stage, stage.group("shop", 2));
      signal(agent.pluginJvm(), "STOP");
      assertLeavesNothingBehind(signal, agent);
    }
  }

  private static void assertLeavesNothingBehind(String signal, AutoscalerAgent agent) {
    ProcessHandle launcher = agent.plugin();
    List<ProcessHandle> started =
        Stream.concat(Stream.of(launcher), launcher.descendants()).toList();
    Matcher serving = SOCKET.matcher(agent.awaitLine(0, SOCKET.pattern()));
    assertThat(serving.find()).isTrue();
    Path directory = Path.of(serving.group(1));
    assertThat(directory).isDirectory();
    agent.process().signal(signal);
    assertThat(agent.process().awaitExit()).as("exit code of the agent").isPresent();
    for (ProcessHandle process : started) {
      Await.until("the end of " + process.pid(), () -> !process.isAlive());
    }
    Await.until("the end of its directory", () -> !Files.exists(directory));
  }

  @Test
  void startedByHandItExplainsItselfAndFails() {
    Parts parts = Parts.fromSystemProperties();
    try (Scene scene = new Scene(parts, "plugin-by-hand")) {
      ChildProcess plugin = scene.start("plugin", List.of(parts.plugin().toString()), Map.of());
      assertThat(plugin.awaitExit()).hasValue(1);
      assertThat(plugin.log().tail(5)).containsIgnoringCase("nomad autoscaler");
    }
  }
}
