package io.productify.optimizer.tools.report.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-prometheus")
class RealUnmatchedLoadsTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  @Test
  void furtherServicesWithoutAMatchCostNoQuery(@TempDir Path directory) throws Exception {
    try (RealPrometheus prometheus = RealPrometheus.receiving(Store.PROMETHEUS_2, directory)) {
      new RemoteWrite(NOW)
          .gauge("kube_deployment_status_replicas_available{namespace=prod,deployment=other}", 3)
          .to(prometheus);

      assertThat(queriesOfAReport(prometheus, directory, 0, 2))
          .isPositive()
          .isEqualTo(queriesOfAReport(prometheus, directory, 2, 20));
    }
  }

  /** Adds services behind one server each, and reports on all. */
  private static long queriesOfAReport(RealPrometheus prometheus, Path out, int from, int until)
      throws IOException, InterruptedException {
    RemoteWrite series = new RemoteWrite(NOW);
    IntStream.range(from, until)
        .forEach(i ->
            series
                .counter("traefik_router_requests_total{code=200,service=s%d}".formatted(i), 10)
                .gauge("traefik_service_server_up{url=a,service=s%d}".formatted(i), 1));
    series.to(prometheus);
    long before = queries(prometheus);
    Outcome report =
        Outcome.of(
            List.of(
                "report",
                "--prometheus=" + prometheus.url(),
                "--to=" + NOW,
                "--queries-per-second=1000",
                "--out=" + out));
    assertThat(report.err().lines().filter(line -> line.endsWith("not matched"))).hasSize(until);
    return queries(prometheus) - before;
  }

  private static long queries(RealPrometheus prometheus) throws IOException {
    try (var metrics = URI.create(prometheus.url() + "/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line ->
              line.startsWith("prometheus_engine_query_duration_seconds_count{slice=\"queue_time"))
          .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
          .sum();
    }
  }
}
