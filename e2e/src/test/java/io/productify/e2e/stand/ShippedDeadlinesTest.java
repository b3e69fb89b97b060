package io.productify.e2e.stand;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.JobFile.Replica;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All programs keep their own deadlines, and the optimizer fits in the background. */
@Tag("nomad")
@Tag("nightly")
class ShippedDeadlinesTest {

  @Test
  void aPlanWithAForecastScalesAJobUntilItsVisitorsAreServed() {
    try (Scene scene = Scene.asShipped(Parts.fromSystemProperties(), "nomad-shipped")) {
      Duration step = Duration.ofSeconds(2);
      NomadStand stand =
          new NomadStand(scene, step, Map.of("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5"));
      Policies policies = new Policies(1, 12, step, step);
      Replica replica = new Replica(40, step, Duration.ofSeconds(1), 100);
      Job job =
          stand.run(
              JobFile.of("shop", 1, replica, policies.of(policies.promise("traefik:shop@nomad"))));

      try (Visitors visitors = new Visitors(stand, job, 8)) {
        Await.until("a fit in the background", stand.optimizer()::fitsInBackground);
        visitors.rate(38);
        Await.until("four replicas", () -> job.running() >= 4);
        stand
            .agent()
            .awaitEvaluation(
                new GroupId("shop", "web"),
                0,
                line -> line.to() >= 4 && line.reason().contains("requests/s now"));
        visitors.awaitAllServed();
      }
    }
  }
}
