package io.productify.strategy.goplugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The sign of life for the launcher: every two seconds, after a health check on the plugin's own
 * socket, a line in a file changes. The check has no time limit; the launcher decides when the line
 * is too old.
 */
public final class Pulse {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final HealthProbe probe;
  private final Path file;
  private long beats;

  private Pulse(PluginServer server, Path file) {
    this.probe = new HealthProbe(server.address());
    this.file = file;
  }

  /** Starts to update {@code file} while {@code server} answers. */
  public static void start(PluginServer server, Path file) {
    Thread.ofPlatform().daemon().name("pulse").start(new Pulse(server, file)::beatOn);
  }

  private void beatOn() {
    while (true) {
      try {
        if (probe.isServing()) {
          beat();
        }
      } catch (IOException e) {
        // Counts as no answer.
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }

  // Process id and number make each line unique.
  private void beat() throws IOException {
    beats++;
    String line = ProcessHandle.current().pid() + " " + beats + "\n";
    Files.writeString(file, line, StandardOpenOption.WRITE);
  }
}
