package io.productify.e2e.kubernetes;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All programs keep their own deadlines, and the optimizer fits in the background. */
@Tag("kubernetes")
@Tag("nightly")
class ShippedDeadlinesTest {

  @Test
  void aPlanWithAForecastScalesADeployment() {
    try (Scene scene = Scene.asShipped(Parts.fromSystemProperties(), "kubernetes-shipped")) {
      Installation cluster =
          new Installation(
              scene, Duration.ofSeconds(1), Map.of("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5"));
      cluster.startController("--interval=2s").awaitLead();
      Workload shop = cluster.deployment("shop").create(1, 0).awaitReady(1);
      cluster.mesh.load(shop, time -> 4);
      shop.autoscale(
          "maxReplicas: 4, load: {name: 'istio:shop', serviceLevel: 99.9, parameters:"
              + " {requests_per_second_per_replica: 10, learn_capacity: false}}");
      Await.until("a fit in the background", cluster.optimizer::fitsInBackground);

      cluster.mesh.load(shop, time -> 38);

      shop.awaitReady(4).awaitStatus(status -> status.toString().contains("requests/s now"));
    }
  }
}
