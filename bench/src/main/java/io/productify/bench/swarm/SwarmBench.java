package io.productify.bench.swarm;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.swarm.Swarm;
import io.productify.swarm.docker.Task;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * Measures start, cycle and memory of the daemon on a real swarm, with a real Prometheus and the
 * default intervals: {@code make bench NAME=swarm}.
 */
public final class SwarmBench {

  private static final int SERVICES = 100;
  private static final int NODES = 3;
  private static final int STEP_SECONDS = 15;

  /** Twelve minutes: the optimizer fits each forecast twice, and reads each window whole again. */
  private static final int LONG_CYCLES = 48;

  private static final int SHORT_CYCLES = 6;

  private SwarmBench() {}

  public static void main(String[] arguments) throws IOException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-swarm")) {
      Swarm swarm = new Swarm(scene, 4);
      System.out.println("starting " + SERVICES + " services ...");
      for (int service = 0; service < SERVICES; service++) {
        swarm.create("service" + service, "--limit-cpu 0.2 +enable=true");
      }
      swarm.await(
          "all services",
          cluster -> cluster.tasks().stream().filter(Task::serves).count() >= SERVICES);
      measure(swarm, "forecasts", PrometheusServer.holding(scene, "full", history()), LONG_CYCLES);
      measure(
          swarm, "no load series", PrometheusServer.start(scene, "empty", Map.of()), SHORT_CYCLES);
    }
    System.exit(0);
  }

  /** Returns a noisy wave of requests for each service, from five hours ago until in an hour. */
  private static String history() {
    long now = Instant.now().getEpochSecond();
    StringBuilder lines = new StringBuilder();
    Map.of(
            "pfy_total_requests", 1.0,
            "pfy_response_time_seconds_count", 1.0,
            "pfy_response_time_seconds_sum", 0.02)
        .forEach((metric, perRequest) -> {
          for (int service = 0; service < SERVICES; service++) {
            Random noise = new Random(service);
            double requests = 0;
            for (long second = now - 5 * 3600; second < now + 3600; second += STEP_SECONDS) {
              requests +=
                  STEP_SECONDS * (5 + 2 * Math.sin(second / 900.0 + service) + noise.nextDouble());
              lines.append(
                  "%s{app=\"service%d\"} %s %d\n"
                      .formatted(metric, service, requests * perRequest, second));
            }
          }
        });
    return lines + "# EOF\n";
  }

  private static void measure(Swarm swarm, String load, PrometheusServer prometheus, int cycles)
      throws IOException {
    OptimizerService optimizer =
        swarm.optimizer(
            Map.of(
                "OPTIMIZER_PROMETHEUS_URL",
                prometheus.address(),
                "OPTIMIZER_SCRAPE_INTERVAL_SECONDS",
                "" + STEP_SECONDS,
                "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS",
                "600"));
    System.out.println(load + "; the optimizer has just started:");
    measure(swarm, optimizer, NODES, cycles);
    System.out.println(load + "; a new daemon for this optimizer:");
    measure(swarm, optimizer, NODES, SHORT_CYCLES);
    System.out.println(load + "; a new daemon, and one more node that does not respond:");
    measure(swarm, optimizer, NODES + 1, SHORT_CYCLES);
    optimizer.kill();
    prometheus.kill();
  }

  private static void measure(Swarm swarm, OptimizerService optimizer, int nodes, int cycles)
      throws IOException {
    long start = System.nanoTime();
    try (ChildProcess daemon =
        swarm.start(
            optimizer,
            "watch --json --port %d --cadvisor %s"
                .formatted(URI.create(swarm.daemon()).getPort(), swarm.cadvisors(nodes)))) {
      daemon.awaitLine(0, " watching ");
      System.out.print("  up in " + (System.nanoTime() - start) / 1_000_000 + " ms; cycles, s:");
      double[] seconds = new double[cycles];
      long decided = 0;
      for (int cycle = 0; cycle < cycles; cycle++) {
        String line = daemon.awaitLine(daemon.log().mark(), "^\\[");
        List<Json> rows = Json.parse("{\"rows\":" + line + "}").list("rows");
        decided += rows.stream().filter(row -> row.is("decided")).count();
        seconds[cycle] =
            Double.parseDouble(
                value(Http.get(swarm.daemon() + "/metrics"), "swarmctl_cycle_seconds"));
        System.out.printf(Locale.ROOT, " %.2f", seconds[cycle]);
      }
      Arrays.sort(seconds);
      String status = Files.readString(Path.of("/proc/" + daemon.pid() + "/status"));
      System.out.printf(
          Locale.ROOT,
          "%n  median %.2f s; %d of %d decided; resident %s, of which its own %s%n",
          seconds[cycles / 2],
          decided,
          cycles * SERVICES,
          value(status, "VmHWM:"),
          value(status, "RssAnon:"));
    }
  }

  private static String value(String lines, CharSequence name) {
    return lines
        .lines()
        .filter(line -> line.startsWith(name.toString()))
        .findAny()
        .orElseThrow()
        .substring(name.length())
        .strip();
  }
}
