package io.productify.bench.programs;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.parts.WallClock;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Measures the processor time of Prometheus for all reads of plans, and for one plain query in
 * place of each. The samples are written first, and the optimizer's clock is moved from round to
 * round.
 */
public final class ReadCost {

  private static final Instant START = Instant.parse("2026-01-07T12:30:00Z");
  private static final Duration STEP = Duration.ofSeconds(15);

  /** The first reads and the search for the rhythm are over after these rounds. */
  private static final int FIRST_ROUNDS = 8;

  /** Before the window, a step of the history has two samples. */
  private static final int OLD_SCRAPE_SECONDS = 150;

  private final Scene scene;
  private final List<WrittenDeployment> fleet;
  private final int rounds;
  private final WallClock clock;
  private final PrometheusServer prometheus;

  private ReadCost(Scene scene, List<WrittenDeployment> fleet, int minutes)
      throws IOException, InterruptedException {
    this.scene = scene;
    this.clock = new WallClock(scene);
    if (!clock.isBuilt()) {
      throw new IOException("the clock cannot be moved: install a C compiler");
    }
    this.fleet = fleet;
    this.rounds = (int) Duration.ofMinutes(minutes).dividedBy(STEP);
    this.prometheus = PrometheusServer.start(scene, "prometheus", Map.of());
    long window = START.minus(Duration.ofMinutes(255)).getEpochSecond();
    long end = START.plus(STEP.multipliedBy(2L * FIRST_ROUNDS + rounds)).getEpochSecond();
    long[] times =
        LongStream.iterate(
                START.minus(Duration.ofDays(2)).getEpochSecond() - 5,
                at -> at < end,
                at -> at + (at < window ? OLD_SCRAPE_SECONDS : WrittenDeployment.SCRAPE_SECONDS))
            .toArray();
    SampleWriter writer = new SampleWriter(prometheus.address());
    for (WrittenDeployment each : fleet) {
      each.write(writer, times);
    }
  }

  /**
   * Measures.
   *
   * @param arguments Deployments, the pods of each, minutes, and the built checkouts to measure
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-reads")) {
      int pods = Integer.parseInt(arguments[1]);
      ReadCost bench =
          new ReadCost(
              scene,
              IntStream.range(0, Integer.parseInt(arguments[0]))
                  .mapToObj(number -> new WrittenDeployment(number, pods))
                  .toList(),
              Integer.parseInt(arguments[2]));
      System.out.printf(
          "%s Deployments of %d pods; processor time for one of them in ms%nload      first reads   a plan    plain  ratio  optimizer  checkout%n",
          arguments[0], pods);
      for (String checkout : List.of(arguments).subList(3, arguments.length)) {
        bench.measure(checkout, true);
        bench.measure(checkout, false);
      }
    }
    // The HTTP client's threads would stay for a while.
    System.exit(0);
  }

  private void measure(String checkout, boolean cpu) throws IOException, InterruptedException {
    try (Scene own =
        new Scene(new Parts(Path.of(checkout), scene.parts().work()), "bench-reads-optimizer")) {
      setClock(0);
      OptimizerService optimizer = start(own);
      long begin = millisAtRest();
      plan(optimizer, cpu, 0, FIRST_ROUNDS);
      long started = millisAtRest();
      long ownStarted = StoreGuest.millis(optimizer.process());
      plan(optimizer, cpu, FIRST_ROUNDS, rounds);
      long planned = millisAtRest();
      long ownMillis = StoreGuest.millis(optimizer.process()) - ownStarted;
      // A read in the background would count for the plain queries.
      optimizer.kill();
      long idle = millisAtRest();
      askPlainly(cpu);
      double plans = (double) rounds * fleet.size();
      double plain = (millisAtRest() - idle) / plans;
      double plan = (planned - started) / plans;
      System.out.printf(
          Locale.ROOT,
          "%-9s %11d %8.2f %8.2f %6.1f %10.1f  %s%n",
          cpu ? "CPU" : "requests",
          (started - begin) / fleet.size(),
          plan,
          plain,
          plan / plain,
          ownMillis / plans,
          checkout);
    }
  }

  /** Rounds follow each other at once, so no read has a deadline. */
  private OptimizerService start(Scene own) {
    Map<String, String> settings = new HashMap<>(clock.environment());
    settings.put("OPTIMIZER_REQUEST_TIMEOUT_MS", Long.toString(Await.LIMIT.toMillis()));
    settings.put("OPTIMIZER_PROMETHEUS_URL", prometheus.address());
    settings.put("OPTIMIZER_PROMETHEUS_TIMEOUT_MS", Long.toString(Await.LIMIT.toMillis()));
    settings.put("QUARKUS_HTTP_IDLE_TIMEOUT", Await.LIMIT.toString());
    return Bench.start(own, settings);
  }

  private void plan(OptimizerService optimizer, boolean cpu, int first, int times)
      throws IOException, InterruptedException {
    for (int round = first; round < first + times; round++) {
      for (WrittenDeployment each : fleet) {
        setClock(round);
        send(optimizer.planRequest(each.request(cpu)));
      }
    }
  }

  private void setClock(int round) {
    clock.shift(
        Duration.between(Instant.now(), START.plus(STEP.multipliedBy(round)).plusSeconds(2))
            .toSeconds());
  }

  private void askPlainly(boolean cpu) throws IOException, InterruptedException {
    for (int round = FIRST_ROUNDS; round < FIRST_ROUNDS + rounds; round++) {
      for (WrittenDeployment each : fleet) {
        send(
            StoreGuest.query(
                prometheus.address(), each.plainQuery(cpu), START.plus(STEP.multipliedBy(round))));
      }
    }
  }

  private static void send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        Http.CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new IOException(answer.uri().getPath() + " answers " + answer.body());
    }
  }

  /** Returns the processor time of Prometheus once the reads in the background have ended. */
  private long millisAtRest() throws InterruptedException {
    long before;
    do {
      before = StoreGuest.millis(prometheus.process());
      Thread.sleep(3000);
    } while (StoreGuest.millis(prometheus.process()) > before + 20);
    return before;
  }
}
