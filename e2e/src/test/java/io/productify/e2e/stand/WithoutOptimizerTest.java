package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.JobFile.Replica;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The plugin alone follows CPU and a queue. {@link JobLifeTest} shows it for requests. */
@Tag("nomad")
@Tag("nightly")
class WithoutOptimizerTest {

  private static final Duration STEP = Duration.ofSeconds(5);
  private static final Policies POLICIES = new Policies(1, 20, STEP, STEP);

  private long published;

  @Test
  void bothCountsRiseWithTheirLoads() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "without-optimizer")) {
      RabbitMq broker = new RabbitMq(scene);
      NomadStand stand =
          new NomadStand(scene, STEP, Map.of(), Map.of("rabbitmq", broker.metricsPort()));
      // A request takes 10 ms, and a replica reserves a tenth of a core.
      Replica replica =
          new Replica(400, Duration.ZERO, Duration.ofSeconds(1), NomadCpuTest.coreMhz(stand) / 10);
      String byCpu = POLICIES.of(POLICIES.byCpu(70));
      Job burner = stand.run(JobFile.of("burner", 2, replica, byCpu).with(2, "-cpu=10ms"));
      String byQueue = POLICIES.of(POLICIES.promise("rabbitmq:orders", "max_wait = \"2m\""));
      try (Broker.Client sender = broker.connect();
          Visitors visitors = new Visitors(stand, burner, 6)) {
        Await.until("a warm replica", () -> NomadCpuTest.cpu(stand).has("percent"));
        Job workers = stand.run(JobFile.of("workers", 1, replica, byQueue));
        stand.agent().awaitPluginAnswer("orders", stand.agent().log().mark(), "fresh");
        stand.optimizer().kill();
        int before = burner.count();

        visitors.rate(6 * before + 6);
        Instant begin = Instant.now();
        Await.until(
            "more of both",
            () -> {
              publishUntilNow(sender, begin);
              return burner.count() > before && workers.count() >= 3;
            });

        assertThat(burner.orders().getLast().reason()).contains("raised for the load");
        assertThat(burner.count()).isLessThanOrEqualTo(2 * before + 2);
        // 20 items/s, of which a worker gets 8.
        assertThat(workers.count()).isLessThanOrEqualTo(4);
      }
    }
  }

  private void publishUntilNow(Broker.Client sender, Instant begin) {
    try {
      while (published < Duration.between(begin, Instant.now()).toMillis() / 50) {
        sender.publish(published++);
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
