package io.productify.e2e.parts;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The optimizer, started by its launcher and configured by environment variables. */
public final class OptimizerService {

  /** Steps of 1 s instead of 15 s, and as many steps ahead as by default. */
  private static final Map<String, String> COMPRESSED_TIME =
      Map.of(
          "OPTIMIZER_SCRAPE_INTERVAL_SECONDS", "1",
          "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", "40");

  private final Scene scene;
  private final String token;
  private final int port = FreePorts.next();
  private final Map<String, String> environment;
  private final String decisions;
  private volatile ChildProcess process;

  private OptimizerService(Scene scene, String token, Map<String, String> settings) {
    this.scene = scene;
    this.token = token;
    this.environment = new TreeMap<>(COMPRESSED_TIME);
    this.decisions =
        settings.getOrDefault(
            "OPTIMIZER_DECISIONS_URL", "jdbc:sqlite:" + scene.path("decisions.db"));
    environment.putAll(settings);
    environment.put("OPTIMIZER_DECISIONS_URL", decisions);
    environment.put("QUARKUS_HTTP_HOST", "127.0.0.1");
    environment.put("QUARKUS_HTTP_PORT", Integer.toString(port));
    environment.put("OPTIMIZER_TOKEN", token);
    // The Java that runs this program also runs the optimizer.
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    this.process = launch();
  }

  /** Starts an optimizer with these environment variables. */
  public static OptimizerService start(Scene scene, String token, Map<String, String> settings) {
    return new OptimizerService(scene, token, settings);
  }

  /** Starts an optimizer that reads this Prometheus. */
  public static OptimizerService reading(
      Scene scene, String token, PrometheusServer prometheus, Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(settings);
    all.put("OPTIMIZER_PROMETHEUS_URL", prometheus.address());
    all.put("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5");
    return start(scene, token, all);
  }

  private ChildProcess launch() {
    ChildProcess started =
        scene.start("optimizer", List.of(scene.parts().optimizer().toString()), environment);
    // Vert.x binds the port before it creates the server's metrics, so an earlier connection may
    // have none.
    started.awaitLine(0, "Listening on: ");
    if (!overTls()) {
      started.awaitReady(
          "answered that it is ready", () -> Http.answers(address() + "/health/ready"));
    }
    return started;
  }

  /** Sends the contract's request as a dry run to engines, so that their classes are loaded. */
  public void dryRun(String... engines) {
    String request = scene.parts().read("docs/contract/optimize-request.json");
    for (String engine : engines) {
      String body = request.replaceFirst("\\{", "{\"engine\": \"%s\",".formatted(engine));
      Unchecked.io(() -> Http.postJson(address() + "/optimize?dry_run=true", token, body));
    }
  }

  /** Begins a request for a plan. */
  public HttpRequest.Builder planRequest(String body) {
    return Http.jsonRequest(address() + "/optimize", token, body);
  }

  /** Reads a path of its API. */
  public JsonNode ask(String path) {
    return Http.json(address() + path, token);
  }

  /** The exit code of a command, and all that it has printed. */
  public record Ended(int code, String text) {}

  /** Runs a command of the optimizer, such as {@code pause}, against this service. */
  public Ended command(String... arguments) {
    List<String> line = new ArrayList<>(List.of(scene.parts().optimizer().toString()));
    line.addAll(List.of(arguments));
    line.add("--url=" + address());
    ChildProcess command =
        scene.start(
            "command",
            line,
            Map.of("OPTIMIZER_TOKEN", token, "JAVA_HOME", System.getProperty("java.home")));
    return new Ended(command.awaitExit().orElseThrow(), String.join("\n", command.log().lines()));
  }

  /** Runs a command that must succeed, and returns what it has printed. */
  public String order(String... arguments) {
    Ended ended = command(arguments);
    if (ended.code() != 0) {
      throw new IllegalStateException(List.of(arguments) + " failed: " + ended.text());
    }
    return ended.text();
  }

  /** Pauses a direction until 2998, after a mistyped end of that command was refused. */
  public void pauseAfterATypo(String app, String direction) {
    Ended typo = command("pause", app, "--direction=" + direction, "--until=2998-13-01T00:00:00Z");
    if (typo.code() != 2
        || !typo.text().contains("--until must be a time")
        || ask("/commands").toString().contains(app)) {
      throw new IllegalStateException("a mistyped end was not refused: " + typo);
    }
    order("pause", app, "--direction=" + direction, "--until=2998-01-01T00:00:00Z");
  }

  /** Tells whether it has the thread that fits models in the background. */
  public boolean fitsInBackground() {
    File[] threads = new File("/proc/" + process.pid() + "/task").listFiles();
    return threads != null && Stream.of(threads).anyMatch(thread -> nameOf(thread).equals("fits"));
  }

  private static String nameOf(File thread) {
    try {
      return Files.readString(thread.toPath().resolve("comm")).strip();
    } catch (IOException ended) {
      return "";
    }
  }

  public int port() {
    return port;
  }

  public String address() {
    return (overTls() ? "https" : "http") + "://127.0.0.1:" + port;
  }

  private boolean overTls() {
    return environment.containsKey("OPTIMIZER_TLS_CERT_FILE");
  }

  /** Returns the JDBC URL of its decision log. */
  public String decisions() {
    return decisions;
  }

  public ChildProcess process() {
    return process;
  }

  public void kill() {
    process.kill();
  }

  /** Starts it again on the same port. */
  public void restart() {
    process = launch();
  }

  /** Starts it again on the same port, with other settings. */
  public void restartWith(Map<String, String> settings) {
    environment.putAll(settings);
    restart();
  }
}
