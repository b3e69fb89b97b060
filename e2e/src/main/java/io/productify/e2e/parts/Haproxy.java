package io.productify.e2e.parts;

import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** HAProxy with the shipped configuration, in front of three optimizers. */
public final class Haproxy {

  private final int port = FreePorts.next();

  private Haproxy() {}

  /** Starts HAProxy and waits until it finds an optimizer that is ready. */
  public static Haproxy start(Scene scene, List<OptimizerService> optimizers) {
    Haproxy proxy = new Haproxy();
    Map<String, String> environment = new TreeMap<>();
    environment.put("LISTEN", "127.0.0.1:" + proxy.port);
    for (int i = 0; i < optimizers.size(); i++) {
      environment.put("OPTIMIZER_" + (i + 1), "127.0.0.1:" + optimizers.get(i).port());
    }
    ChildProcess process =
        scene.start(
            "haproxy", List.of("haproxy", "-db", "-f", patient(scene).toString()), environment);
    process.awaitReady("answered", () -> Http.answers(proxy.address() + "/health/ready"));
    RealParts.ran("haproxy", "haproxy", "-v");
    return proxy;
  }

  /**
   * Returns a copy whose time limits are out of reach. A dead optimizer refuses connections at
   * once.
   */
  private static Path patient(Scene scene) {
    String limit = Await.LIMIT.toSeconds() + "s";
    return scene.write(
        "haproxy.cfg",
        Unchecked.io(() -> Files.readString(configuration(scene.parts())))
            .replaceAll("(?m)^( +timeout \\S+ )\\S+", "$1" + limit)
            .replace("  timeout server", "  timeout check " + limit + "\n  timeout server"));
  }

  /** Returns the shipped configuration. */
  public static Path configuration(Parts parts) {
    return parts.home().resolve("deploy/haproxy/haproxy.cfg");
  }

  public String address() {
    return "http://127.0.0.1:" + port;
  }
}
