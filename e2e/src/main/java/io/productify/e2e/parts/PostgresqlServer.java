package io.productify.e2e.parts;

import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * PostgreSQL of Debian's package with an empty database. It refuses to run as root, so root runs it
 * as the user postgres.
 */
public final class PostgresqlServer {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final String PASSWORD = "hush-postgresql";

  private final int port = FreePorts.next();

  private final String address;

  private PostgresqlServer(String address) {
    this.address = address;
  }

  /** Starts one that ends with the scene. */
  public static PostgresqlServer start(Scene scene) {
    return start(scene, "127.0.0.1");
  }

  /** Starts one for the network of an address. */
  public static PostgresqlServer start(Scene scene, String address) {
    PostgresqlServer server = new PostgresqlServer(address);
    // Not in the scene's own directory, which the package's user may not be allowed to enter.
    Path folder = Unchecked.io(() -> Files.createTempDirectory("e2e-postgresql"));
    Unchecked.io(
        () -> Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx")));
    scene.own(() -> Scene.delete(folder));
    Path password = Unchecked.io(() -> Files.writeString(folder.resolve("password"), PASSWORD));
    Path access =
        Unchecked.io(() ->
            Files.writeString(folder.resolve("hba.conf"), "host all all samenet scram-sha-256"));
    String data = folder.resolve("data").toString();
    List<String> cluster =
        List.of("-D", data, "-U", "optimizer", "-A", "scram-sha-256", "--pwfile=" + password);
    scene.start("initdb", command("initdb", cluster), Map.of()).awaitSuccess();
    List<String> options =
        List.of(
            "-D",
            data,
            "-p",
            Integer.toString(server.port),
            "-k",
            folder.toString(),
            "-c",
            "listen_addresses=" + address,
            "-c",
            "hba_file=" + access,
            "-c",
            "fsync=off");
    scene
        .start("postgresql", command("postgres", options), Map.of())
        .awaitLine(0, "ready to accept connections");
    RealParts.ran("postgresql", program("postgres").toString(), "--version");
    return server;
  }

  /** Returns the settings of an optimizer that keeps its decision log here. */
  public Map<String, String> settings() {
    return Map.of(
        "OPTIMIZER_DECISIONS_URL",
        "jdbc:postgresql://" + address + ":" + port + "/postgres",
        "OPTIMIZER_DECISIONS_USER",
        "optimizer",
        "OPTIMIZER_DECISIONS_PASSWORD",
        PASSWORD);
  }

  private static List<String> command(String program, List<String> arguments) {
    List<String> command = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    command.add(program(program).toString());
    command.addAll(arguments);
    return command;
  }

  private static Path program(String name) {
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions
          .max(Comparator.comparingInt(path -> Integer.parseInt(path.getFileName().toString())))
          .orElseThrow()
          .resolve("bin")
          .resolve(name);
    } catch (IOException e) {
      throw new UncheckedIOException("no PostgreSQL in " + VERSIONS, e);
    }
  }
}
