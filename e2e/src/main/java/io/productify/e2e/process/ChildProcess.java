package io.productify.e2e.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process that this JVM started. It ends with this JVM, also on Ctrl-C, and closing it ends its
 * children too.
 */
public final class ChildProcess implements AutoCloseable {
  private static final Duration STOP_LIMIT = Duration.ofSeconds(5);

  private static final Set<ChildProcess> RUNNING = ConcurrentHashMap.newKeySet();

  /**
   * True while this JVM ends: a process that starts now, such as a supervised one, must end at
   * once.
   */
  private static volatile boolean isEnding;

  static {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  isEnding = true;
                  RUNNING.forEach(ChildProcess::kill);
                },
                "child-process-reaper"));
  }

  private final Launch launch;
  private final Process process;
  private final ProcessLog log;

  private ChildProcess(Launch launch, Process process) {
    this.launch = launch;
    this.process = process;
    this.log = new ProcessLog(launch.log(), 2);
  }

  public static ChildProcess start(Launch launch) {
    ProcessBuilder builder = new ProcessBuilder(launch.command());
    // A developer's own JVM options must not reach the programs under test.
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS").forEach(builder.environment()::remove);
    builder.environment().putAll(launch.environment());
    launch.environment().keySet().forEach(name -> builder.environment().remove(name, ""));
    ChildProcess child;
    try {
      child = new ChildProcess(launch, builder.start());
      child.process.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(launch.name() + " did not start: " + e.getMessage(), e);
    }
    RUNNING.add(child);
    if (isEnding) {
      child.kill();
    }
    child.pump("out", child.process.inputReader(StandardCharsets.UTF_8));
    child.pump("err", child.process.errorReader(StandardCharsets.UTF_8));
    return child;
  }

  private void pump(String stream, BufferedReader lines) {
    Thread.ofPlatform()
        .daemon()
        .name(launch.name() + "-" + stream)
        .start(() -> {
          try (lines) {
            lines.lines().forEach(log::add);
          } catch (IOException | UncheckedIOException e) {
            log.add("[" + stream + " of " + launch.name() + " broke: " + e.getMessage() + "]");
          } finally {
            log.streamEnded();
          }
        });
  }

  public ProcessLog log() {
    return log;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Waits for a line written after the mark that contains the pattern. */
  public String awaitLine(int mark, String pattern) {
    Predicate<String> wanted = Pattern.compile(pattern).asPredicate();
    return log.await(mark, Await.LIMIT, wanted)
        .orElseThrow(() ->
            failure(
                "wrote no line like '%s' %s"
                    .formatted(
                        pattern,
                        process.isAlive()
                            ? "within " + Await.LIMIT.toSeconds() + " s"
                            : "before it ended")));
  }

  /** Waits until the condition holds; fails at once when the process ends before it does. */
  public void awaitReady(String what, BooleanSupplier condition) {
    try {
      Await.until(
          what,
          () -> {
            if (!process.isAlive()) {
              throw failure("ended with exit code " + process.exitValue() + " before " + what);
            }
            return condition.getAsBoolean();
          });
    } catch (NotInTimeException e) {
      throw failure(e.explanation());
    }
  }

  /** Returns the exit code; empty if the process still runs after {@link Await#LIMIT}. */
  public OptionalInt awaitExit() {
    return awaitExit(Await.LIMIT);
  }

  /** Returns the exit code; empty if the process still runs after the limit. */
  public OptionalInt awaitExit(Duration limit) {
    try {
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        return OptionalInt.empty();
      }
      // A child may keep the output open after the process has ended.
      log.awaitEnd(limit.dividedBy(5));
      return OptionalInt.of(process.exitValue());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalInt.empty();
    }
  }

  /** Waits for its end, and fails with its last lines unless the exit code is 0. */
  public void awaitSuccess() {
    if (awaitExit().orElse(-1) != 0) {
      throw new IllegalStateException(launch.command() + " failed:\n" + log.tail(15));
    }
  }

  private NotInTimeException failure(String what) {
    return new NotInTimeException(
        launch.name()
            + " "
            + what
            + "; its log is "
            + launch.log()
            + ", which ends:\n"
            + log.tail(15));
  }

  /** Kills it and its children with SIGKILL. */
  public void kill() {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    awaitExit();
    RUNNING.remove(this);
  }

  /** Ends it with SIGTERM, and gives it all the time for its last work. */
  public void stop() {
    process.toHandle().destroy();
    awaitExit();
    close();
  }

  /** Ends it with SIGTERM, and after 5 s with SIGKILL. */
  @Override
  public void close() {
    List<ProcessHandle> descendants = process.descendants().toList();
    // Through the handle: the process's own methods close its output, and the last lines are lost.
    process.toHandle().destroy();
    if (awaitExit(STOP_LIMIT).isEmpty()) {
      process.toHandle().destroyForcibly();
    }
    descendants.forEach(ProcessHandle::destroyForcibly);
    awaitExit(STOP_LIMIT);
    RUNNING.remove(this);
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Returns its direct children. */
  public Stream<ProcessHandle> children() {
    return process.children();
  }

  /** Sends a signal by its name, such as HUP. */
  public void signal(String name) {
    ProcessBuilder kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid()));
    if (Unchecked.io(() -> kill.start().waitFor()) != 0) {
      throw failure("could not be sent SIG" + name);
    }
  }
}
