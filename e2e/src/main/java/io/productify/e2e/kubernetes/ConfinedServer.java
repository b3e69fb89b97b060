package io.productify.e2e.kubernetes;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.parts.SizedHistory.Size;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.ProcessStatus;
import io.productify.e2e.process.Unchecked;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A real server in a control group, whose requests each hash a password. */
final class ConfinedServer implements AutoCloseable {

  private static final int CLIENTS = 4;

  enum Kind {
    GUNICORN(
        "bench/target/python/bin/python -B -m gunicorn --no-control-socket --workers=3 --chdir=bench/servers --bind=127.0.0.1:%d sleeping"),
    NODE("node bench/servers/streaming.mjs %d"),
    SPRING(
        "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx96m -XX:SharedArchiveFile=bench/spring/target/app/service.jsa -jar bench/spring/target/app/service.jar --server.port=%d");

    private final String command;

    Kind(String command) {
      this.command = command;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The good answers per second of some time, and the cores that they took. */
  record Served(double rate, double cores, int failed) {}

  private final Kind kind;
  private final String address;
  private final ChildProcess process;

  /** Returns once it answers. */
  ConfinedServer(Scene scene, Kind kind, Size size) {
    int port = FreePorts.next();
    this.kind = kind;
    this.address = "http://127.0.0.1:" + port;
    String command =
        "%s %d %d %s"
            .formatted(
                "bench/servers/confined",
                Math.round(1000 * size.cores()),
                Math.round(size.bytes()),
                kind.command.formatted(port));
    this.process =
        scene.start(
            kind.label(),
            List.of("env", "-C", scene.parts().home().toString(), "sh", "-c", "exec " + command),
            Map.of());
    process.awaitReady("it answered", () -> Http.answers(address + "/spring"));
  }

  /** Sends requests at random times. */
  Served serve(double rate, Duration length) {
    return measure((clients, request) -> {
      SplittableRandom random = new SplittableRandom(1);
      long end = System.nanoTime() + length.toNanos();
      for (long next = System.nanoTime(); next < end; ) {
        next += (long) Math.min((double) (end - next), 1e9 * random.nextExponential() / rate);
        LockSupport.parkNanos(next - System.nanoTime());
        if (next < end) {
          clients.execute(request);
        }
      }
    });
  }

  /** Lets some clients send one request after the other. */
  Served saturate(Duration length) {
    long end = System.nanoTime() + length.toNanos();
    return measure((clients, request) -> {
      for (int client = 0; client < CLIENTS; client++) {
        clients.execute(() -> {
          while (System.nanoTime() < end) {
            request.run();
          }
        });
      }
    });
  }

  private Served measure(BiConsumer<ExecutorService, Runnable> sender) {
    AtomicInteger good = new AtomicInteger();
    AtomicInteger failed = new AtomicInteger();
    double usedBefore = usedSeconds();
    long begin = System.nanoTime();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      sender.accept(
          clients,
          () -> (Http.answers(address + "/spring?rounds=30000") ? good : failed).incrementAndGet());
    }
    double seconds = (double) (System.nanoTime() - begin) / 1e9;
    return new Served(good.get() / seconds, (usedSeconds() - usedBefore) / seconds, failed.get());
  }

  private Stream<ProcessHandle> processes() {
    return Stream.concat(Stream.of(process.handle()), process.children());
  }

  private double usedSeconds() {
    return processes()
        .mapToDouble(
            each -> (double) each.info().totalCpuDuration().orElseThrow().toMillis() / 1000)
        .sum();
  }

  /** Returns the sum of the highest resident sets of its processes. */
  double peakBytes() {
    return processes()
        .mapToDouble(each -> 1024.0 * ProcessStatus.of(each.pid(), "VmHWM").orElseThrow())
        .sum();
  }

  /** Returns the series by which its usual library tells its runtime. */
  Map<String, Double> runtimeSeries() {
    return switch (kind) {
      case GUNICORN -> Map.of();
      case NODE -> Map.of("nodejs_version_info", 1.0);
      case SPRING ->
          Map.of(
              "jvm_memory_max_bytes,area=heap",
              Unchecked.io(() -> Http.get(address + "/actuator/prometheus"))
                  .lines()
                  .filter(line ->
                      line.startsWith("jvm_memory_max_bytes{") && line.contains("area=\"heap\""))
                  .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".* ", "")))
                  .sum());
    };
  }

  @Override
  public void close() {
    process.close();
  }
}
