package io.productify.optimizer.tools.exporter;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.tools.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Command {@code demo-exporter}: serves the metrics of imaginary applications. */
@Command(
    name = "demo-exporter",
    header = "Serves the metrics of imaginary services.",
    description =
        "Serves the metrics of imaginary applications, to try the optimizer without a real one.")
public final class DemoExporter extends Tool {

  private static final int MEBIBYTE = 1024 * 1024;
  private static final int BURSTS_PER_DAY = 2;

  @Option(names = "--port", description = "TCP port; 0 for a free one.")
  private int port = 9105;

  @Option(names = "--address", description = "Address to listen on.")
  private String address = "127.0.0.1";

  @Option(
      names = "--app",
      defaultValue = "shop",
      description = "Name of an application; may be repeated.")
  private List<String> apps = List.of();

  @Option(names = "--group", description = "Nomad task group.")
  private String group = "web";

  @Option(names = "--task", description = "Nomad task.")
  private String task = "server";

  @Option(
      names = "--speed",
      defaultValue = "1",
      description = "Speed of the day: 1440 is one day per minute.")
  private double speed;

  @Option(names = "--trough-rps", defaultValue = "60", description = "Requests/s at night.")
  private double troughRps;

  @Option(names = "--peak-rps", defaultValue = "900", description = "Requests/s by day.")
  private double peakRps;

  @Option(
      names = "--burst-rps",
      defaultValue = "250",
      description = "Requests/s that a burst adds.")
  private double burstRps;

  @Option(names = "--seed", description = "Seed of noise and bursts.")
  private long seed = 1;

  @Option(names = "--cpu-mhz", defaultValue = "500", description = "MHz of an allocation.")
  private double cpuMhz;

  @Option(names = "--memory-mib", defaultValue = "256", description = "MiB of an allocation.")
  private double memoryMib;

  @Option(names = "--replicas", description = "Allocations at the start.")
  private int replicas = 1;

  /** Serves until the process is stopped; returns 2 if an option is wrong or the port is taken. */
  @Override
  protected int run() {
    try (ExporterServer server = start()) {
      print(
          "demo-exporter: http://%s:%d/metrics serves %s%n"
              .formatted(address, server.port(), apps));
      new Semaphore(0).acquireUninterruptibly();
      return 0;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command(), String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new ParameterException(
          command(), "cannot listen on %s:%d: %s".formatted(address, port, e.getMessage()), e);
    }
  }

  /**
   * Starts the server, which runs until it is closed.
   *
   * @throws IOException if the address is not available
   */
  public ExporterServer start() throws IOException {
    requireWithin("--port", port, 0, 65_535);
    requirePositive("--speed", speed, 86_400);
    requireWithin("--replicas", replicas, 0, 1000);
    LoadShape shape = new LoadShape(troughRps, peakRps, burstRps, BURSTS_PER_DAY);
    Map<ScalingTarget, DemoApp> served = new LinkedHashMap<>();
    for (String app : apps) {
      require(!app.isBlank(), "--app must not be blank");
      SyntheticLoad load = new SyntheticLoad(shape, seed + served.size());
      served.put(new ScalingTarget(group, app, task), new DemoApp(app, load, speed, replicas));
    }
    return new ExporterServer(
        new InetSocketAddress(InetAddress.getByName(address), port),
        served,
        new Allocation(cpuMhz, memoryMib * MEBIBYTE));
  }
}
