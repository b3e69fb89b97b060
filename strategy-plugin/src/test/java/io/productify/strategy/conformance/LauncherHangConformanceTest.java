package io.productify.strategy.conformance;

import static io.productify.strategy.testing.Checks.block;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.productify.strategy.Await;
import io.productify.strategy.testing.StubOptimizer;
import io.productify.strategy.wire.StrategyPluginServiceGrpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** JVMs that hang, which the launcher kills and restarts. */
@Timeout(Await.LIMIT_SECONDS)
class LauncherHangConformanceTest {

  private static final String PLAN = "{\"desired\":[5],\"step_seconds\":3600}";

  /**
   * A copy of the plugin whose guard makes a round only when the test asks, and takes a stopped JVM
   * for one that hangs.
   */
  private static Path withPlayedRounds(Path directory) throws Exception {
    Path round = directory.resolve("round");
    return Launched.changedCopy(
        directory,
        Map.of(
            "^stopped_rounds=\\d+",
            "stopped_rounds=99 PRODUCTIFY_TEST_TIMEOUT_SECONDS=",
            "nap_for \"\\$round_seconds\"",
            "nap_for 0.02",
            "^ +watch_pulse$",
            "if [ -e '%1$s' ]; then watch_pulse; rm '%1$s'; fi".formatted(round)));
  }

  private static void playRound(Path directory) throws Exception {
    Path round = Files.createFile(directory.resolve("round"));
    Await.until("the round", () -> !Files.exists(round));
  }

  private static void playRoundsUntilTheEndOf(ProcessHandle jvm, Path directory) throws Exception {
    while (jvm.isAlive()) {
      playRound(directory);
    }
  }

  private static String lastDeath(AgentStandIn agent, String containing) throws Exception {
    JsonObject line = Launched.lastOf(agent, containing);
    assertThat(line.get("exit_code").getAsString()).isEqualTo("137");
    return line.get("@message").getAsString();
  }

  @ParameterizedTest
  @MethodSource("io.productify.strategy.conformance.Launched#shells")
  void endsAJvmThatIsStoppedAndServesAgainOnTheSameConnection(List<String> command)
      throws Exception {
    try (StubOptimizer optimizer = StubOptimizer.answering(200, PLAN);
        AgentStandIn agent = AgentStandIn.start(command, Map.of())) {
      var strategy = StrategyPluginServiceGrpc.newBlockingStub(agent.connect());
      var request = AgentStandIn.request(block(optimizer.url()), 3, 42);
      assertThat(strategy.run(request).getAction().getCount()).isEqualTo(5);

      ProcessHandle old = Launched.jvm(agent);
      Launched.signal(old, "STOP");
      Launched.awaitCount(5, strategy, request);

      assertThat(old.isAlive()).isFalse();
      assertThat(lastDeath(agent, "no sign of life"))
          .matches(
              "the plugin's JVM gave no sign of life for \\d+ s and was killed, the next starts in"
                  + " 0 s");
      agent.terminate();
      assertThat(agent.restOfStdout()).isEmpty();
    }
  }

  /**
   * It counts rounds of two seconds and reads no clock, so the time of a suspended machine does not
   * count.
   */
  @Test
  void givesAJvmThatHangsByItselfMoreRoundsEachTime(@TempDir Path directory) throws Exception {
    Path launcher = withPlayedRounds(directory);
    try (AgentStandIn agent = AgentStandIn.start(launcher, Map.of())) {
      ProcessHandle first = Launched.jvm(agent);
      Launched.awaitPulse(agent);
      Launched.signal(first, "STOP");
      playRoundsUntilTheEndOf(first, directory);
      assertThat(lastDeath(agent, "no sign of life")).contains("for 12 s");

      ProcessHandle second = Launched.nextJvm(Launched.launcher(agent), first);
      Launched.awaitPulse(agent);
      Launched.signal(second, "STOP");
      playRoundsUntilTheEndOf(second, directory);
      assertThat(lastDeath(agent, "no sign of life for 22 s")).contains("the next starts in 1 s");
    }
  }

  @Test
  void asksAJvmThatHangsForItsThreadsAndLetsItLiveIfThatWakesIt(@TempDir Path directory)
      throws Exception {
    Path launcher = withPlayedRounds(directory);
    try (AgentStandIn agent = AgentStandIn.start(launcher, Map.of())) {
      ProcessHandle jvm = Launched.jvm(agent);
      Launched.awaitPulse(agent);
      Launched.signal(jvm, "STOP");
      while (!isAskedForItsThreads(jvm)) {
        playRound(directory);
      }
      Launched.signal(jvm, "CONT");

      Await.until(
          "the threads",
          () -> agent.stderrSoFar().stream().anyMatch(line -> line.contains("Full thread dump")));
      Launched.awaitPulse(agent);
      playRound(directory);
      Launched.awaitPulse(agent);
      assertThat(jvm.isAlive()).isTrue();
      assertThat(agent.stderrSoFar()).noneMatch(line -> line.contains("no sign of life"));
    }
  }

  /** Whether SIGQUIT, number 3, waits for the stopped process to go on. */
  private static boolean isAskedForItsThreads(ProcessHandle process) throws Exception {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    try (Stream<String> lines = Files.lines(status)) {
      String pending = lines.filter(line -> line.startsWith("ShdPnd:")).findFirst().orElseThrow();
      return (Long.parseUnsignedLong(pending.substring(7).strip(), 16) & 1 << 2) != 0;
    }
  }

  @Test
  void givesUpAJvmThatDoesNotComeToServe(@TempDir Path directory) throws Exception {
    Path java = directory.resolve("java");
    Files.createSymbolicLink(java, Path.of(System.getProperty("java.home")));
    Path launcher = withPlayedRounds(directory);
    try (AgentStandIn agent = AgentStandIn.start(launcher, Map.of("JAVA_HOME", java.toString()))) {
      Path away = Files.move(java, directory.resolve("away"));
      Path program = Files.createDirectories(java.resolve("bin")).resolve("java");
      Path pid = directory.resolve("pid");
      Files.writeString(program, "#!/bin/sh\necho $$ >'" + pid + "'\nexec sleep 600\n");
      Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
      Launched.jvm(agent).destroyForcibly();

      Await.until("its successor", () -> Files.exists(pid) && Files.size(pid) > 0);
      Files.delete(program);
      Files.delete(program.getParent());
      Files.delete(java);
      Files.move(away, java);
      playRoundsUntilTheEndOf(
          ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow(), directory);

      assertThat(lastDeath(agent, "no sign of life")).contains("for 62 s", "starts in 1 s");
      Launched.awaitServing(agent);
    }
    Files.delete(java);
  }
}
