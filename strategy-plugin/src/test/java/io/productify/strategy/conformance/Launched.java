package io.productify.strategy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.StatusRuntimeException;
import io.productify.strategy.Await;
import io.productify.strategy.wire.PluginInfoRequest;
import io.productify.strategy.wire.RunRequest;
import io.productify.strategy.wire.StrategyPluginServiceGrpc.StrategyPluginServiceBlockingStub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The processes of a running plugin. */
final class Launched {

  private Launched() {}

  /** Returns the JVM that a launcher runs at the moment. */
  static Optional<ProcessHandle> jvmOf(ProcessHandle launcher) {
    try (Stream<ProcessHandle> children = launcher.children()) {
      return children.filter(Launched::isJava).findFirst();
    }
  }

  private static boolean isJava(ProcessHandle process) {
    return process.isAlive()
        && process.info().command().filter(command -> command.endsWith("/java")).isPresent();
  }

  /** Waits for the launcher to run another JVM than {@code old}. */
  static ProcessHandle nextJvm(ProcessHandle launcher, ProcessHandle old) throws Exception {
    Await.until(
        "the start of another JVM",
        () -> jvmOf(launcher).filter(jvm -> jvm.pid() != old.pid()).isPresent());
    return jvmOf(launcher).orElseThrow();
  }

  static void signal(ProcessHandle process, String name) throws IOException, InterruptedException {
    Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start();
    if (kill.waitFor() != 0) {
      throw new IOException("cannot send " + name + " to " + process.pid());
    }
  }

  /**
   * The launcher started by its first line, that is by {@code /bin/sh}, and by the shells of Debian
   * and Alpine if they are installed and are not the same program.
   */
  static Stream<List<String>> shells() throws IOException {
    Path own = Path.of("/bin/sh").toRealPath();
    String launcher = AgentStandIn.LAUNCHER.toString();
    List<List<String>> commands = new ArrayList<>(List.of(List.of(launcher)));
    for (List<String> shell : List.of(List.of("dash"), List.of("busybox", "sh"))) {
      Optional<Path> program = program(shell.get(0));
      if (program.isPresent() && !program.get().toRealPath().equals(own)) {
        commands.add(Stream.concat(shell.stream(), Stream.of(launcher)).toList());
      }
    }
    return commands.stream();
  }

  private static Optional<Path> program(String name) {
    return Stream.of(System.getenv("PATH").split(":", -1))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * Returns the launcher of a copy of the plugin, with other text in some places.
   *
   * @param changes the new text for each regular expression
   */
  static Path changedCopy(Path directory, Map<String, String> changes) throws Exception {
    Path copy = directory.resolve("dist");
    run("cp -a " + AgentStandIn.LAUNCHER.getParent() + " " + copy);
    Path launcher = copy.resolve("productify-scaler");
    String text = Files.readString(launcher);
    for (Map.Entry<String, String> change : changes.entrySet()) {
      Pattern old = Pattern.compile(change.getKey(), Pattern.MULTILINE);
      assertThat(old.matcher(text).results()).as(change.getKey()).hasSize(1);
      text = old.matcher(text).replaceFirst(change.getValue());
    }
    Files.writeString(launcher, text);
    return launcher;
  }

  static ProcessHandle launcher(AgentStandIn agent) {
    return agent.process().toHandle();
  }

  static ProcessHandle jvm(AgentStandIn agent) {
    return jvmOf(launcher(agent)).orElseThrow();
  }

  /** Kills the JVM outright and waits for the next one to serve. */
  static void killJvm(AgentStandIn agent) throws Exception {
    ProcessHandle old = jvm(agent);
    old.destroyForcibly();
    nextJvm(launcher(agent), old);
    awaitServing(agent);
  }

  /** Waits for an answer on a connection that was open before the JVM ended. */
  static void awaitCount(
      int count, StrategyPluginServiceBlockingStub connection, RunRequest request)
      throws Exception {
    Await.until(
        "an answer on the old connection",
        () -> {
          try {
            return connection.run(request).getAction().getCount() == count;
          } catch (StatusRuntimeException e) {
            return false;
          }
        });
  }

  static void awaitServing(AgentStandIn agent) throws Exception {
    Await.until("an answer", () -> isServing(agent));
  }

  /** Waits for the JVM to show the launcher once more that it lives. */
  static void awaitPulse(AgentStandIn agent) throws Exception {
    String before = pulse(agent);
    Await.until("a pulse", () -> !pulse(agent).equals(before));
  }

  // A shell moves what it has open aside for a moment to start a program without it.
  private static String pulse(AgentStandIn agent) throws IOException {
    try {
      return Files.readString(Path.of("/proc", Long.toString(agent.process().pid()), "fd", "6"));
    } catch (NoSuchFileException e) {
      return "";
    }
  }

  /** Returns the most memory that the process has held at once. */
  static int mostResidentKib(ProcessHandle process) throws IOException {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    try (Stream<String> lines = Files.lines(status)) {
      return lines
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToInt(line -> Integer.parseInt(line.replaceAll("[^0-9]", "")))
          .findFirst()
          .orElseThrow();
    }
  }

  static boolean isServing(AgentStandIn agent) {
    try {
      return agent.base().pluginInfo(PluginInfoRequest.getDefaultInstance()).isInitialized();
    } catch (StatusRuntimeException e) {
      return false;
    }
  }

  static JsonObject lastOf(AgentStandIn agent, String message) throws Exception {
    Await.until(
        "the line '" + message + "'",
        () -> agent.stderrSoFar().stream().anyMatch(line -> line.contains(message)));
    return agent.stderrSoFar().stream()
        .filter(line -> line.contains(message))
        .reduce((first, second) -> second)
        .map(line -> JsonParser.parseString(line).getAsJsonObject())
        .orElseThrow();
  }

  static void run(String command) throws Exception {
    Process process =
        new ProcessBuilder(command.split(" ", -1))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(process.waitFor()).as(command).isZero();
  }
}
