package io.productify.bench.programs;

import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.ProcessStatus;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Asks an optimizer about the services of a fleet, which follow its plans. */
final class StoreGuest {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build();
  private static final Pattern FIRST_COUNT = Pattern.compile("\"desired\":\\[(\\d+)");

  /** Heap and collector are those that the image gets in a container of 1 GiB. */
  private static final String JAVA_OPTIONS = "-Xmx614m -XX:+AlwaysActAsServerClassMachine";

  private static final int MILLIS_PER_TICK = 10;

  private final WrittenFleet fleet;
  private final OptimizerService optimizer;
  private final Map<Figure, Long> counted = new ConcurrentHashMap<>();

  /** The sums that a run compares. */
  enum Figure {
    STORE_MILLIS,
    OPTIMIZER_MILLIS,
    COMPILER_MILLIS,
    WITHOUT_A_PLAN,
    /** Those that did not even get the current count. */
    FAILED,
    WITHOUT_A_FIT,
    CHANGES
  }

  StoreGuest(Scene scene, WrittenFleet fleet) {
    this.fleet = fleet;
    this.optimizer =
        Bench.start(
            scene,
            Map.of(
                "OPTIMIZER_PROMETHEUS_URL",
                fleet.prometheus.address(),
                "OPTIMIZER_JAVA_OPTS",
                JAVA_OPTIONS));
  }

  /** Sends the request of a service, and tells later whether it has got a plan. */
  CompletableFuture<Boolean> ask(int number) {
    WrittenService service = fleet.services.get(number);
    HttpRequest.Builder request = optimizer.planRequest(service.request());
    return HTTP.sendAsync(
            request.timeout(Duration.ofSeconds(5)).build(), HttpResponse.BodyHandlers.ofString())
        .handle((response, failure) -> {
          boolean answered = failure == null && Throughput.isPlan(response);
          count(Figure.WITHOUT_A_PLAN, !answered);
          count(Figure.FAILED, failure != null || response.statusCode() != 200);
          if (answered) {
            Matcher first = FIRST_COUNT.matcher(response.body());
            count(Figure.CHANGES, first.find() && service.order(Integer.parseInt(first.group(1))));
            count(Figure.WITHOUT_A_FIT, response.body().contains("not fitted yet"));
          }
          return answered;
        });
  }

  /** Kills the optimizer, and starts it again with its store. */
  void restart() {
    optimizer.kill();
    optimizer.restart();
  }

  private void count(Figure figure, boolean happened) {
    counted.merge(figure, happened ? 1L : 0L, Long::sum);
  }

  /** It accepts a compressed answer, as the HTTP client of Go does. */
  static HttpRequest.Builder query(String address, String promQl, Instant at) {
    return HttpRequest.newBuilder(
            URI.create(
                address
                    + "/api/v1/query?time="
                    + at
                    + "&query="
                    + URLEncoder.encode(promQl, StandardCharsets.UTF_8)))
        .header("Accept-Encoding", "gzip");
  }

  /** Returns the sums since the start. Prometheus' time includes the writing of samples. */
  Map<Figure, Long> sums() throws IOException {
    Map<Figure, Long> sums = new HashMap<>(counted);
    sums.put(Figure.STORE_MILLIS, millis(fleet.prometheus.process()));
    sums.put(Figure.OPTIMIZER_MILLIS, millis(optimizer.process()));
    sums.put(Figure.COMPILER_MILLIS, compilerMillis(optimizer.process()));
    return sums;
  }

  long peakMebibytes() {
    return ProcessStatus.of(optimizer.process().pid(), "VmHWM").orElseThrow() / 1024;
  }

  static long millis(ChildProcess process) {
    return process.handle().info().totalCpuDuration().orElseThrow().toMillis();
  }

  /** Returns the processor time of the JIT compiler's threads; proc(5) has the fields. */
  private static long compilerMillis(ChildProcess process) throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
      return threads
          .map(StoreGuest::stat)
          .filter(stat -> stat.contains("CompilerThre"))
          .map(stat -> stat.substring(stat.indexOf(')')).split(" ", -1))
          .mapToLong(
              fields -> MILLIS_PER_TICK * (Long.parseLong(fields[12]) + Long.parseLong(fields[13])))
          .sum();
    }
  }

  private static String stat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException ended) {
      return "";
    }
  }
}
