package io.productify.e2e.parts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A Prometheus that scrapes ports of this machine. */
public final class PrometheusServer {
  private static final Duration EACH_SECOND = Duration.ofSeconds(1);
  private static final String CONFIGURATION =
      """
      global:
        scrape_interval: %1$ds
        scrape_timeout: %1$ds
        evaluation_interval: %1$ds
      scrape_configs:
      """;
  private static final String JOB =
      """
        - job_name: %1$s
          file_sd_configs:
            - files: [%1$s.yml]
              refresh_interval: 1s
      """;
  private static final String FIRST_JOB = "demo";

  private final List<String> scraped = new ArrayList<>();
  private final Scene scene;
  private final String name;
  private final int port = FreePorts.next();
  private ChildProcess process;

  private PrometheusServer(Scene scene, String name, Map<String, String> jobs, Duration interval) {
    this.scene = scene;
    this.name = name;
    String jobList = jobs.keySet().stream().map(JOB::formatted).collect(Collectors.joining());
    String global = CONFIGURATION.formatted(interval.toSeconds());
    scene.write(name + "/prometheus.yml", global + jobList);
    jobs.forEach(this::targets);
    this.process = launch();
  }

  /** Starts a Prometheus that scrapes a port every second. Each of a scene has a name. */
  public static PrometheusServer start(Scene scene, String name, int scrapedPort) {
    return start(scene, name, scrapedPort, EACH_SECOND);
  }

  /** Starts a Prometheus that scrapes a port at an interval of whole seconds. */
  public static PrometheusServer start(
      Scene scene, String name, int scrapedPort, Duration interval) {
    PrometheusServer server =
        new PrometheusServer(scene, name, Map.of(FIRST_JOB, target(scrapedPort)), interval);
    server.scraped.add(target(scrapedPort));
    return server;
  }

  /** Starts a Prometheus with several jobs, each with a port that it scrapes every second. */
  public static PrometheusServer start(Scene scene, String name, Map<String, Integer> jobs) {
    Map<String, String> lists = new LinkedHashMap<>();
    jobs.forEach((job, jobPort) -> lists.put(job, target(jobPort)));
    return new PrometheusServer(scene, name, lists, EACH_SECOND);
  }

  /** Starts a Prometheus that scrapes only what {@link #discover} tells it. */
  public static PrometheusServer discovering(Scene scene, String name, Duration interval) {
    return new PrometheusServer(scene, name, Map.of(FIRST_JOB, "[]"), interval);
  }

  /**
   * Starts a Prometheus that holds a history and scrapes nothing.
   *
   * @param openMetrics samples with their times, ended by {@code # EOF}
   */
  public static PrometheusServer holding(Scene scene, String name, String openMetrics) {
    String file = scene.write(name + "/history.txt", openMetrics).toString();
    scene
        .start(
            "promtool",
            List.of(
                "promtool",
                "tsdb",
                "create-blocks-from",
                "openmetrics",
                "--max-block-duration=500h",
                file,
                scene.path(name + "/data").toString()),
            Map.of())
        .awaitSuccess();
    return start(scene, name, Map.of());
  }

  /** Adds an entry to its {@code scrape_configs}, and restarts it. */
  public void addJob(String entry) {
    Unchecked.io(() ->
        Files.writeString(scene.path(name + "/prometheus.yml"), entry, StandardOpenOption.APPEND));
    kill();
    restart();
  }

  /** Adds a port to the first job. */
  public void scrape(int another) {
    scraped.add(target(another));
    targets(FIRST_JOB, String.join("", scraped));
  }

  /** Replaces the targets of the first job. Each is its labels, {@code __address__} among them. */
  public void discover(List<Map<String, String>> found) {
    ArrayNode groups = JsonNodeFactory.instance.arrayNode();
    for (Map<String, String> target : found) {
      ObjectNode group = groups.addObject();
      group.putArray("targets").add(target.get("__address__"));
      target.forEach(group.putObject("labels")::put);
    }
    targets(FIRST_JOB, groups.toString());
  }

  private static String target(int targetPort) {
    return "- targets: ['127.0.0.1:" + targetPort + "']\n";
  }

  private void targets(String job, String list) {
    scene.replace(name + "/" + job + ".yml", list);
  }

  private ChildProcess launch() {
    ChildProcess started =
        scene.start(
            name,
            List.of(
                "prometheus",
                "--config.file=" + scene.path(name + "/prometheus.yml"),
                "--storage.tsdb.path=" + scene.path(name + "/data"),
                // A benchmark writes a week of history after the first scrapes.
                "--web.enable-remote-write-receiver",
                "--storage.tsdb.min-block-duration=30d",
                "--storage.tsdb.max-block-duration=30d",
                "--web.listen-address=127.0.0.1:" + port),
            Map.of());
    started.awaitReady("answered that it is ready", () -> Http.answers(address() + "/-/ready"));
    RealParts.ran("prometheus", "prometheus", "--version");
    return started;
  }

  public String address() {
    return "http://127.0.0.1:" + port;
  }

  public ChildProcess process() {
    return process;
  }

  public void kill() {
    process.kill();
  }

  /** Starts it again on the same port, with its data. */
  public void restart() {
    process = launch();
  }
}
