package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A process of Prometheus or of another store, under a path prefix. */
public final class RealPrometheus implements AutoCloseable {

  private static final String TOOL = "/usr/bin/promtool";

  static final HttpClient HTTP = HttpClient.newHttpClient();

  private final int port = FreePorts.next();
  private final int frontEndPort;
  private final List<Process> processes = new ArrayList<>();
  private final Store store;

  /** Starts one that scrapes an exporter every second. */
  RealPrometheus(Store store, Path directory, int exporterPort) throws IOException {
    this(
        store,
        directory,
        """
        global: {scrape_interval: 1s, scrape_timeout: 1s}
        scrape_configs:
          - job_name: demo-exporter
            honor_labels: true
            static_configs: [{targets: ['127.0.0.1:%d']}]
        """
            .formatted(exporterPort));
  }

  private RealPrometheus(Store store, Path directory, String configuration) throws IOException {
    this.store = store;
    Path config = directory.resolve("prometheus.yml");
    Files.writeString(config, configuration);
    start(
        store.command(config, directory.resolve("data"), port),
        directory.resolve("prometheus.log"));
    frontEndPort = store == Store.THANOS ? FreePorts.next() : port;
    start(store.frontEnd(port, frontEndPort), directory.resolve("front-end.log"));
  }

  private void start(List<String> command, Path log) throws IOException {
    if (!command.isEmpty()) {
      processes.add(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start());
    }
  }

  /**
   * Starts one that holds a history and scrapes nothing, and waits until it answers.
   *
   * @param openMetrics samples with their times, ended by {@code # EOF}
   */
  public static RealPrometheus holding(Path directory, String openMetrics)
      throws IOException, InterruptedException {
    Path text = directory.resolve("history.txt");
    Files.writeString(text, openMetrics);
    Path log = directory.resolve("promtool.log");
    Process tool =
        new ProcessBuilder(
                TOOL,
                "tsdb",
                "create-blocks-from",
                "openmetrics",
                text.toString(),
                directory.resolve("data").toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (!tool.waitFor(Await.LIMIT_SECONDS, TimeUnit.SECONDS) || tool.exitValue() != 0) {
      tool.destroyForcibly();
      throw new AssertionError("promtool made no blocks: " + Files.readString(log));
    }
    RealPrometheus prometheus =
        new RealPrometheus(Store.PROMETHEUS_2, directory, "scrape_configs: []\n");
    await("Prometheus is ready", prometheus::ready);
    return prometheus;
  }

  /** Starts one that takes samples and native histograms from a {@link RemoteWrite}. */
  public static RealPrometheus receiving(Store store, Path directory)
      throws IOException, InterruptedException {
    RealPrometheus prometheus =
        new RealPrometheus(
            store, Files.createTempDirectory(directory, "store"), "scrape_configs: []\n");
    await("Prometheus is ready", prometheus::ready);
    return prometheus;
  }

  /** Makes the samples that were written visible to queries. */
  void flush() {
    if (store == Store.VICTORIA_METRICS && !answers("/internal/force_flush")) {
      throw new AssertionError("VictoriaMetrics does not flush");
    }
  }

  private boolean ready() {
    return answers("/-/ready");
  }

  private boolean answers(String path) {
    try {
      HttpRequest request = HttpRequest.newBuilder(URI.create(url() + path)).build();
      return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  public String url() {
    return "http://127.0.0.1:" + frontEndPort + "/prom";
  }

  /** Asks again and again until the condition holds; fails after three minutes. */
  public static void await(String what, Supplier<Boolean> condition) throws InterruptedException {
    long deadline = System.nanoTime() + Await.LIMIT.toNanos();
    while (!condition.get()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("within three minutes it did not happen that " + what);
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  void kill() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Override
  public void close() {
    processes.forEach(RealPrometheus::end);
  }

  private static void end(Process process) {
    process.destroy();
    try {
      if (!process.waitFor(Await.LIMIT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
