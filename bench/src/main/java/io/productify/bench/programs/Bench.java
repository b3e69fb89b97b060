package io.productify.bench.programs;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.LoadExporter;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ProcessStatus;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures the time that the packaged optimizer takes for a plan. */
public final class Bench {

  private static final String TOKEN = "bench";
  private static final Map<String, String> ON_RECORDED_LOAD =
      Map.of("OPTIMIZER_ONLY_TEST_DATA", "true");
  private final Parts parts;
  private final HttpClient http = HttpClient.newHttpClient();

  private Bench(Parts parts) {
    this.parts = parts;
  }

  /**
   * Measures.
   *
   * @param arguments none, or {@code --against} and another checkout that is built
   */
  public static void main(String[] arguments) throws Exception {
    Bench bench = new Bench(Parts.fromSystemProperties());
    if (arguments.length == 2 && arguments[0].equals("--against")) {
      bench.against(Path.of(arguments[1]));
      return;
    }
    bench.optimizerOnRecordedWindows();
    bench.optimizerOnInstantAnswers();
    bench.optimizerOnPrometheus();
    bench.manyApplications();
  }

  private void optimizerOnRecordedWindows() throws Exception {
    try (Scene scene = new Scene(parts, "bench-recorded")) {
      long begin = System.nanoTime();
      OptimizerService optimizer = start(scene, ON_RECORDED_LOAD);
      print(
          "optimizer, exec to ready",
          Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms");
      print("optimizer, resident when idle", residentMib(optimizer.process().pid()));
      for (String engine : List.of("hold", "exact", "milp")) {
        HttpRequest request = request(optimizer, "diurnal", engine);
        print(
            "POST /optimize, recorded window, " + engine,
            Timings.of(1000, 2000, () -> send(request)));
      }
      print("optimizer, resident after", residentMib(optimizer.process().pid()));
    }
  }

  private void optimizerOnInstantAnswers() throws Exception {
    try (Scene scene = new Scene(parts, "bench-instant");
        InstantPrometheus prometheus = new InstantPrometheus()) {
      OptimizerService optimizer = optimizerOn(scene, prometheus.address());
      for (String engine : List.of("exact", "milp")) {
        HttpRequest request = request(optimizer, "shop", engine);
        print(
            "POST /optimize, Prometheus answering at once, " + engine,
            Timings.of(2000, 2000, () -> send(request)));
      }
      comparePromise(optimizer);
    }
  }

  /** Compares this build with that of another checkout, in turns. */
  private void against(Path checkout) throws Exception {
    try (Scene theirs = new Scene(new Parts(checkout, parts.work()), "bench-other");
        Scene ours = new Scene(parts, "bench-this");
        InstantPrometheus prometheus = new InstantPrometheus()) {
      OptimizerService other = optimizerOn(theirs, prometheus.address());
      OptimizerService optimizer = optimizerOn(ours, prometheus.address());
      // The first fit orders the trees, and serves for 300 s without them. The fit of a second
      // group has them.
      for (String group : List.of("before-trees", "with-trees")) {
        HttpRequest before = request(other, new GroupId("shop", group), "exact", 0);
        HttpRequest after = request(optimizer, new GroupId("shop", group), "exact", 0);
        Timings[] both = Timings.inTurns(5000, 5000, () -> send(before), () -> send(after));
        print("POST /optimize, " + group + ", the other build", both[0]);
        print("POST /optimize, " + group + ", this build", both[1]);
      }
      if (!optimizer.ask("/models").toString().contains("boosted trees")) {
        throw new IllegalStateException("no fit has trees");
      }
    }
  }

  /** Measures in turns, because the optimizer still gets faster. */
  private void comparePromise(OptimizerService optimizer) throws Exception {
    for (double level : new double[] {99.9, 0, 99.9, 0}) {
      HttpRequest request = request(optimizer, new GroupId("shop", "web"), "milp", level);
      print("the same, milp, service_level " + level, Timings.of(2000, 2000, () -> send(request)));
    }
  }

  private static OptimizerService optimizerOn(Scene scene, String prometheus) {
    return start(scene, Map.of("OPTIMIZER_PROMETHEUS_URL", prometheus));
  }

  /** Starts an optimizer with the shipped steps of 15 s. */
  static OptimizerService start(Scene scene, Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(settings);
    all.put("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", "15");
    all.put("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", "600");
    all.put("OPTIMIZER_TRAINING_WINDOW_MINUTES", "240");
    return OptimizerService.start(scene, TOKEN, all);
  }

  private void manyApplications() throws Exception {
    Map<String, String> settings = new TreeMap<>(ON_RECORDED_LOAD);
    settings.put("JAVA_TOOL_OPTIONS", "-Xmx640m");
    // A new process that makes 16 first fits at once on two cores can exceed the default limit.
    settings.put("OPTIMIZER_REQUEST_TIMEOUT_MS", "4000");
    try (Scene scene = new Scene(parts, "bench-many")) {
      OptimizerService optimizer = start(scene, settings);
      for (int applications : List.of(200, 10_000)) {
        for (String round : List.of("first plans, each with a fit", "planned again", "and again")) {
          Throughput rate =
              Throughput.of(http, applications, i -> request(optimizer, "app" + i, "exact"));
          print("exact, %d applications, %s".formatted(applications, round), rate);
        }
        print(
            "exact, %d applications, kept up".formatted(applications),
            Throughput.of(
                http, 20_000, i -> request(optimizer, "app" + i % applications, "exact")));
        String overview = optimizer.address() + "/applications?limit=50";
        print(
            "GET /applications, %d applications".formatted(applications),
            Timings.of(5, 20, () -> Http.get(overview, TOKEN)));
        print("optimizer, resident after", residentMib(optimizer.process().pid()));
      }
    }
  }

  private void optimizerOnPrometheus() throws Exception {
    try (Scene scene = new Scene(parts, "bench-prometheus")) {
      LoadExporter exporter = scene.own(new LoadExporter());
      GroupId shop = new GroupId("shop", "web");
      exporter.replicas(shop, 4);
      exporter.load(shop, 350);
      PrometheusServer prometheus = PrometheusServer.start(scene, "prometheus", exporter.port());
      OptimizerService optimizer = optimizerOn(scene, prometheus.address());
      HttpRequest request = request(optimizer, "shop", "milp");
      Await.until(
          "planned from Prometheus",
          Duration.ofSeconds(90),
          () ->
              Unchecked.io(() -> http.send(request, HttpResponse.BodyHandlers.discarding()))
                      .statusCode()
                  == 200);
      print("POST /optimize, real Prometheus, milp", Timings.of(1000, 2000, () -> send(request)));
    }
  }

  static HttpRequest request(OptimizerService optimizer, String app, String engine) {
    return request(optimizer, new GroupId(app, "web"), engine, 0);
  }

  static HttpRequest request(
      OptimizerService optimizer, GroupId target, String engine, double serviceLevel) {
    String body =
        """
        {"check": {"name": "bench", "source": "bench", "group": "%s", "metric_app_name": "%s",
                   "task": "server"},
         "current_replicas": 4, "min_replicas": 1, "max_replicas": 100, "cache_size": 60,
         "engine": "%s", "overrides": {"service_level": %s}}
        """
            .formatted(target.group(), target.job(), engine, serviceLevel);
    return optimizer.planRequest(body).build();
  }

  private void send(HttpRequest request) throws IOException, InterruptedException {
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200 || response.body().contains("\"fallback\":true")) {
      throw new IOException("status " + response.statusCode() + ": " + response.body());
    }
  }

  static String residentMib(long pid) {
    return ProcessStatus.of(pid, "VmRSS").orElseThrow() / 1024 + " MiB";
  }

  static void print(String what, Object figure) {
    System.out.printf("%-58s %s%n", what, figure);
  }
}
