package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A cluster of one node with a real kubelet, inside {@code e2e/pods/machine}. Traefik is its
 * ingress, and Prometheus has the labels and the 30 s of kube-prometheus-stack. Its files are in
 * {@code e2e/pods}.
 */
final class RealNode {

  static final String ADDRESS = "10.214.0.1";

  final ControlPlane plane;
  private final Scene scene;

  RealNode(Scene scene) {
    if (System.getenv("PODS_DISK") == null) {
      throw new IllegalStateException(
          "a kubelet would change this machine: run make e2e PLATFORM=pods");
    }
    this.scene = scene;
    plane = new ControlPlane(scene, true);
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

  private void startKubelet() {
    file("bridge.conflist");
    start("containerd --config " + file("containerd.toml")).awaitLine(0, "successfully booted");
    for (String image : List.of("service", "controller", "optimizer")) {
      ctr("images import " + scene.parts().home().resolve("e2e/target/images/" + image + ".tar"));
    }
    String shared = " --oom-score-adj=0 --kubeconfig=" + plane.kubeconfig;
    start(part("kubelet") + shared + " --node-ip=" + ADDRESS + " --config=" + file("kubelet.yml"))
        .awaitReady("it had registered", () -> plane.api.has("/api/v1/nodes/worker"));
    start(part("conda-kubelet/bin/kube-proxy") + shared + " --conntrack-max-per-core=0");
  }

  String kubectl(String arguments) {
    return plane.run("kubectl", arguments).orThrow();
  }

  /** Kills the container of a pod, as the kernel does for lack of memory. */
  void kill(Json pod) {
    String container = pod.list("status/containerStatuses").get(0).text("containerID");
    ctr("tasks kill --signal SIGKILL " + container.replace("containerd://", ""));
  }

  /** Returns the series that Prometheus has for a query. */
  List<Json> query(String promQl) {
    try {
      return Json.parse(
              Http.get(
                  "http://"
                      + ADDRESS
                      + ":9090/api/v1/query?query="
                      + URLEncoder.encode(promQl, StandardCharsets.UTF_8)))
          .list("data/result");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void ctr(String arguments) {
    ChildProcess ctr = start("ctr --namespace k8s.io " + arguments);
    new ControlPlane.Result(ctr.awaitExit().orElseThrow(), ctr.log().tail(5)).orThrow();
  }

  private ChildProcess start(String line) {
    List<String> command = List.of(line.split(" ", -1));
    return scene.start(
        command.get(0).replaceAll(".*/", ""),
        command,
        Map.of("KUBECONFIG", plane.kubeconfig.toString()));
  }

  private Path part(String name) {
    return scene.parts().home().resolve("e2e/.parts/" + name);
  }

  /** Copies a file into the scene, whose directory takes the place of $SCENE. */
  private Path file(String name) {
    try {
      String text = Files.readString(scene.parts().home().resolve("e2e/pods/" + name));
      return scene.write("node/" + name, text.replace("$SCENE", scene.directory().toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
