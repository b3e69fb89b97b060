package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * First requests to an optimizer whose Prometheus has two weeks of load, scraped every two minutes.
 * Two replicas ran; by its size each serves 100 requests/s.
 *
 * <p>{@code office} has 50 requests/s, and 550 for six hours of each day, which begin in six
 * minutes. {@code api} has 80 requests/s, and in six other hours 160 with slow answers, between 0.2
 * and 1 s.
 */
class HistoryInPrometheusTest {

  private static final String TOKEN = "history";
  private static final int SCRAPE_SECONDS = 120;
  private static final int SCRAPES_A_DAY = 720;
  private static final String MISSING_BOUND = "add a bound at 0.5 s, between 0.2 and 1";

  private static Scene scene;
  private static PrometheusServer prometheus;
  private static OptimizerService optimizer;
  private static JsonNode firstPlan;

  @BeforeAll
  static void start() throws IOException {
    scene = new Scene(Parts.fromSystemProperties(), "history");
    prometheus =
        PrometheusServer.holding(scene, "prometheus", history(Instant.now().getEpochSecond()));
    optimizer =
        OptimizerService.start(
            scene,
            TOKEN,
            Map.of(
                "OPTIMIZER_PROMETHEUS_URL",
                prometheus.address(),
                "OPTIMIZER_SCRAPE_INTERVAL_SECONDS",
                "" + SCRAPE_SECONDS,
                "OPTIMIZER_SERVICE_LEVEL",
                "99.9",
                "OPTIMIZER_SIGNALS_ERROR_BUDGET",
                "slo:period_error_budget_remaining:ratio"));
    firstPlan = ask("office", "");
  }

  @AfterAll
  static void stop() {
    scene.close();
  }

  private static boolean open(int scrape) {
    return Math.floorMod(scrape - 4, SCRAPES_A_DAY) < SCRAPES_A_DAY / 4;
  }

  private static boolean slow(int scrape) {
    return open(scrape - SCRAPES_A_DAY / 4);
  }

  private static String history(long now) {
    StringBuilder text = new StringBuilder();
    Map<String, IntToDoubleFunction> rates =
        Map.of(
            "pfy_total_requests{app=\"office\"}", scrape -> open(scrape) ? 550 : 50,
            "pfy_total_requests{app=\"api\"}", scrape -> slow(scrape) ? 160 : 80,
            "pfy_response_time_seconds_bucket{app=\"api\",le=\"0.2\"}",
                scrape -> slow(scrape) ? 0 : 80,
            "pfy_response_time_seconds_bucket{app=\"api\",le=\"1\"}",
                scrape -> slow(scrape) ? 160 : 80,
            "pfy_response_time_seconds_bucket{app=\"api\",le=\"+Inf\"}",
                scrape -> slow(scrape) ? 160 : 80);
    rates.forEach((name, rate) -> {
      double[] sum = {0};
      series(text, name, now, scrape -> sum[0] += SCRAPE_SECONDS * rate.applyAsDouble(scrape));
    });
    for (String id : List.of("a", "b")) {
      String labels = "{alloc_id=\"" + id + "\",task_group=\"web\",task=\"server\"}";
      series(text, "nomad_client_allocs_cpu_allocated" + labels, now, scrape -> 500);
      series(text, "nomad_client_allocs_memory_allocated" + labels, now, scrape -> 1e8);
    }
    series(
        text,
        "slo:period_error_budget_remaining:ratio{sloth_service=\"api\"}",
        now,
        scrape -> 0.25);
    return text + "# EOF\n";
  }

  private static void series(StringBuilder text, String name, long now, IntToDoubleFunction value) {
    for (int scrape = -14 * SCRAPES_A_DAY; scrape <= 30; scrape++) {
      text.append(
          name
              + " "
              + value.applyAsDouble(scrape)
              + " "
              + (now + (long) scrape * SCRAPE_SECONDS)
              + "\n");
    }
  }

