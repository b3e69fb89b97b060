package io.productify.e2e.swarm;

import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.process.LocalServer;
import io.productify.swarm.docker.Cluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A server that answers like the signed URLs of Heat, and starts or stops real nodes. */
final class Heat implements AutoCloseable {

  /** Heat refuses a URL whose escapes were changed. */
  private static final String SIGNED = "/v1/signal/arn%3Aopenstack%3Aheat?Signature=a%2Bb%3D";

  final AtomicInteger orders = new AtomicInteger();

  /** For each removed machine, the replicas that still ran on it at the signal. */
  final List<Long> removals = new CopyOnWriteArrayList<>();

  private final Swarm swarm;
  private final HttpServer server = LocalServer.open();
  final ScalingGroup group;

  Heat(Swarm swarm, String pool) {
    this.swarm = swarm;
    this.group =
        new ScalingGroup(() -> swarm.add("pool=" + pool + " lifecycle=ephemeral"), this::delete);
    on("/out", orders::incrementAndGet);
    on("/in", group::shrink);
    server.start();
  }

  private void on(String path, Runnable action) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            boolean signed =
                exchange.getRequestMethod().equals("POST")
                    && exchange.getRequestURI().toString().equals(path + SIGNED);
            if (signed) {
              action.run();
            }
            exchange.sendResponseHeaders(signed ? 200 : 403, -1);
          }
        });
  }

  /** Boots a machine; the test chooses when an order is delivered. Returns its name. */
  String deliver() {
    return "node" + group.grow();
  }

  private void delete(int oldest) {
    Cluster cluster = swarm.cluster();
    String id = cluster.requireNode("node" + oldest).id();
    removals.add(
        cluster.tasks().stream()
            .filter(task -> task.nodeId().equals(id) && task.state().equals("running"))
            .count());
    swarm.machine(oldest).signal("TERM");
  }

  /** Returns its entry in the pools file. */
  Map<String, Object> entry(int cooldownSeconds) {
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    return Map.of(
        "scale_out_url",
        url + "/out" + SIGNED,
        "scale_in_url",
        url + "/in" + SIGNED,
        "cooldown_seconds",
        cooldownSeconds);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
