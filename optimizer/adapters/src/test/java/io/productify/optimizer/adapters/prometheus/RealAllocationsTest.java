package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.NodeUsageSource.Use;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The series of Nomad 1.11 and Traefik, with the meaning that these programs give them. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealAllocationsTest {

  @Parameter Store store;

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final Duration WARM_UP = Duration.ofSeconds(60);
  private static final String NODE =
      "node_id=4f1c,node_pool=default,node_status=ready,node_scheduling_eligibility=eligible";

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;
  private static PrometheusSignals signals;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW).forStore(store);
    for (String group : List.of("started", "restarted", "stopped", "failed")) {
      task(series, group, "old", 20);
      task(series, group, "hot", 170);
    }
    task(series, "unlimited", "a", 95);
    task(series, "unlimited", "b", 130);
    series
        .gauge(of("complete", "stopped", "hot"), 1)
        .gauge(of("failed", "failed", "hot"), 1)
        .sample(of("running", "restarted", "hot"), -120, 1)
        .sample(of("running", "restarted", "hot"), -60, 1)
        .sample(of("running", "restarted", "hot"), -15, 2)
        .sample(of("running", "started", "hot"), -75, 1)
        .sample(of("running", "started", "hot"), -30, 1)
        .gauge(of("memory_allocated", "raw", "a"), 64)
        .gauge(of("memory_max_allocated", "raw", "a"), 512)
        .gauge(of("memory_rss", "raw", "a"), 128)
        .gauge(of("memory_allocated", "unlimited", "a").replace("server", "proxy"), 100)
        .gauge(of("memory_usage", "unlimited", "a").replace("server", "proxy"), 40)
        .gauge(of("cpu_allocated", "spiky", "a"), 100)
        .sample(of("cpu_total_ticks", "spiky", "a"), -20, 10)
        .sample(of("cpu_total_ticks", "spiky", "a"), -5, 110)
        .gauge("nomad_nomad_job_summary_queued{task_group=elected,instance=old}", 2)
        .gauge("nomad_nomad_job_summary_queued{task_group=elected,instance=new}", 2)
        .gauge("nomad_client_host_memory_total{" + NODE + "}", 1000)
        .gauge("nomad_client_host_memory_used{" + NODE + "}", 300)
        .gauge("nomad_client_host_cpu_idle{cpu=cpu0," + NODE + "}", 25)
        .gauge("nomad_client_host_cpu_idle{cpu=cpu1," + NODE + "}", 50)
        .counter("traefik_service_requests_total{service=admin@docker,code=200}", 1)
        .counter("traefik_service_requests_total{service=shop@docker,code=200}", 900)
        .to(prometheus);
    vertx = Vertx.vertx();
    signals =
        new PrometheusSignals(
            vertx,
            new PrometheusSettings(
                new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
                WindowSettings.defaults(),
                SeriesSettings.defaults()),
            SignalSettings.defaults(),
            () -> {});
  }

  private static String of(String metric, String group, String allocation) {
    return "nomad_client_allocs_%s{task_group=%s,alloc_id=%s,task=server}"
        .formatted(metric, group, allocation);
  }

  private static void task(RemoteWrite series, String group, String allocation, int percent) {
    series
        .gauge(of("cpu_allocated", group, allocation), 100)
        .gauge(of("cpu_total_ticks", group, allocation), percent)
        .gauge(of("memory_allocated", group, allocation), 100)
        .gauge(of("memory_usage", group, allocation), percent);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private static Map<Signal, Double> read(String group, Duration warmUp) {
    return read(new ScalingTarget(group, "shop", "server"), warmUp);
  }

  private static Map<Signal, Double> read(ScalingTarget target, Duration warmUp) {
    return signals.readWarm(target, warmUp, NOW).toCompletableFuture().join().values();
  }

  @Test
  void aTaskThatWarmsUpOrHasEndedGivesNoSignal() {
    for (String group : List.of("started", "restarted", "stopped", "failed")) {
      Map<Signal, Double> values = read(group, WARM_UP);

      assertThat(values)
          .as(group)
          .containsEntry(Signal.MAX_CPU, 20.0)
          .containsEntry(Signal.MAX_LIMIT_MEMORY, 20.0)
          .containsEntry(Signal.MEASURED, 1.0);
      assertThat(values.get(Signal.WARMING_UP)).isEqualTo(group.endsWith("started") ? 1.0 : null);
    }
  }

  @Test
  void aTaskCountsAfterItsWarmUp() {
    assertThat(read("started", Duration.ofSeconds(20)))
        .containsEntry(Signal.MAX_CPU, 170.0)
        .doesNotContainKey(Signal.WARMING_UP);
  }

  @Test
  void theCpuIsAMeanOfReadings() {
    assertThat(read("spiky", WARM_UP)).containsEntry(Signal.MAX_CPU, 60.0);
  }

  @Test
  void theMemoryOfRawExecIsItsRssAndTheLimitIsMemoryMax() {
    assertThat(read("raw", WARM_UP)).containsEntry(Signal.MAX_LIMIT_MEMORY, 25.0);
  }

  @Test
  void aTaskThatExceedsItsMemoryHasNoLimitButOtherTasksKeepTheirs() {
    assertThat(read("unlimited", WARM_UP))
        .containsKey(Signal.MAX_CPU)
        .doesNotContainKeys(Signal.AVERAGE_LIMIT_MEMORY, Signal.MAX_LIMIT_MEMORY);
    assertThat(read(new ScalingTarget("unlimited", "shop", ""), WARM_UP))
        .containsEntry(Signal.MAX_LIMIT_MEMORY, 40.0);
  }

  @Test
  void theSummariesOfAnOldLeaderDoNotCountTwice() {
    assertThat(read("elected", WARM_UP)).containsEntry(Signal.QUEUED, 2.0);
  }

  @Test
  void aNodeWithoutAHostNameIsKnownByItsIdWithItsCpu() {
    assertThat(signals.usage("default", NOW).toCompletableFuture().join())
        .isEqualTo(Map.of("4f1c", NodeUsage.of(300, 1000).withCpu(Use.of(1.25, 2))));
  }

  @Test
  void theServicesOfASwarmAreAddedUpAlsoUnderTheirNamesInTraefik2() {
    NamedLoad load = NamedLoad.parse("traefik:admin@swarm,shop@swarm", "");
    Identity shop = new Identity("admin@swarm", "", "", Optional.of(load), List.of());

    assertThat(read(ScalingTarget.of("web", shop, ""), WARM_UP).get(Signal.REQUEST_RATE))
        .isBetween(900.9, 901.1);
  }
}