  private static JsonNode ask(String app, String overrides) throws IOException {
    String body =
        """
        {"check": {"name": "c", "source": "s", "group": "web", "metric_app_name": "%s", "task": "server"},
         "current_replicas": 2, "min_replicas": 1, "max_replicas": 20, "cache_size": 300,
         "overrides": {%s}}
        """
            .formatted(app, overrides);
    return new ObjectMapper()
        .readTree(
            Http.postJson(optimizer.address() + "/optimize?explain=true", TOKEN, body).body());
  }

  @Test
  void theFirstPlanHasTheReplicasForTheNextOpening() {
    assertThat(firstPlan.at("/desired/2").asInt()).as(firstPlan.toString()).isBetween(6, 7);
    assertThat(firstPlan.path("reason").asText()).contains("99.9 %").doesNotContain("learning");
  }

  @Test
  void aLatencySetsTheCapacityOfAReplicaAlsoAfterARestart() throws IOException {
    JsonNode answer = ask("api", "\"latency_ms\": 200");
    assertThat(answer.at("/explanation/replica/requests_per_second").asDouble())
        .as(answer.toString())
        .isBetween(39.9, 40.1);
    assertThat(answer.path("reason").asText())
        .contains("within latency_ms")
        .doesNotContain("cannot tell");

    // Without its bound, the limit cannot be learned again.
    optimizer.process().stop();
    optimizer.restartWith(Map.of("OPTIMIZER_LABEL_MATCHERS", "le!=0.2"));
    try {
      JsonNode later = ask("api", "\"latency_ms\": 200");
      assertThat(later.at("/explanation/replica/requests_per_second").asDouble())
          .isBetween(39.9, 40.1);
      assertThat(later.path("reason").asText()).contains("add a bound at 0.2 s");
    } finally {
      optimizer.process().stop();
      optimizer.restartWith(Map.of("OPTIMIZER_LABEL_MATCHERS", ""));
    }
  }

  @Test
  void aLatencyWithinABucketAddsNoReplicaAndNamesTheBound() throws IOException {
    JsonNode answer = ask("api", "\"latency_ms\": 500");
    assertThat(answer.at("/explanation/replica/requests_per_second").asDouble())
        .as(answer.toString())
        .isBetween(99.9, 100.1);
    assertThat(answer.path("reason").asText())
        .contains(MISSING_BOUND)
        .doesNotContain("within latency_ms");
  }

  @Test
  void aLatencyWithoutAHistogramIsRefused() throws IOException {
    JsonNode refusal = ask("office", "\"latency_ms\": 200");
    assertThat(refusal.path("error").asText()).isEqualTo("missing_histogram");
    assertThat(refusal.path("message").asText())
        .contains("pfy_response_time_seconds_bucket", "optimizer.signals.response-time-bucket");
  }

  @Test
  void theErrorBudgetIsReadFromSloth() throws IOException {
    ask("api", "");
    assertThat(Http.get(optimizer.address() + "/metrics"))
        .containsPattern("pfy_error_budget_remaining_ratio\\{app=\"api\".*} 0.25");
  }

  @Test
  void calibrateFindsTheSameCapacity() {
    assertThat(calibrate(200))
        .contains("  latency_ms = 200", "  requests_per_second_per_replica = 40");
  }

  @Test
  void calibrateNamesTheSameBound() {
    assertThat(String.join("\n", calibrate(500)))
        .contains("at least 40; the buckets cannot tell", MISSING_BOUND)
        .doesNotContain("requests_per_second_per_replica");
  }

  private static List<String> calibrate(int latencyMs) {
    ChildProcess calibrate =
        scene.start(
            "calibrate-" + latencyMs,
            List.of(
                scene.parts().optimizer().toString(),
                "calibrate",
                "--group=web",
                "--app=api",
                "--task=server",
                "--latency-ms=" + latencyMs,
                "--prometheus=" + prometheus.address()),
            Map.of("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", "" + SCRAPE_SECONDS));
    assertThat(calibrate.awaitExit()).as(calibrate.log().tail(20)).hasValue(0);
    return calibrate.log().lines();
  }
}
