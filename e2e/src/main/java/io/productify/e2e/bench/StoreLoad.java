package io.productify.e2e.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.ProcessStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Plans many applications once a minute, then every 15 s, from a real Prometheus, half with {@code
 * milp} and half with {@code hybrid}, and counts the queries in the log of Prometheus.
 */
public final class StoreLoad {

  private static final int WINDOW_SECONDS = 4 * 3600;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration STEP = Duration.ofSeconds(WrittenFleet.STEP_SECONDS);
  private static final int WARM_UP_ROUNDS = 4;

  /** Five minutes, in which every application is fitted again. */
  private static final int MINUTE_ROUNDS = 5;

  private static final int STEP_ROUNDS = 8;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Scene scene;
  private final int applications;
  private final String address = "127.0.0.1:" + FreePorts.next();
  private long writtenUntil;

  private StoreLoad(Scene scene, int applications) {
    this.scene = scene;
    this.applications = applications;
  }

  /**
   * Measures.
   *
   * @param sizes the numbers of applications
   */
  public static void main(String[] sizes) throws Exception {
    for (String size : sizes) {
      try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-stores-" + size)) {
        new StoreLoad(scene, Integer.parseInt(size)).measure();
      }
    }
    // The HTTP client's threads would stay for a while.
    System.exit(0);
  }

  private void measure() throws IOException, InterruptedException {
    ChildProcess prometheus = startPrometheus();
    ScheduledExecutorService writer = writeSeries();
    OptimizerService optimizer =
        OptimizerService.start(
            scene,
            Bench.TOKEN,
            Map.of(
                "OPTIMIZER_PROMETHEUS_URL", "http://" + address,
                "OPTIMIZER_SCRAPE_INTERVAL_SECONDS", "15",
                "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", "600",
                "OPTIMIZER_JAVA_OPTS", "-Xmx640m"));
    Bench.print(
        applications + " applications, from the start", rounds(optimizer, WARM_UP_ROUNDS, MINUTE));
    for (Duration every : List.of(MINUTE, STEP)) {
      int rounds = every.equals(MINUTE) ? MINUTE_ROUNDS : STEP_ROUNDS;
      Instant begin = Instant.now();
      Duration byOptimizer = worked(optimizer.process());
      Duration byStore = worked(prometheus);
      Bench.print("every %d s".formatted(every.toSeconds()), rounds(optimizer, rounds, every));
      Map<String, Long> sums = new LinkedHashMap<>();
      sums.put(
          "processor time of the optimizer, ms",
          worked(optimizer.process()).minus(byOptimizer).toMillis());
      sums.put("processor time of Prometheus, ms", worked(prometheus).minus(byStore).toMillis());
      sums.putAll(queriesSince(begin));
      sums.forEach(
          (what, sum) ->
              Bench.print(
                  what,
                  String.format(
                      Locale.ROOT, "%.3f a request", (double) sum / rounds / applications)));
    }
    writer.shutdownNow();
    Bench.print(
        "highest resident memory",
        ProcessStatus.of(optimizer.process().pid(), "VmHWM").orElseThrow() / 1024 + " MiB");
  }

  private ChildProcess startPrometheus() {
    String configuration = "global: {query_log_file: '%s'}\n".formatted(scene.path("queries.log"));
    ChildProcess prometheus =
        scene.start(
            "prometheus",
            List.of(
                "prometheus",
                "--config.file=" + scene.write("prometheus.yml", configuration),
                "--storage.tsdb.path=" + scene.path("data"),
                "--storage.tsdb.min-block-duration=24h",
                "--web.enable-remote-write-receiver",
                "--web.listen-address=" + address),
            Map.of());
    prometheus.awaitReady("answered", () -> Http.answers("http://" + address + "/-/ready"));
    return prometheus;
  }

  /** Writes a whole window, and from then on the new samples. */
  private ScheduledExecutorService writeSeries() throws IOException, InterruptedException {
    writtenUntil = Instant.now().getEpochSecond();
    WrittenFleet fleet = new WrittenFleet("http://" + address, writtenUntil - WINDOW_SECONDS);
    for (int app = 0; app < applications; app++) {
      fleet.write(List.of(app), writtenUntil - WINDOW_SECONDS, writtenUntil);
    }
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    List<Integer> all = IntStream.range(0, applications).boxed().toList();
    var unused =
        writer.scheduleAtFixedRate(
            () -> {
              long now = Instant.now().getEpochSecond();
              try {
                fleet.write(all, writtenUntil, now);
                writtenUntil = now;
              } catch (IOException e) {
                Bench.print("samples are late", e);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            0,
            WrittenFleet.STEP_SECONDS,
            TimeUnit.SECONDS);
    return writer;
  }

  /** Sends each request at its time, whether or not the ones before are answered. */
  private String rounds(OptimizerService optimizer, int rounds, Duration every) {
    double[] millis = new double[rounds * applications];
    CompletableFuture<?>[] answers = new CompletableFuture<?>[millis.length];
    AtomicInteger failed = new AtomicInteger();
    long start = System.nanoTime();
    for (int i = 0; i < millis.length; i++) {
      int request = i;
      long due = start + i * every.toNanos() / applications;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      answers[i] =
          http.sendAsync(request(optimizer, i % applications), HttpResponse.BodyHandlers.ofString())
              .handle(
                  (response, failure) -> {
                    millis[request] = (System.nanoTime() - due) / 1e6;
                    return failure == null && Throughput.isPlan(response)
                        ? 0
                        : failed.incrementAndGet();
                  });
    }
    CompletableFuture.allOf(answers).join();
    return "%s, %d without a plan".formatted(new Timings(millis), failed.get());
  }

  private static HttpRequest request(OptimizerService optimizer, int app) {
    String body =
        """
        {"check": {"name": "bench", "source": "bench", "group": "app%1$d",
                   "metric_app_name": "app%1$d", "task": "server"},
         "current_replicas": %2$d, "min_replicas": 1, "max_replicas": 100, "cache_size": 15,
         "engine": "%3$s"}
        """
            .formatted(app, WrittenFleet.REPLICAS, app % 2 == 0 ? "milp" : "hybrid");
    return HttpRequest.newBuilder(URI.create(optimizer.address() + "/optimize"))
        .header("Authorization", "Bearer " + Bench.TOKEN)
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  private Map<String, Long> queriesSince(Instant begin) throws IOException {
    ObjectMapper json = new ObjectMapper();
    Map<String, Long> counts = new TreeMap<>();
    try (BufferedReader log = Files.newBufferedReader(scene.path("queries.log"))) {
      for (String line = log.readLine();
          line != null && line.endsWith("}");
          line = log.readLine()) {
        JsonNode entry = json.readTree(line);
        if (Instant.parse(entry.path("ts").asText()).isAfter(begin)) {
          counts.merge(kindOf(entry.path("params")), 1L, Long::sum);
        }
      }
    }
    return counts;
  }

  private static String kindOf(JsonNode parameters) {
    String query = parameters.path("query").asText();
    if (!query.contains("\"ceiling\"")) {
      return query.contains("memory_allocated") ? "queries of the present" : "queries of histories";
    }
    Duration span =
        Duration.between(
            Instant.parse(parameters.path("start").asText()),
            Instant.parse(parameters.path("end").asText()));
    return span.toSeconds() > WINDOW_SECONDS / 2
        ? "queries of a whole window"
        : "queries of a part of a window";
  }

  private static Duration worked(ChildProcess process) {
    return process.handle().info().totalCpuDuration().orElseThrow();
  }
}
