package io.productify.swarm.app;

import static io.productify.client.Program.within;

import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.client.OptimizerOptions;
import io.productify.client.Seconds;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.pools.Machines;
import io.productify.swarm.pools.Pool;
import io.productify.swarm.watch.NodeReconciler;
import io.productify.swarm.watch.Row;
import io.productify.swarm.watch.WatchLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The daemon: repeats the cycle, and shows its result. */
@Command(
    name = "watch",
    description =
        "Scale the labelled services until stopped. A terminal shows a live table; anything else gets a line for each event.")
final class Watch implements Runnable {

  private static final int SHOWN_EVENTS = 8;
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[J";

  @Option(
      names = "--interval",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description = "Time from one cycle to the next (15).")
  int intervalSeconds = 15;

  @Option(names = "--json", description = "Print the services of each cycle as a line of JSON.")
  boolean json;

  @Option(
      names = "--port",
      description = "Port of the hooks, /metrics and /healthz (8889). A dry run opens none.")
  int port = 8889;

  @Option(
      names = "--address",
      description = "Address on which that port is opened (all addresses).")
  String address = "";

  @Option(
      names = "--pools-file",
      paramLabel = "FILE",
      description = "The signed URLs of Heat for each pool (SWARMCTL_POOLS_FILE).")
  String poolsFile = OptimizerOptions.env("SWARMCTL_POOLS_FILE", "");

  @Option(
      names = "--hook-secret-file",
      paramLabel = "FILE",
      description = "The secret of the hooks; without one they refuse (SWARMCTL_HOOK_SECRET_FILE).")
  String secretFile = OptimizerOptions.env("SWARMCTL_HOOK_SECRET_FILE", "");

  @Option(
      names = "--dead-cycles",
      paramLabel = "N",
      description = "Remove a node with lifecycle=ephemeral after so many cycles down (240).")
  int deadCycles = 240;

  @Mixin Settings settings = new Settings();

  private final ArrayDeque<String> events = new ArrayDeque<>();
  private final Log log = new Log(this::event);

  @Override
  public void run() {
    Duration interval = Duration.ofSeconds(within("--interval", intervalSeconds, 1, 3600));
    settings.optimizer.token();
    WatchLoop.Setup setup = settings.setup(interval, log);
    WatchLoop loop = new WatchLoop(setup, log);
    Machines machines =
        new Machines(
            poolsFile.isEmpty() ? Map.of() : Pool.parse(OptimizerOptions.read(poolsFile)),
            setup.docker(),
            setup.optimizer(),
            settings.mover(setup, log),
            log);
    NodeReconciler nodes =
        new NodeReconciler(
            machines,
            within("--dead-cycles", deadCycles, 1, 1_000_000),
            setup.time(),
            Executors.newCachedThreadPool());
    Hooks hooks =
        new Hooks(
            loop,
            machines,
            settings,
            secretFile.isEmpty() ? "" : OptimizerOptions.read(secretFile));
    if (!settings.dryRun) {
      hooks.listen(socket(), interval);
    }
    log.info(
        "watching "
            + settings.host
            + " every "
            + intervalSeconds
            + " s"
            + (settings.dryRun ? ", and changing nothing" : ""));
    while (true) {
      long start = System.nanoTime();
      Optional<Cluster> read = cycle(loop, nodes);
      hooks.cycled(read, Duration.ofNanos(System.nanoTime() - start));
      show(loop.rows(), read.isPresent());
      for (long left = 1; left > 0; left = start + interval.toNanos() - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
    }
  }

  InetSocketAddress socket() {
    within("--port", port, 1, 65_535);
    return address.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(address, port);
  }

  private Optional<Cluster> cycle(WatchLoop loop, NodeReconciler nodes) {
    try {
      Cluster cluster = loop.cycle();
      log.mended("cycle");
      if (!settings.dryRun) {
        nodes.after(cluster, loop.rows(), loop.measured());
      }
      return Optional.of(cluster);
    } catch (RuntimeException e) {
      log.warn("cycle", "all counts stay: " + Failure.explain(e));
      return Optional.empty();
    }
  }

  private boolean isLive() {
    return Table.WIDTH > 0 && !json;
  }

  private synchronized void event(String text) {
    String line = Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + text;
    if (!isLive()) {
      System.err.println(line);
    } else if (events.add(line) && events.size() > SHOWN_EVENTS) {
      events.removeFirst();
    }
  }

  private synchronized void show(List<Row> rows, boolean read) {
    if (isLive()) {
      System.out.println(
          CLEAR_SCREEN
              + (read ? Table.of(rows) : "Docker cannot be read.")
              + "\n\n"
              + String.join("\n", events));
    } else if (read && (json || settings.dryRun)) {
      System.out.println(json ? Row.json(rows) : Table.of(rows));
    }
  }
}
