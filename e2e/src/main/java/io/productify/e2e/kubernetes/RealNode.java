package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A cluster of one node with a real kubelet, inside {@code e2e/pods/machine}. Traefik is its
 * ingress, and Prometheus has the labels and the 30 s of kube-prometheus-stack. Its files are in
 * {@code e2e/pods}.
 */
final class RealNode {

  static final String ADDRESS = "10.214.0.1";
  private static final String PUBLISHED = "127.0.0.1:5000/productify";

  final ControlPlane plane;
  private final Scene scene;

  private final UnaryOperator<String> edit;

  RealNode(Scene scene) {
    this(scene, UnaryOperator.identity());
  }

  /**
   * @param edit changes the text of each of its files
   */
  RealNode(Scene scene, UnaryOperator<String> edit) {
    if (System.getenv("PODS_DISK") == null) {
      throw new IllegalStateException(
          "a kubelet would change this machine: run make e2e PLATFORM=pods");
    }
    this.scene = scene;
    this.edit = edit;
    plane = new ControlPlane(scene, true);
    publish();
    startKubelet();
    start(part("coredns") + " -conf " + file("Corefile"));
    start(part("traefik") + " --configFile=" + file("traefik.yml"));
    start(
        part("prometheus-sd")
            + " --storage.tsdb.path=/var/lib/prometheus --config.file="
            + file("prometheus.yml"));
    scene.emptyDirectory("volume");
    kubectl("apply -f " + file("cluster.yml") + " -f " + file("operator.yml"));
  }

  /** Runs the steps of a release, so that Helm and the kubelet pull from its registry. */
  private void publish() {
    start("docker-registry serve " + file("registry.yml")).awaitLine(0, "listening on");
    Path charts = scene.emptyDirectory("charts");
    start(home("deploy/pack-chart") + " " + charts + " " + PUBLISHED).awaitSuccess();
    try (Stream<Path> packed = Files.list(charts)) {
      start(
              "env PATH=%s:/usr/sbin:/usr/bin %s %s %s"
                  .formatted(
                      part("conda-kubernetes/bin"),
                      home("deploy/push"),
                      packed.findAny().orElseThrow(),
                      home("e2e/target/images")))
          .awaitSuccess();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    plane.useChart("oci://" + PUBLISHED + "/charts/productify --plain-http");
  }

  private void startKubelet() {
    file("bridge.conflist");
    start("containerd --config " + file("containerd.toml")).awaitLine(0, "successfully booted");
    ctr("images import " + home("e2e/target/images/test/service.tar"));
    String shared = " --oom-score-adj=0 --kubeconfig=" + plane.kubeconfig;
    start(part("kubelet") + shared + " --node-ip=" + ADDRESS + " --config=" + file("kubelet.yml"))
        .awaitReady("it had registered", () -> plane.api.has("/api/v1/nodes/worker"));
    start(part("conda-kubelet/bin/kube-proxy") + shared + " --conntrack-max-per-core=0");
  }

  void replaceTheIngressByAGateway() {
    kubectl("apply --server-side -f " + part("gateway-crds"));
    kubectl("wait --for=condition=Established --timeout=5m crd --all");
    kubectl("delete ingress,service shop");
    kubectl("apply -f " + file("gateway.yml"));
  }

  void startStateMetrics() {
    start(
        part("kube-state-metrics")
            + " --resources=pods,deployments --host=127.0.0.1 --port=18080 --telemetry-host=127.0.0.1 --telemetry-port=18081 --kubeconfig="
            + plane.kubeconfig);
  }

  String kubectl(String arguments) {
    return plane.run("kubectl", arguments).orThrow();
  }

  /** Kills the container of a pod, as the kernel does for lack of memory. */
  void kill(Json pod) {
    kill(pod, pod.list("spec/containers").get(0).text("name"));
  }

  void kill(Json pod, String name) {
    String container =
        pod.list("status/containerStatuses").stream()
            .filter(one -> one.text("name").equals(name))
            .findAny()
            .orElseThrow()
            .text("containerID");
    ctr("tasks kill --signal SIGKILL " + container.replace("containerd://", ""));
  }

  /** Returns the series that Prometheus has for a query. */
  List<Json> query(String promQl) {
    String url =
        "http://"
            + ADDRESS
            + ":9090/api/v1/query?query="
            + URLEncoder.encode(promQl, StandardCharsets.UTF_8);
    return Json.parse(Unchecked.io(() -> Http.get(url))).list("data/result");
  }

  private void ctr(String arguments) {
    start("ctr --namespace k8s.io " + arguments).awaitSuccess();
  }

  private ChildProcess start(String line) {
    List<String> command = List.of(line.split(" ", -1));
    return scene.start(
        command.get(0).replaceAll(".*/", ""),
        command,
        Map.of("KUBECONFIG", plane.kubeconfig.toString()));
  }

  private Path part(String name) {
    return scene.parts().installed(name);
  }

  private Path home(String path) {
    return scene.parts().home().resolve(path);
  }

  /** Copies a file into the scene, whose directory takes the place of $SCENE. */
  private Path file(String name) {
    String text = edit.apply(scene.parts().read("e2e/pods/" + name));
    return scene.write("node/" + name, text.replace("$SCENE", scene.directory().toString()));
  }
}
