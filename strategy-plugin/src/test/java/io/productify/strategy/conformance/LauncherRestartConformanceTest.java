package io.productify.strategy.conformance;

import static io.productify.strategy.testing.Checks.block;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.productify.strategy.Await;
import io.productify.strategy.testing.StubOptimizer;
import io.productify.strategy.wire.SetConfigRequest;
import io.productify.strategy.wire.StrategyPluginServiceGrpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restarts after a crash of the JVM, in every installed shell. */
@Timeout(Await.LIMIT_SECONDS)
class LauncherRestartConformanceTest {

  private static final String PLAN =
      "{\"desired\":[5],\"step_seconds\":3600,\"engine\":\"milp\",\"fallback\":false,"
          + "\"drift_score\":null,\"regime\":\"steady\",\"reason\":\"ok\",\"decision_id\":\"01J\"}";

  private static Map<String, String> blockWithoutOptimizer() {
    Map<String, String> block = new TreeMap<>(block("http://127.0.0.1:1"));
    block.remove("optimizer_url");
    block.remove("optimizer_token");
    return block;
  }

  @ParameterizedTest
  @MethodSource("io.productify.strategy.conformance.Launched#shells")
  void servesOnTheSameSocketAndConnectionAfterItsJvmWasKilled(List<String> command)
      throws Exception {
    try (StubOptimizer optimizer = StubOptimizer.answering(200, PLAN);
        AgentStandIn agent = AgentStandIn.start(command, Map.of())) {
      var strategy = StrategyPluginServiceGrpc.newBlockingStub(agent.connect());
      var request = AgentStandIn.request(block(optimizer.url()), 3, 42);
      assertThat(strategy.run(request).getAction().getCount()).isEqualTo(5);

      ProcessHandle old = Launched.jvm(agent);
      old.destroyForcibly();
      Launched.awaitCount(5, strategy, request);

      assertThat(Launched.jvm(agent).pid()).isNotEqualTo(old.pid());
      assertThat(Files.getPosixFilePermissions(agent.socket().getParent()))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      JsonObject line = Launched.lastOf(agent, "the plugin's JVM ended");
      assertThat(line.get("@level").getAsString()).isEqualTo("warn");
      assertThat(line.get("@message").getAsString())
          .isEqualTo("the plugin's JVM ended with exit code 137, the next starts in 0 s");
      assertThat(line.get("@timestamp").getAsString())
          .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}Z");
      agent.terminate();
      assertThat(agent.restOfStdout()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("io.productify.strategy.conformance.Launched#shells")
  void handsTheAgentsConfigurationFromOneJvmToTheNext(List<String> command) throws Exception {
    try (StubOptimizer first = StubOptimizer.answering(200, PLAN);
        StubOptimizer second = StubOptimizer.answering(200, PLAN);
        AgentStandIn agent = AgentStandIn.start(command, Map.of())) {
      configure(agent, first, "first-token");
      Launched.killJvm(agent);
      assertThat(agent.run(blockWithoutOptimizer(), 3, 42).getCount()).isEqualTo(5);

      configure(agent, second, "second-token");
      Launched.killJvm(agent);
      assertThat(agent.run(blockWithoutOptimizer(), 3, 42).getCount()).isEqualTo(5);

      // On a busy machine a request may be repeated.
      assertThat(first.requests())
          .isNotEmpty()
          .allMatch(request -> request.authorization().equals("Bearer first-token"));
      assertThat(second.requests())
          .isNotEmpty()
          .allMatch(request -> request.authorization().equals("Bearer second-token"));
      assertThat(String.join("\n", agent.stopAndReadStderr()))
          .doesNotContain("first-token", "second-token");
    }
  }

  private static void configure(AgentStandIn agent, StubOptimizer optimizer, String token) {
    var _ =
        agent
            .base()
            .setConfig(
                SetConfigRequest.newBuilder()
                    .putConfig("optimizer_url", optimizer.url())
                    .putConfig("optimizer_token", token)
                    .build());
  }

  @Test
  void keepsTheConfigurationInNoFileThatHasAName() throws Exception {
    try (StubOptimizer optimizer = StubOptimizer.answering(200, PLAN);
        AgentStandIn agent = AgentStandIn.start()) {
      configure(agent, optimizer, "hidden-token");

      Path memory = Path.of("/proc", Long.toString(agent.process().pid()), "fd", "3");
      assertThat(Files.readSymbolicLink(memory).toString()).endsWith(" (deleted)");
      assertThat(Files.getPosixFilePermissions(memory))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      assertThat(Files.readString(memory, ISO_8859_1)).contains("hidden-token");
      try (Stream<Path> files = Files.list(agent.socket().getParent())) {
        assertThat(files).containsExactly(agent.socket());
      }
    }
  }

  @Test
  void doesNotServeWithoutTheConfigurationThatItCannotTakeAnyMore(@TempDir Path directory)
      throws Exception {
    Path authority = certificate(directory);
    try (StubOptimizer optimizer = StubOptimizer.answering(200, PLAN);
        AgentStandIn agent =
            AgentStandIn.start(AgentStandIn.LAUNCHER, Map.of("OPTIMIZER_URL", optimizer.url()))) {
      var _ =
          agent
              .base()
              .setConfig(
                  SetConfigRequest.newBuilder()
                      .putConfig("optimizer_ca_file", authority.toString())
                      .build());
      Path away = Files.move(authority, directory.resolve("away"));
      Launched.jvm(agent).destroyForcibly();

      assertThat(Launched.lastOf(agent, "cannot start").get("@message").getAsString())
          .contains("optimizer_ca_file");
      Files.move(away, authority);
      Launched.awaitServing(agent);
      assertThat(agent.run(blockWithoutOptimizer(), 3, 42).getCount()).isEqualTo(5);
    }
  }

  private static Path certificate(Path directory) throws Exception {
    Path store = directory.resolve("store");
    Path pem = directory.resolve("ca.pem");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    String key = "-J-XX:TieredStopAtLevel=1 -keystore " + store + " -storepass changeit -alias ca";
    Launched.run(keytool + " -genkeypair -keyalg EC -dname CN=ca " + key);
    Launched.run(keytool + " -exportcert -rfc -file " + pem + " " + key);
    return pem;
  }

  @ParameterizedTest
  @MethodSource("io.productify.strategy.conformance.Launched#shells")
  void waitsLongerAfterEachDeathInARowAndAsksForHelp(List<String> command, @TempDir Path copy)
      throws Exception {
    // Each second of the pauses lasts a tenth, and no life is long enough to end the row.
    Path launcher =
        Launched.changedCopy(
            copy,
            Map.of("^    doze 1$", "    doze 0.1", "^quiet_seconds=60", "quiet_seconds=3600"));
    List<String> quick = new ArrayList<>(command);
    quick.set(command.size() - 1, launcher.toString());
    try (AgentStandIn agent = AgentStandIn.start(quick, Map.of())) {
      for (int death = 1; death < 5; death++) {
        ProcessHandle old = Launched.jvm(agent);
        old.destroyForcibly();
        Launched.nextJvm(Launched.launcher(agent), old);
      }
      Launched.jvm(agent).destroyForcibly();

      JsonObject complaint = Launched.lastOf(agent, "5th time in a row");
      assertThat(complaint.get("@level").getAsString()).isEqualTo("error");
      assertThat(complaint.get("@message").getAsString())
          .contains("exit code 137")
          .contains("memory limit")
          .contains("hs_err_pid");
      assertThat(
              agent.stderrSoFar().stream()
                  .filter(line -> line.contains("the plugin's JVM ended"))
                  .map(line -> JsonParser.parseString(line).getAsJsonObject()))
          .extracting(line -> line.get("delay_seconds").getAsString())
          .containsExactly("0", "1", "2", "4", "8");
    }
  }

  @Test
  void forgetsTheDeathsBeforeAQuietTime(@TempDir Path copy) throws Exception {
    Path uptime = Files.writeString(copy.resolve("uptime"), "1.00 0\n");
    Path launcher = Launched.changedCopy(copy, Map.of("/proc/uptime", "'" + uptime + "'"));
    try (AgentStandIn agent = AgentStandIn.start(launcher, Map.of())) {
      for (int death = 1; death <= 2; death++) {
        ProcessHandle old = Launched.jvm(agent);
        old.destroyForcibly();
        Launched.nextJvm(Launched.launcher(agent), old);
      }
      Launched.awaitServing(agent);
      Files.writeString(uptime, "1000.00 0\n");
      Launched.killJvm(agent);

      Supplier<List<String>> deaths =
          () ->
              agent.stderrSoFar().stream()
                  .filter(line -> line.contains("the plugin's JVM ended"))
                  .toList();
      Await.until("the third death", () -> deaths.get().size() == 3);
      assertThat(deaths.get())
          .extracting(line ->
              JsonParser.parseString(line).getAsJsonObject().get("delay_seconds").getAsString())
          .containsExactly("0", "1", "0");
    }
  }

  @ParameterizedTest
  @MethodSource("io.productify.strategy.conformance.Launched#shells")
  void keepsTryingInPeaceWhileThereIsNoJava(List<String> command, @TempDir Path directory)
      throws Exception {
    Path java = directory.resolve("java");
    Files.createSymbolicLink(java, Path.of(System.getProperty("java.home")));
    try (AgentStandIn agent = AgentStandIn.start(command, Map.of("JAVA_HOME", java.toString()))) {
      Path away = Files.move(java, directory.resolve("away"));
      Launched.jvm(agent).destroyForcibly();

      JsonObject death = Launched.lastOf(agent, "exit code 127");
      assertThat(Integer.parseInt(death.get("delay_seconds").getAsString())).isPositive();
      assertThat(agent.socket()).doesNotExist();
      Files.move(away, java);
      Launched.awaitServing(agent);
    }
    Files.delete(java);
  }

  @Test
  void makesItsDirectoryAgainIfItWasTidiedAway() throws Exception {
    try (AgentStandIn agent = AgentStandIn.start()) {
      Files.delete(agent.socket());
      Files.delete(agent.socket().getParent());
      ProcessHandle old = Launched.jvm(agent);
      old.destroyForcibly();
      Launched.nextJvm(Launched.launcher(agent), old);
      Launched.awaitServing(agent);

      assertThat(Files.getPosixFilePermissions(agent.socket().getParent()))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  void doesNotServeInADirectoryThatAnotherPutInThePlaceOfItsOwn(@TempDir Path other)
      throws Exception {
    try (AgentStandIn agent = AgentStandIn.start()) {
      Path directory = agent.socket().getParent();
      Files.delete(agent.socket());
      Files.delete(directory);
      Files.createSymbolicLink(directory, other);
      Launched.jvm(agent).destroyForcibly();

      assertThat(Launched.lastOf(agent, "is not its own any more").get("@level").getAsString())
          .isEqualTo("error");
      Launched.lastOf(agent, "exit code 1,");
      assertThat(other).isEmptyDirectory();
    }
  }

  @Test
  void startsAgainAfterACrashAndKeepsWhatTheJvmSaysFromStdout(@TempDir Path directory)
      throws Exception {
    Path report = directory.resolve("report");
    String options = "-XX:-CreateCoredumpOnCrash -XX:ErrorFile=" + report;
    try (AgentStandIn agent =
        AgentStandIn.start(AgentStandIn.LAUNCHER, Map.of("JAVA_TOOL_OPTIONS", options))) {
      ProcessHandle old = Launched.jvm(agent);
      Launched.signal(old, "QUIT");
      awaitStderr(agent, "Full thread dump");
      Launched.signal(old, "SEGV");
      Launched.nextJvm(Launched.launcher(agent), old);
      Launched.awaitServing(agent);

      assertThat(report).isNotEmptyFile();
      JsonObject death = Launched.lastOf(agent, "the plugin's JVM ended with exit code 1,");
      assertThat(death.get("jvm_said").getAsString())
          .contains("\n# A fatal error has been detected by the Java Runtime Environment:\n")
          .hasSizeLessThan(3_000);
      agent.terminate();
      assertThat(agent.restOfStdout()).isEmpty();
    }
  }

  @Test
  void startsAgainWithAFullHeap(@TempDir Path directory) throws Exception {
    Path filler = HeapFiller.jarIn(directory);
    try (AgentStandIn agent = AgentStandIn.start()) {
      ProcessHandle old = Launched.jvm(agent);
      HeapFiller.fill(old, filler);
      Launched.nextJvm(Launched.launcher(agent), old);
      Launched.awaitServing(agent);

      assertThat(Launched.lastOf(agent, "the plugin's JVM ended").get("exit_code").getAsString())
          .isEqualTo("3");
    }
  }

  @ParameterizedTest
  @MethodSource("io.productify.strategy.conformance.Launched#shells")
  void tellsWhatADeadJvmSaidInOneLineOfTheLogWhateverIsInIt(List<String> command) throws Exception {
    // The JVM repeats these options on its stderr.
    String options = "-Dsaid=\"a\\b\"\t-Dlast=\u00fc";
    try (AgentStandIn agent =
        AgentStandIn.start(command, Map.of("JAVA_TOOL_OPTIONS", options, "LC_ALL", "C.UTF-8"))) {
      awaitStderr(agent, "Picked up JAVA_TOOL_OPTIONS: " + options);
      Launched.killJvm(agent);

      assertThat(Launched.lastOf(agent, "the plugin's JVM ended").get("jvm_said").getAsString())
          .isEqualTo("Picked up JAVA_TOOL_OPTIONS: " + options.replace('\t', ' '));
    }
  }

  private static void awaitStderr(AgentStandIn agent, String text) throws Exception {
    Await.until(text, () -> agent.stderrSoFar().stream().anyMatch(line -> line.contains(text)));
  }
}
