package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The chart, installed by Helm. Its pods are only objects, so optimizer and controller run beside
 * the cluster, the controller as the chart's service account.
 */
public final class Installation {

  static final String NAMESPACE = "productify";

  public final ControlPlane plane;
  final Api api;
  public final Mesh mesh;
  final OptimizerService optimizer;
  final PrometheusServer prometheus;

  private final Scene scene;
  final String token = UUID.randomUUID().toString();

  /** A controller that runs. */
  public record Controller(ChildProcess process, int port) {

    public Controller awaitLead() {
      process.awaitLine(0, "reconciling every");
      return this;
    }

    public long reconciles() {
      return counter("pfy_controller_reconciles_total");
    }

    public long counter(String series) {
      return Unchecked.io(() -> Http.get("http://127.0.0.1:" + port + "/metrics"))
          .lines()
          .filter(line -> line.startsWith(series + " "))
          .mapToLong(line -> Long.parseLong(line.substring(series.length() + 1)))
          .findAny()
          .orElseThrow();
    }
  }

  /**
   * @param step time between two scrapes, in whole seconds
   * @param settings further variables of the optimizer
   */
  public Installation(Scene scene, Duration step, Map<String, String> settings) {
    this.scene = scene;
    plane = new ControlPlane(scene);
    api = plane.api;
    scene.own(new Kubelet(api));
    mesh = scene.own(new Mesh(api, step.toSeconds() > 5 ? step : Duration.ofMillis(250)));
    prometheus = PrometheusServer.start(scene, "prometheus", mesh.port(), step);
    api.create(
        "/api/v1/namespaces",
        "metadata: {name: productify, labels: {pod-security.kubernetes.io/enforce: restricted}}");
    plane.helm("install", "--set prometheusUrl=" + prometheus.address()).orThrow();
    Map<String, String> all = new TreeMap<>(settings);
    all.put("OPTIMIZER_PROMETHEUS_URL", prometheus.address());
    all.put("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", Long.toString(step.toSeconds()));
    optimizer = OptimizerService.start(scene, token, all);
  }

  private Path kubeconfig(String name) {
    Json account =
        api.create(
            "/api/v1/namespaces/productify/serviceaccounts/productify-controller/token",
            "spec: {expirationSeconds: 7200}");
    return plane.kubeconfig(name, account.text("status/token"), NAMESPACE);
  }

  /** Starts a controller, without waiting for it. Its lease outlasts every test. */
  public Controller startController(String... options) {
    int port = FreePorts.next();
    List<String> command = new ArrayList<>();
    command.add(
        scene.parts().home().resolve("kubernetes/target/dist/productify-controller").toString());
    command.addAll(List.of("--address=127.0.0.1", "--port=" + port, "--lease-duration=1h"));
    command.addAll(List.of(options));
    Map<String, String> environment =
        Map.of(
            "KUBECONFIG", kubeconfig("controller-" + port).toString(),
            "OPTIMIZER_URL", optimizer.address(),
            "OPTIMIZER_TOKEN_FILE", scene.write("token-" + port, token).toString(),
            "JAVA_HOME", System.getProperty("java.home"));
    return new Controller(scene.start("controller", command, environment), port);
  }

  /** Creates a namespace in which pods can start. */
  void addNamespace(String name) {
    api.create("/api/v1/namespaces", "metadata: {name: " + name + "}");
    Await.until(
        "its service account",
        () -> api.has("/api/v1/namespaces/" + name + "/serviceaccounts/default"));
  }

  public Workload deployment(String name) {
    return new Workload(api, "default", "Deployment", name);
  }

  /** Reads a path of the optimizer's API. */
  Json askOptimizer(String path) {
    return Json.parse(Unchecked.io(() -> Http.get(optimizer.address() + path, token)));
  }
}
