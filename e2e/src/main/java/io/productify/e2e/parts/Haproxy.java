package io.productify.e2e.parts;

import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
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
            "haproxy",
            List.of("haproxy", "-db", "-f", configuration(scene.parts()).toString()),
            environment);
    process.awaitReady("answered", () -> Http.answers(proxy.address() + "/health/ready"));
    RealParts.ran("haproxy", RealParts.version("haproxy", "-v"));
    return proxy;
  }

  /** Returns the shipped configuration. */
  public static Path configuration(Parts parts) {
    return parts.home().resolve("deploy/haproxy/haproxy.cfg");
  }

  public String address() {
    return "http://127.0.0.1:" + port;
  }
}
