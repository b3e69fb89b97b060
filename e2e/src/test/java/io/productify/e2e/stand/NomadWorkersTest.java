package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.JobFile.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A job of RabbitMQ workers on a real Nomad. Each finishes ten items in a second. */
@Tag("nomad")
@Tag("nightly")
class NomadWorkersTest {

  private static final Duration STEP = Duration.ofSeconds(2);
  private static final int ITEMS = 2000;

  /** The last worker stays until the queue has had no item for this time. */
  private static final Duration IDLE = Duration.ofMinutes(15);

  private static final String JOB =
      """
      job "workers" {
        group "web" {
          count = 0
          update {
            min_healthy_time = "1s"
          }
          task "server" {
            driver = "raw_exec"
            config {
              command = "%1$s/e2e/.parts/workers/bin/python"
              args    = ["%1$s/e2e/workers/consume.py", "%2$d", "0.1", "%3$s"]
            }
            resources {
              cpu    = 100
              memory = 128
            }
          }
      %4$s
        }
      }
      """;

  @Test
  void workersGoFromZeroToTheirNeedAndBackAndLoseNoItem() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "nomad-workers")) {
      RabbitMq broker = new RabbitMq(scene);
      NomadStand stand =
          new NomadStand(
              scene,
              STEP,
              Map.of(
                  "OPTIMIZER_TRAINING_WINDOW_MINUTES", "20", "OPTIMIZER_TREE_HISTORY_POINTS", "0"),
              Map.of("rabbitmq", broker.metricsPort()));
      Path finished = scene.write("finished.txt", "");
      Policies policies = new Policies(0, 12, STEP, STEP);
      String scaling =
          policies.of(
              policies.workers("rabbitmq:orders", Duration.ofMinutes(2), STEP.multipliedBy(2)));
      try (Broker.Client sender = broker.connect()) {
        Job job =
            stand.run(
                JobFile.of("workers", 0, new Replica(0, STEP, STEP, 100), scaling),
                JOB.formatted(scene.parts().home(), broker.port(), finished, scaling));
        stand.agent().awaitPluginAnswer("orders", 0, "fresh");
        assertThat(job.count()).isZero();

        for (int item = 0; item < ITEMS; item++) {
          sender.publish(item);
        }
        Await.until("the first items", () -> !items(finished).isEmpty());
        Await.until("all items", () -> items(finished).size() >= ITEMS);
        Await.until(
            "no worker", IDLE.plus(Await.LIMIT), () -> job.count() == 0 && job.running() == 0);

        assertThat(job.orders()).anyMatch(order -> order.to() >= 3);
        assertThat(items(finished))
            .containsExactlyInAnyOrderElementsOf(LongStream.range(0, ITEMS).boxed().toList());
        assertThat(stand.applications().get(0).at("/service_level/served").asDouble())
            .isEqualTo(100);
      }
    }
  }

  private static List<Long> items(Path finished) {
    try {
      return Files.readAllLines(finished).stream().map(Long::valueOf).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
