package io.productify.e2e.bench;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PlayedClock;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ProcessStatus;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Measures an optimizer in which every application has boosted trees and a service level. The
 * background fits would need hours to get there, so a test clock makes each first request fit its
 * trees.
 */
public final class FullLoad {

  /**
   * The shortest history that gives forests of full size. Fewer points make only the fit faster.
   */
  private static final int TREE_POINTS = 8640;

  private static final int BATCH = 500;

  /** Covers two fits of every application, and the longest horizon. */
  private static final int MINUTES = 12;

  private FullLoad() {}

  /**
   * Measures.
   *
   * @param arguments the number of applications, and the size of the heap, such as {@code 640m}
   */
  public static void main(String[] arguments) throws Exception {
    int applications = Integer.parseInt(arguments[0]);
    HttpClient http = HttpClient.newHttpClient();
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-full")) {
      PlayedClock clock = new PlayedClock(scene, Instant.parse("2026-01-15T12:00:00Z"));
      Map<String, String> settings = new TreeMap<>(clock.settings(Duration.ofSeconds(15)));
      settings.putAll(Bench.FIFTEEN_SECOND_STEPS);
      settings.put("OPTIMIZER_TREE_HISTORY_POINTS", Integer.toString(TREE_POINTS));
      settings.put("OPTIMIZER_JAVA_OPTS", "-Xmx" + arguments[1]);
      OptimizerService optimizer = OptimizerService.start(scene, Bench.TOKEN, settings);
      IntFunction<HttpRequest> request =
          app -> Bench.request(optimizer, new GroupId("app" + app, "web"), "exact", 99.9);
      for (int done = 0; done < applications; done += BATCH) {
        int first = done;
        int count = Math.min(BATCH, applications - done);
        Bench.print(
            "first plans with trees, %d of %d".formatted(done + count, applications),
            Throughput.of(http, count, app -> request.apply(first + app)));
        if (first == 0) {
          Bench.requireTrees(http, optimizer);
        }
      }
      for (int minute = 1; minute <= MINUTES; minute++) {
        clock.advance(Duration.ofMinutes(1));
        Bench.print(
            "all planned again, minute " + minute, Throughput.of(http, applications, request));
      }
      Bench.print(
          "highest resident memory",
          ProcessStatus.of(optimizer.process().pid(), "VmHWM").orElseThrow() / 1024 + " MiB");
    }
  }
}
