package io.productify.e2e.kubernetes;

import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** KEDA's operator beside a control plane. Its HPAs read the {@link ExternalMetrics}. */
final class Keda {

  private Keda() {}

  /** Installs its definitions, and starts it. */
  static ChildProcess start(ControlPlane plane) {
    Scene scene = plane.scene;
    plane
        .run("kubectl", "apply --server-side -f " + scene.parts().installed("keda-crds"))
        .orThrow();
    plane.run("kubectl", "wait --for=condition=Established --timeout=5m crd --all").orThrow();
    ChildProcess operator =
        scene.start(
            "keda",
            List.of(
                scene.parts().installed("keda").toString(),
                "--kubeconfig=" + plane.kubeconfig,
                "--cert-dir=" + certificates(scene),
                "--enable-webhook-patching=false",
                "--metrics-bind-address=0",
                "--health-probe-bind-address=0",
                "--metrics-service-bind-address=127.0.0.1:" + FreePorts.next()),
            Map.of(
                "WATCH_NAMESPACE",
                "default",
                "POD_NAMESPACE",
                "default",
                "KEDA_CLUSTER_OBJECT_NAMESPACE",
                "default"));
    operator.awaitLine(0, "Starting workers");
    return operator;
  }

  /** It does not start without a certificate, and any will do. */
  private static Path certificates(Scene scene) {
    String chain = Unchecked.io(() -> Files.readString(scene.path("tls/apiserver.crt")));
    scene.write("keda-tls/ca.crt", chain);
    scene.write("keda-tls/tls.crt", chain);
    scene.write(
        "keda-tls/tls.key", Unchecked.io(() -> Files.readString(scene.path("tls/apiserver.key"))));
    return scene.path("keda-tls");
  }
}
