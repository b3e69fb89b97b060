package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.Unchecked;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A workload of the namespace {@code default}, which gets the patch that a report prints. */
record PatchedWorkload(ControlPlane plane, String name) {

  /** Runs the report and then its patch in a shell, and returns the change that it has advised. */
  Json follow(PrometheusServer prometheus, Instant end) {
    Json change = advice(prometheus, end);
    apply(change).awaitSuccess();
    return change;
  }

  Json advice(PrometheusServer prometheus, Instant end) {
    Scene scene = plane.scene;
    scene
        .start(
            "report",
            List.of(
                scene.parts().optimizer().toString(),
                "report",
                "--prometheus=" + prometheus.address(),
                "--name=" + name,
                "--to=" + end,
                "--queries-per-second=1000",
                "--out=" + scene.directory()),
            Map.of())
        .awaitSuccess();
    return Json.parse(Unchecked.io(() -> Files.readString(scene.path("fleet-report.json"))))
        .list("services")
        .getFirst()
        .at("size/change");
  }

  ChildProcess apply(Json change) {
    Scene scene = plane.scene;
    return scene.start(
        "patch",
        List.of("/bin/sh", "-ec", change.text("patch")),
        Map.of(
            "PATH", scene.parts().kubernetes("kubectl").resolveSibling(".").toString(),
            "HOME", scene.directory().toString(),
            "KUBECONFIG", plane.kubeconfig.toString()));
  }

  /** Returns the containers in the template of a Deployment. */
  List<Json> containers() {
    return plane
        .api
        .get("/apis/apps/v1/namespaces/default/deployments/" + name)
        .list("spec/template/spec/containers");
  }
}
