package io.productify.bench.programs;

import io.productify.e2e.goplugin.Evaluation;
import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Launch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.tools.ExecDumpClient;

/**
 * Lists the source files that one {@code POST /optimize} and one {@code Run} of the plugin execute,
 * as JaCoCo sees them. The request has a service level.
 */
record FilesOfARequest(Parts parts, Path agent) {

  private static final String OPTIMIZER = "io/productify/optimizer/";
  private static final String PLUGIN = "io/productify/strategy/";

  public static void main(String[] arguments) throws Exception {
    new FilesOfARequest(Parts.fromSystemProperties(), jacoco()).print();
  }

  /** Finds the agent among the libraries of this program. */
  private static Path jacoco() {
    return Stream.of(System.getProperty("java.class.path").split(":"))
        .filter(jar -> jar.contains("org.jacoco.agent"))
        .map(jar -> Path.of(jar).toAbsolutePath())
        .findFirst()
        .orElseThrow();
  }

  private void print() throws Exception {
    try (Scene scene = new Scene(parts, "files")) {
      int port = FreePorts.next();
      Map<String, String> settings = new TreeMap<>(Bench.FIFTEEN_SECOND_STEPS);
      settings.put("OPTIMIZER_JAVA_OPTS", option(port));
      // The agent instruments each class while the first request loads it.
      settings.put("OPTIMIZER_REQUEST_TIMEOUT_MS", "60000");
      OptimizerService optimizer = OptimizerService.start(scene, Bench.TOKEN, settings);
      HttpClient http = HttpClient.newHttpClient();
      HttpRequest request = Bench.request(optimizer, new GroupId("diurnal", "web"), "milp", 99.9);
      Bench.send(http, request);
      executed(port);
      Bench.send(http, request);
      print("POST /optimize", "optimizer", OPTIMIZER, executed(port));
      run(scene, optimizer);
    }
  }

  private void run(Scene scene, OptimizerService optimizer) throws IOException {
    int port = FreePorts.next();
    Launch launch =
        new Launch(
            "productify-scaler",
            List.of(parts.plugin().toString()),
            Map.of("OPTIMIZER_TOKEN", Bench.TOKEN, "JAVA_TOOL_OPTIONS", option(port)),
            scene.path("plugin.log"));
    PluginProcess plugin = scene.own(PluginProcess.start(launch, Map.of()));
    // A plan of one second, so that the next one is soon due.
    Evaluation evaluation =
        new Evaluation(
            "files",
            "vector(1)",
            Map.of(
                "optimizer_url", optimizer.address(),
                "metric_app_name", "diurnal",
                "min", "1",
                "max", "100",
                "cache_size", "1"),
            1);
    print("Run with a new plan", "strategy-plugin", PLUGIN, run(plugin, evaluation, port, "fresh"));
    print("Run from the cache", "strategy-plugin", PLUGIN, run(plugin, evaluation, port, "cached"));
  }

  /** Evaluates until an answer has a source, and returns the classes that this one executed. */
  private static Set<String> run(
      PluginProcess plugin, Evaluation evaluation, int port, String source) {
    plugin.run(evaluation, 4);
    Set<String> classes = new TreeSet<>();
    Await.until(
        "an answer that is " + source,
        Duration.ofSeconds(60),
        () -> {
          executed(port);
          String got = plugin.run(evaluation, 4).meta().path("source").asText();
          classes.clear();
          classes.addAll(executed(port));
          return got.equals(source);
        });
    return classes;
  }

  private String option(int port) {
    return "-javaagent:%s=output=tcpserver,port=%d,includes=io.productify.*".formatted(agent, port);
  }

  /** Returns the classes that were executed since the last call. */
  private static Set<String> executed(int port) {
    ExecDumpClient client = new ExecDumpClient();
    client.setReset(true);
    Set<String> classes = new TreeSet<>();
    try {
      client.dump("127.0.0.1", port).getExecutionDataStore().getContents().stream()
          .filter(ExecutionData::hasHits)
          .map(ExecutionData::getName)
          .forEach(classes::add);
      return classes;
    } catch (IOException e) {
      throw new UncheckedIOException("JaCoCo's agent does not respond", e);
    }
  }

  private void print(String title, String module, String base, Set<String> classes)
      throws IOException {
    List<Path> sources;
    try (Stream<Path> folders = Files.walk(parts.home().resolve(module), 4)) {
      sources = folders.filter(folder -> folder.endsWith("src/main/java")).toList();
    }
    Map<String, Set<String>> packages = new TreeMap<>();
    for (String name : classes) {
      String file = name.replaceAll("[$_].*", "");
      if (sources.stream().anyMatch(folder -> Files.exists(folder.resolve(file + ".java")))) {
        String within = file.substring(base.length());
        String room = within.contains("/") ? within.substring(0, within.indexOf('/')) : "";
        packages.computeIfAbsent(room, key -> new TreeSet<>()).add(within);
      }
    }
    int files = packages.values().stream().mapToInt(Set::size).sum();
    System.out.printf("%n%s: %d files%n", title, files);
    packages.forEach(
        (room, names) -> System.out.printf("  %-10s %s%n", room, String.join(" ", names)));
  }
}
