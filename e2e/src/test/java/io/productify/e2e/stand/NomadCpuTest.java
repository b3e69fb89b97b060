package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.JobFile.Replica;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A job on a real Nomad whose policy knows only its CPU. A request takes 10 ms of it, a replica
 * reserves a tenth of a core, and its workers are full at 10 requests per second.
 */
@Tag("nomad")
@Tag("nightly")
class NomadCpuTest {

  private static final Duration STEP = Duration.ofSeconds(5);
  private static final Duration RISE = Duration.ofMinutes(4);
  private static final double LOW = 8;
  private static final double HIGH = 32;

  private volatile Instant riseBegins = Instant.MAX;

  @Test
  void itIsScaledThroughARiseAndAFall() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "nomad-cpu")) {
      NomadStand stand = new NomadStand(scene, STEP, Map.of());
      Policies policies = new Policies(1, 20, STEP, STEP);
      Job job =
          stand.run(
              JobFile.of(
                      "burner",
                      3,
                      new Replica(20, Duration.ZERO, Duration.ofSeconds(1), coreMhz(stand) / 10),
                      policies.of(policies.byCpu(70)))
                  .with(3, "-cpu=10ms"));
      stand.awaitAnswer(job);

      Random random = new Random(1);
      Client client =
          stand.client(
              job,
              Stream.iterate(
                      Instant.now(),
                      last ->
                          last.plusNanos(
                              (long) (-1e9 * Math.log(1 - random.nextDouble()) / rateAt(last))))
                  .iterator());
      Await.until("a warm replica", () -> cpu(stand).has("percent"));

      riseBegins = Instant.now();
      Await.until(
          "the peak",
          RISE.plus(Await.LIMIT),
          () -> Instant.now().isAfter(riseBegins.plus(RISE).plusSeconds(60)));
      int atPeak = job.count();
      riseBegins = Instant.MAX;
      Await.until("the count of the low load", Await.LIMIT.multipliedBy(2), () -> job.count() <= 4);
      Await.until("the end of the deployment", () -> job.running() == job.count());
      client.close();

      List<Answer> answers = client.allAnswers();
      long lost = answers.stream().filter(one -> !one.isServed()).count();
      System.out.printf(
          "%d of %d lost; orders %s; %s%n",
          lost, answers.size(), job.orders().stream().map(Job.Order::to).toList(), cpu(stand));
      // 32 requests per second need 4.6 replicas at the ceiling, and 5.1 with the first headroom.
      assertThat(atPeak).isBetween(6, 16);
      assertThat((double) lost).isLessThanOrEqualTo(0.001 * answers.size());
      assertThat(cpu(stand).path("unit").asText()).isEqualTo("GHz");
    }
  }

  private double rateAt(Instant time) {
    double risen = (double) Duration.between(riseBegins, time).toSeconds() / RISE.toSeconds();
    return LOW + (HIGH - LOW) * Math.max(0, Math.min(1, risen));
  }

  static int coreMhz(NomadStand stand) {
    String node = stand.nomad().get("/v1/nodes").path(0).path("ID").asText();
    JsonNode facts = stand.nomad().get("/v1/node/" + node).path("Attributes");
    return facts.path("cpu.totalcompute").asInt() / facts.path("cpu.numcores").asInt();
  }

  static JsonNode cpu(NomadStand stand) {
    List<JsonNode> rows = stand.applications();
    return rows.isEmpty()
        ? stand.askOptimizer("/applications").path("cpu")
        : stand.askOptimizer("/applications/web/" + rows.get(0).path("app").asText()).path("cpu");
  }
}
