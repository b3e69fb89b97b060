package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The command {@code calibrate} against a Prometheus as it is installed, which holds a day of a
 * service whose truth is known.
 */
@Tag("real-prometheus")
class RealCalibrateTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String DAY = "--from 2026-01-05T00:00:00Z --to 2026-01-06T00:00:00Z";

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    String history = SyntheticService.openMetrics();
    prometheus = RealPrometheus.holding(directory, history);
  }

  @AfterAll
  static void stop() {
    prometheus.close();
  }

  private static Outcome run(String options) {
    List<String> arguments =
        new ArrayList<>(List.of("calibrate", "--prometheus", prometheus.url()));
    arguments.addAll(List.of(options.trim().split(" ")));
    return Outcome.of(arguments);
  }

  @ParameterizedTest
  @CsvSource({
    "--app shop, 0.7",
    "--app shop --group web --task server, 0.7",
    "--load default:shop --job shop --group web --utilization 0.5, 0.5"
  })
  void whatAReplicaServesAndHowLongItStartsIsFound(String options, double share)
      throws IOException {
    Outcome outcome = run(options + " --json " + DAY);
    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.code()).isZero();
    JsonNode report = JSON.readTree(outcome.out());
    assertThat(report.at("/replica/served/requests_per_second").asDouble())
        .as(outcome.out())
        .isBetween(
            0.7 * SyntheticService.REQUESTS_PER_REPLICA,
            1.0 * SyntheticService.REQUESTS_PER_REPLICA);
    assertThat(report.at("/replica/estimate/rate").asDouble())
        .as(outcome.out())
        .isCloseTo(SyntheticService.rateAt(share), withinPercentage(3));
    assertThat(report.at("/replica/startup_seconds/value").asInt())
        .isCloseTo(SyntheticService.STARTUP_SECONDS, within(15));
    assertThat(report.get("policy")).hasSize(3);
  }

  @Test
  void theTextEndsWithTheLinesOfAPolicy() {
    Outcome outcome = run("--app shop " + DAY);
    assertThat(outcome.code()).isZero();
    assertThat(outcome.out())
        .startsWith("replicas of shop: nomad/default/shop/web, by its name\n")
        .contains("requests/s, at 70 % of their CPU request\n", "  # Only if a load test confirms")
        .containsPattern(
            "\n  requests_per_second_per_replica = 8\\d\n  startup_delay = \"\\d+s\"\n$");
  }

  @Test
  void aLoadThatIsCpuGetsNoRateOfRequests() {
    Outcome outcome = run("--load cpu --job shop --group web " + DAY);
    assertThat(outcome.out())
        .as(outcome.err())
        .contains("nomad/default/shop/web", "startup_delay")
        .doesNotContain("requests_per_second_per_replica");
  }

  @Test
  void aQueryIsALoad() {
    Outcome outcome =
        run("--load query --query sum(rate(pfy_total_requests[1m])) --job shop --group web " + DAY);
    assertThat(outcome.out())
        .as(outcome.err())
        .containsPattern("requests_per_second_per_replica = 8\\d\n");
  }

  @Test
  void withoutItsWorkloadTheReplicasAreCountedByTheLoad() {
    Outcome outcome = run("--group wbe --app shop " + DAY);
    assertThat(outcome.out())
        .contains("by the load's own series", "its CPU use or its CPU request is not known")
        .doesNotContain("Add to the policy");
  }

  @Test
  void aHistoryThatShowsNothingFailsAndSaysWhatIsMissing() {
    Outcome outcome =
        run("--group wbe --app shop --from 2026-01-05T00:00:00Z --to 2026-01-05T00:30:00Z");
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.out()).contains("it needs an hour of good responses", "three scale-ups");
    assertThat(outcome.err().lines()).singleElement().asString().contains("history is not enough");
  }

  @Test
  void anApplicationThatNobodyKnowsIsOneLine() {
    Outcome outcome = run("--group web --app shpo " + DAY);
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err())
        .isEqualTo(
            "optimizer calibrate: Prometheus has no load of shpo from 2026-01-05T00:00:00Z to 2026-01-06T00:00:00Z; did you mean default:shop? (asked at "
                + prometheus.url()
                + ")\n");
  }

  @Test
  void aLatencyNeedsAHistogram() {
    Outcome outcome = run("--group web --app shop --task server --latency-ms 200 " + DAY);
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.err().lines())
        .singleElement()
        .asString()
        .contains("pfy_response_time_seconds_bucket", "optimizer.signals.response-time-bucket");
  }
}
