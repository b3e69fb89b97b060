package io.productify.e2e.swarm;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.swarm.docker.Task;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/** Measures start, cycle and memory of the daemon on a real swarm: {@code make bench-swarm}. */
public final class SwarmBench {

  private static final int CYCLES = 30;
  private static final int NODES = 3;

  private SwarmBench() {}

  public static void main(String[] arguments) throws IOException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-swarm")) {
      Swarm swarm = new Swarm(scene, 4);
      OptimizerService optimizer = swarm.optimizer(Map.of());
      int created = 0;
      for (int services : new int[] {5, 100}) {
        System.out.println("starting " + services + " services ...");
        while (created < services) {
          swarm.create("service" + created++, "--limit-cpu 0.2 +enable=true");
        }
        swarm.await(
            "all services",
            cluster -> cluster.tasks().stream().filter(Task::serves).count() >= services);
        measure(swarm, optimizer, NODES);
      }
      System.out.println("with one more node, which does not answer ...");
      measure(swarm, optimizer, NODES + 1);
    }
    System.exit(0);
  }

  private static void measure(Swarm swarm, OptimizerService optimizer, int nodes)
      throws IOException {
    long start = System.nanoTime();
    try (ChildProcess daemon =
        swarm.start(
            optimizer,
            "watch --json --interval 2 --port %d --cadvisor %s"
                .formatted(URI.create(swarm.daemon()).getPort(), swarm.cadvisors(nodes)))) {
      daemon.awaitLine(0, " watching ", Swarm.LIMIT);
      long upMillis = (System.nanoTime() - start) / 1_000_000;
      double[] seconds = new double[CYCLES];
      for (int cycle = 0; cycle < CYCLES; cycle++) {
        daemon.awaitLine(daemon.log().mark(), "^\\[", Swarm.LIMIT);
        seconds[cycle] =
            Double.parseDouble(
                value(Http.get(swarm.daemon() + "/metrics"), "swarmctl_cycle_seconds"));
      }
      Arrays.sort(seconds, 1, CYCLES);
      String status = Files.readString(Path.of("/proc/" + daemon.pid() + "/status"));
      System.out.printf(
          Locale.ROOT,
          "up in %d ms; first cycle %.2f s; later ones: median %.2f s, longest %.2f s;"
              + " resident %s, of which its own %s%n",
          upMillis,
          seconds[0],
          seconds[CYCLES / 2],
          seconds[CYCLES - 1],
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
