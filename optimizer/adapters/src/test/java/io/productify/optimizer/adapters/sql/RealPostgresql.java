package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A new PostgreSQL server from Debian's package, on a free port. PostgreSQL refuses to run as root,
 * so root runs it as the package's user.
 */
final class RealPostgresql {

  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final String PASSWORD = "hush-real";

  private final int port = FreePorts.next();
  private final Path folder;

  /** Starts a server, which its test must close. */
  static RealPostgresql started() {
    try {
      return new RealPostgresql();
    } catch (IOException e) {
      throw new UncheckedIOException("PostgreSQL does not start", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while PostgreSQL started", e);
    }
  }

  private RealPostgresql() throws IOException, InterruptedException {
    // JUnit's temporary folder is closed to other users.
    folder = Files.createTempDirectory("decision-log-postgresql");
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path password = Files.writeString(folder.resolve("password"), PASSWORD);
    run("initdb", "-D", data(), "-U", "optimizer", "-A", "scram-sha-256", "--pwfile=" + password);
    start();
  }

  void start() throws IOException, InterruptedException {
    String options =
        "-p %d -k %s -c listen_addresses=127.0.0.1 -c fsync=off".formatted(port, folder);
    run(
        "pg_ctl",
        "--timeout=" + Await.LIMIT_SECONDS,
        "-D",
        data(),
        "-w",
        "-l",
        folder.resolve("log").toString(),
        "-o",
        options,
        "start");
  }

  /** Stops the server without a shutdown, like a power failure. */
  void kill() throws IOException, InterruptedException {
    run("pg_ctl", "--timeout=" + Await.LIMIT_SECONDS, "-D", data(), "-m", "immediate", "stop");
  }

  Database database() {
    return database(PASSWORD);
  }

  Database database(String password) {
    return new Database(
        "jdbc:postgresql://127.0.0.1:%d/postgres".formatted(port),
        Optional.of(new Database.Credentials("optimizer", () -> password)));
  }

  private String data() {
    return folder.resolve("data").toString();
  }

  private void run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    command.add(newestPrograms().resolve(program).toString());
    command.addAll(List.of(arguments));
    Path output = folder.resolve(program + ".out");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    if (!process.waitFor(Await.LIMIT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
      process.destroyForcibly();
      throw new IOException(program + " failed: " + Files.readString(output));
    }
  }

  private static Path newestPrograms() throws IOException {
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions
          .max(Comparator.comparingInt(path -> Integer.parseInt(path.getFileName().toString())))
          .orElseThrow()
          .resolve("bin");
    }
  }

  public void close() throws IOException, InterruptedException {
    if (Files.exists(folder.resolve("data/postmaster.pid"))) {
      kill();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
