package io.productify.e2e.swarm;

import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All programs keep their own deadlines, and the optimizer fits in the background. */
@Tag("swarm")
@Tag("nightly")
class ShippedDeadlinesTest {

  @Test
  void aPlanWithAForecastScalesAService() throws IOException {
    try (Scene scene = Scene.asShipped(Parts.fromSystemProperties(), "swarm-shipped")) {
      Swarm swarm = new Swarm(scene, 1);
      swarm.traefik("-e TRAEFIK_PROVIDERS_SWARM_REFRESHSECONDS=1");
      String traefik = swarm.address(1) + ":8082";
      OptimizerService optimizer =
          swarm.optimizer(
              Map.of(
                  "OPTIMIZER_PROMETHEUS_URL",
                  swarm.prometheus(traefik),
                  "OPTIMIZER_TRAINING_WINDOW_MINUTES",
                  "5"));
      ChildProcess daemon =
          swarm.watch(optimizer, "--traefik http://%s/metrics".formatted(traefik));
      swarm.create(
          "shipped",
          """
          --network web --endpoint-mode dnsrr --label traefik.enable=true --label traefik.http.routers.shipped.rule=PathPrefix(`/`)
          --label traefik.http.services.shipped.loadbalancer.server.port=80 +enable=true +load=traefik:shipped@swarm
           +service_level=99.9 +max_replicas=4 +requests_per_second_per_replica=10 +learn_capacity=false
          """);
      AtomicInteger rate = new AtomicInteger(4);
      scene.own(new Load(() -> List.of("http://" + swarm.address(1)), "/", rate::get));
      Await.until("a fit in the background", optimizer::fitsInBackground);

      rate.set(38);

      swarm.awaitRunning("shipped", 4);
      daemon.awaitLine(0, "requests/s now");
    }
  }
}
