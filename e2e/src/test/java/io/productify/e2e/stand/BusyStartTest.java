package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.JobFile.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reactive rules on a real Nomad. {@link NomadStandTest} runs it on its stand. */
abstract class BusyStartTest {

  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Policies POLICIES = new Policies(2, 12, STEP, STEP);

  private static final String PEAK_PERCENT =
      """
      100 * max(max_over_time(nomad_client_allocs_cpu_total_ticks{exported_job="reports-jvm"}[10m]))
        / max(nomad_client_allocs_cpu_allocated{exported_job="reports-jvm"})
      """;

  private static final String STOPPED =
      "count(nomad_client_allocs_complete{exported_job='reports-jvm',task='server',alloc_id!=''})";

  private final NomadStand stand;

  BusyStartTest(NomadStand stand) {
    this.stand = stand;
  }

  @Test
  @Tag("nightly")
  void aServiceThatIsBusyForItsFirst45SecondsAndHasNoTrafficStaysAtItsCount() {
    String check =
        POLICIES.promise(
            "traefik:reports-jvm@nomad",
            "engine = \"reactive\"",
            "min = 2",
            "cache_size = 2",
            "job = \"reports-jvm\"",
            "group = \"web\"");
    Replica jvm = new Replica(6, Duration.ZERO, Duration.ofSeconds(1), 1000);
    Job job = stand.run(JobFile.of("reports-jvm", 2, jvm, POLICIES.of(check)).with(2, "-busy=45s"));

    // Only replicas whose CPU and memory are measured and low get as far as this condition.
    Await.until(
        "idle replicas after their warm-up",
        () -> reasons().stream().anyMatch(reason -> reason.contains("at the lowest count")));

    assertThat(value(PEAK_PERCENT)).as("CPU at the start").isGreaterThan(95);
    assertThat(reasons()).anyMatch(reason -> reason.contains("2 of 2 replicas warm up"));
    assertThat(job.orders()).isEmpty();
    assertThat(job.count()).isEqualTo(2);

    stand.nomad().command("job", "stop", "-detach", "reports-jvm");
    Await.until("the series that mark a stopped task", () -> value(STOPPED) == 2);
  }

  @Test
  void aNodeExportsItsCoresWithTheLabelsThatSelectAPool() {
    String cores =
        "count(nomad_client_host_cpu_idle{cpu!='',node_id!='',node_pool='default',node_status='ready',node_scheduling_eligibility='eligible'})";

    Await.until("the cores of the node", () -> value(cores) > 0);
  }

  private List<String> reasons() {
    return stand
        .askOptimizer("/decisions?limit=200&app=reports-jvm@nomad")
        .findValuesAsText("reason");
  }

  private double value(String query) {
    String path = "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    try {
      return new ObjectMapper()
          .readTree(Http.get(stand.prometheus().address() + path))
          .at("/data/result/0/value/1")
          .asDouble();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
