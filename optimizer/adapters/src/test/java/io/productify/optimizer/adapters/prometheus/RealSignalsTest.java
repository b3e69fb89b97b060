package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.NodeUsageSource.Use;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The queries of the signals against a Prometheus as it is installed, on series of two replicas.
 */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealSignalsTest {

  @Parameter Store store;

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  /**
   * The second allocation's limit is what a kernel says where there is none. Of those of 128 GiB
   * the one is that much to the byte, and the other a byte more.
   */
  private static final String SERIES =
      """
      nomad_client_allocs_cpu_total_ticks{alloc_id="1",task="server",task_group="web"} 250
      nomad_client_allocs_cpu_total_ticks{alloc_id="2",task="server",task_group="web"} 450
      nomad_client_allocs_cpu_total_ticks{alloc_id="3",task="other",task_group="web"} 999
      nomad_client_allocs_cpu_allocated{alloc_id="1",task="server",task_group="web"} 500
      nomad_client_allocs_cpu_allocated{alloc_id="2",task="server",task_group="web"} 500
      nomad_client_allocs_cpu_allocated{alloc_id="3",task="other",task_group="web"} 500
      nomad_client_allocs_cpu_throttled_periods{alloc_id="1",task="server",task_group="web"} 5
      nomad_client_allocs_memory_usage{alloc_id="1",task="server",task_group="web"} 40
      nomad_client_allocs_memory_usage{alloc_id="2",task="server",task_group="web"} 60
      nomad_client_allocs_memory_allocated{alloc_id="1",task="server",task_group="web"} 80
      nomad_client_allocs_memory_allocated{alloc_id="2",task="server",task_group="web"} 9223372036854771712
      nomad_client_allocs_memory_usage{alloc_id="4",task="server",task_group="limit"} 68719476736
      nomad_client_allocs_memory_allocated{alloc_id="4",task="server",task_group="limit"} 137438953472
      nomad_client_allocs_memory_usage{alloc_id="5",task="server",task_group="none"} 68719476736
      nomad_client_allocs_memory_allocated{alloc_id="5",task="server",task_group="none"} 137438953473
      nomad_client_unallocated_cpu{host="n1",node_pool="default",node_status="ready",node_scheduling_eligibility="eligible"} 250
      nomad_client_unallocated_memory{host="n1",node_pool="default",node_status="ready",node_scheduling_eligibility="eligible"} 9000
      nomad_client_unallocated_cpu{host="n2",node_pool="default",node_status="ready",node_scheduling_eligibility="eligible"} 9000
      nomad_client_unallocated_memory{host="n2",node_pool="default",node_status="ready",node_scheduling_eligibility="eligible"} 1000
      nomad_client_unallocated_cpu{host="n3",node_pool="default",node_status="ready",node_scheduling_eligibility="ineligible"} 9000
      nomad_client_unallocated_memory{host="n3",node_pool="default",node_status="ready",node_scheduling_eligibility="ineligible"} 9000
      nomad_client_allocs_cpu_allocated{alloc_id="6",task="server",task_group="small"} 100
      nomad_client_allocs_memory_allocated{alloc_id="6",task="server",task_group="small"} 3.145728e+08
      nomad_nomad_job_summary_starting{task_group="web"} 7
      nomad_client_host_memory_total{host="n1",node_pool="default",node_status="ready",node_scheduling_eligibility="eligible"} 1000
      nomad_client_host_memory_used{host="n1",node_pool="default",node_status="ready",node_scheduling_eligibility="eligible"} 300
      nomad_nomad_job_summary_queued{task_group="web"} 2
      nomad_nomad_job_summary_failed{task_group="web"} 3
      pfy_total_requests{app="shop"} 100
      pfy_response_time_seconds_sum{app="shop"} 7
      pfy_response_time_seconds_count{app="shop"} 7
      """;

  @TempDir private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private RealPrometheus prometheus;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW);
    SERIES
        .replace("\"", "")
        .lines()
        .map(line -> line.split(" ", -1))
        .forEach(line -> series.gauge(line[0], Double.parseDouble(line[1])));
    series.to(prometheus);
  }

  /** A busy machine is no fault of a query. */
  private static PrometheusSettings patient(String url) {
    return new PrometheusSettings(
        new Endpoint(url, Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
        WindowSettings.defaults(),
        SeriesSettings.defaults());
  }

  @AfterEach
  void stop() {
    prometheus.close();
    vertx.closeAndAwait();
  }

  @Test
  void everySignalIsWhatTheSeriesSay() {
    try (PrometheusSignals signals =
        new PrometheusSignals(
            vertx, patient(prometheus.url()), SignalSettings.defaults(), () -> {})) {
      Map<Signal, Double> values = values(signals);
      assertThat(values.get(Signal.AVERAGE_CPU)).isEqualTo(70, within(1e-9));
      assertThat(values.get(Signal.MAX_CPU)).isEqualTo(90, within(1e-9));
      assertThat(values.get(Signal.MEASURED)).isEqualTo(2);
      assertThat(values.get(Signal.THROTTLE)).isZero();
      assertThat(values.get(Signal.AVERAGE_LIMIT_MEMORY)).isEqualTo(50, within(1e-9));
      assertThat(values.get(Signal.MAX_LIMIT_MEMORY)).isEqualTo(50, within(1e-9));
      assertThat(values.get(Signal.AVERAGE_NODE_MEMORY)).isEqualTo(5, within(1e-9));
      assertThat(values.get(Signal.MAX_NODE_MEMORY)).isEqualTo(6, within(1e-9));
      // One that starts, or cannot for want of an image or a secret, waits for no capacity.
      assertThat(values.get(Signal.QUEUED)).isEqualTo(2);
      assertThat(values.get(Signal.FAILED)).isZero();
      assertThat(values.get(Signal.REQUEST_RATE)).isZero();
      assertThat(values(signals, "limit").get(Signal.AVERAGE_LIMIT_MEMORY)).isEqualTo(50);
      assertThat(values(signals, "none")).doesNotContainKey(Signal.AVERAGE_LIMIT_MEMORY);
      // 100 MHz and 300 MiB: two fit on n1 by its processor, three on n2 by its memory.
      assertThat(values(signals, "small").get(Signal.ROOM)).isEqualTo(5);
      assertThat(values(signals, "none")).doesNotContainKey(Signal.ROOM);
      // Nobody was answered in the window: a mean of nothing is no mean.
      assertThat(values).doesNotContainKey(Signal.RESPONSE_MS);
      assertThat(signals.usage("default", NOW).toCompletableFuture().join())
          .isEqualTo(Map.of("n1", NodeUsage.of(300, 1000).withCpu(Use.UNKNOWN)));
      assertThat(signals.nodes(NOW).toCompletableFuture().join()).hasSize(1);
    }
  }

  private static Map<Signal, Double> values(PrometheusSignals signals) {
    return values(signals, "web");
  }

  private static Map<Signal, Double> values(PrometheusSignals signals, String group) {
    return signals
        .read(new ScalingTarget(group, "shop", "server"), NOW)
        .toCompletableFuture()
        .join()
        .values();
  }
}
