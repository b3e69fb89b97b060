package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.PrometheusFleet;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The containers of each platform in the last three hours, on a real store. */
@Tag("real-prometheus")
class RealContainersTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final int SECONDS = 4 * 3600;
  private static final double MIB = 1 << 20;

  private final RemoteWrite series = new RemoteWrite(NOW);

  /** Writes the samples from some seconds ago on, by the seconds before the end. */
  private void write(String name, long since, LongToDoubleFunction value) {
    for (long ago = since; ago > 0; ago -= 30) {
      series.scraped(name, NOW.getEpochSecond() - ago, value.applyAsDouble(ago));
    }
  }

  private void gauge(String name, double value) {
    write(name, SECONDS, _ -> value);
  }

  private void cpu(String labels, double cores) {
    write(
        "container_cpu_usage_seconds_total{%s}".formatted(labels),
        SECONDS,
        ago -> cores * (double) (SECONDS - ago));
  }

  private Containers read(Store store, Path directory, Workload workload)
      throws IOException, InterruptedException {
    Vertx vertx = Vertx.vertx();
    try (RealPrometheus prometheus = RealPrometheus.receiving(store, directory);
        PrometheusFleet fleet =
            new PrometheusFleet(
                QueryApi.Connector.http(vertx, () -> {}),
                new PrometheusSettings(
                    new Endpoint(
                        prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
                    new WindowSettings(15, 10, 3600),
                    SeriesSettings.defaults()),
                1000)) {
      series.to(prometheus);
      return fleet.containers(workload, TimeGrid.endingAt(NOW, 3600, 3));
    } finally {
      vertx.closeAndAwait();
    }
  }

  private static void assertHighest(Container container, Map<Measure, Double> expected) {
    expected.forEach((measure, value) ->
        assertThat(container.highest(measure))
            .as("%s", measure)
            .isCloseTo(value, within(0.02 * value)));
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void podsHaveTheSizeThatTheyRunAtAndTheirStartsAreNoPeak(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    String pod = "namespace=prod,pod=api-6d4f8b7c9d-";
    for (String running : List.of(pod + "bbbbb", pod + "ccccc")) {
      String app = running + ",container=app";
      cpu(app, 0.3);
      cpu(running + ",container=proxy", 0.01);
      write(
          "container_memory_working_set_bytes{%s}".formatted(app),
          SECONDS,
          ago -> ago == 4020 ? 700 * MIB : 500 * MIB);
      // Another tool has resized it in place.
      write(
          "kube_pod_container_resource_requests{%s,resource=cpu}".formatted(app),
          SECONDS,
          ago -> ago > 1800 ? 2 : 1);
      gauge("kube_pod_container_resource_requests{%s,resource=memory}".formatted(app), 1024 * MIB);
      gauge("kube_pod_container_resource_limits{%s,resource=memory}".formatted(app), 2048 * MIB);
      gauge(
          "kube_pod_init_container_resource_requests{%s,container=proxy,resource=cpu}"
              .formatted(running),
          0.1);
      gauge(
          "kube_pod_init_container_resource_requests{%s,container=migrate,resource=cpu}"
              .formatted(running),
          4);
      Map.of("eden", -1.0, "old", 300 * MIB, "survivor", 20 * MIB)
          .forEach((id, bytes) ->
              gauge("jvm_memory_max_bytes{%s,area=heap,id=%s}".formatted(running, id), bytes));
      gauge("jvm_memory_max_bytes{%s,area=nonheap,id=code}".formatted(running), 200 * MIB);
    }
    for (String evicted : List.of("ddddd", "fffff", "ggggg")) {
      gauge(
          "kube_pod_container_resource_requests{%s,container=app,resource=cpu}"
              .formatted(pod + evicted),
          8);
    }
    write(
        "container_cpu_usage_seconds_total{%shhhhh,container=app}".formatted(pod),
        1200,
        ago -> 2.0 * Math.min(120, 1200 - ago));
    gauge(
        "kube_pod_container_status_last_terminated_reason{%sbbbbb,container=proxy,reason=OOMKilled}"
            .formatted(pod),
        1);
    gauge(
        "kube_pod_container_status_last_terminated_reason{%sbbbbb,container=app,reason=Error}"
            .formatted(pod),
        1);
    String hpa = "kube_horizontalpodautoscaler_%s{namespace=prod,horizontalpodautoscaler=front,%s}";
    gauge(hpa.formatted("info", "scaletargetref_kind=Deployment,scaletargetref_name=api"), 1);
    gauge(
        hpa.formatted("spec_target_metric", "metric_name=cpu,metric_target_type=utilization"), 60);

    Containers read =
        read(store, directory, new Workload(Workload.Kind.DEPLOYMENT, "", "prod", "api", ""));

    assertThat(read.hpa()).contains(new Containers.Hpa("front", 0.6));
    assertThat(read.all()).extracting(Container::name).containsExactly("app", "proxy");
    Container app = read.all().getFirst();
    assertThat(app.known(Measure.CPU_REQUEST)).containsExactly(2.0, 2.0, 1.0);
    assertThat(app.at(Measure.CORES, 0)).isCloseTo(0.6, within(0.01));
    assertHighest(
        app,
        Map.of(
            Measure.PEAK_CORES, 0.3,
            Measure.PEAK_BYTES, 700 * MIB,
            Measure.MEMORY_REQUEST, 1024 * MIB,
            Measure.MEMORY_LIMIT, 2048 * MIB,
            Measure.HEAP_BYTES, 320 * MIB));
    assertThat(app.highest(Measure.KILLED)).isNaN();
    assertThat(app.highest(Measure.INIT)).isNaN();
    assertHighest(
        read.all().getLast(),
        Map.of(Measure.CPU_REQUEST, 0.1, Measure.KILLED, 1.0, Measure.INIT, 2.0));
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void aScrapeMayRenameTheLabelsAndASidecarMayPassOnTheHeap(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    String pod = "namespace=prod,pod=api-6d4f8b7c9d-bbbbb";
    cpu(pod + ",container=app", 0.3);
    cpu(pod + ",container=istio-proxy", 0.01);
    gauge("container_memory_working_set_bytes{%s,container=app}".formatted(pod), 500 * MIB);
    gauge("jvm_memory_max_bytes{%s,container=istio-proxy,area=heap}".formatted(pod), 900 * MIB);
    String state =
        "kube_pod_container_resource_requests{%s,container=app,resource=cpu,exported_container=app,exported_namespace=prod,exported_pod=%s}";
    gauge(state.formatted("namespace=monitoring,pod=state", "api-6d4f8b7c9d-bbbbb"), 2);
    gauge(state.formatted(pod, "other"), 16);

    Containers read =
        read(store, directory, new Workload(Workload.Kind.DEPLOYMENT, "", "prod", "api", ""));

    assertHighest(
        read.all().getFirst(), Map.of(Measure.CPU_REQUEST, 2.0, Measure.HEAP_BYTES, 900 * MIB));
    assertThat(read.all().getFirst().hasStarted()).isFalse();
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void theMegahertzOfNomadAreCoresAndALimitOnlyIfTheyThrottle(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    for (String task : List.of("capped", "server")) {
      String metric =
          "nomad_client_allocs_%%s{job=nomad,exported_job=shop,namespace=default,task_group=web,alloc_id=a,task=%s}"
              .formatted(task);
      write(metric.formatted("cpu_total_ticks"), SECONDS, ago -> ago == 4020 ? 1000 : 500);
      gauge(metric.formatted("cpu_allocated"), 1250);
      gauge(metric.formatted("memory_allocated"), 512 * MIB);
      gauge(
          metric.formatted("memory_rss"),
          task.length() * MIB + (task.equals("server") ? 100 * MIB : 0));
      gauge(metric.formatted("cpu_throttled_periods"), task.equals("capped") ? 7 : 0);
      gauge(metric.formatted("oom_killed"), task.equals("capped") ? 1 : 0);
    }
    gauge("nodejs_version_info{job=apps,service=shop}", 1);

    List<Container> read =
        read(store, directory, new Workload(Workload.Kind.NOMAD, "", "default", "shop", "web"))
            .all();

    assertHighest(read.getFirst(), Map.of(Measure.CPU_LIMIT, 0.5, Measure.KILLED, 1.0));
    assertHighest(
        read.getLast(),
        Map.of(
            Measure.CPU_REQUEST, 0.5,
            Measure.BURST_CORES, 0.4,
            Measure.CORES, 0.2,
            Measure.MEMORY_REQUEST, 512 * MIB,
            Measure.PEAK_BYTES, 106 * MIB,
            Measure.EVENT_LOOP, 1.0));
    assertThat(read.getLast().highest(Measure.CPU_LIMIT)).isNaN();
  }

  /** Writes the samples of a run of 20 minutes that has ended 90 minutes ago. */
  private void run(String name, LongToDoubleFunction valueAtAge) {
    for (long age = 0; age < 1200; age += 30) {
      series.scraped(name, NOW.getEpochSecond() - 6610 + age, valueAtAge.applyAsDouble(age));
    }
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void theLastRunOfACronJobStandsWithItsStart(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    String pod = "namespace=prod,pod=backup-29460130-bbbbb,container=dump";
    run(
        "container_cpu_usage_seconds_total{%s}".formatted(pod),
        age -> 0.5 * (double) Math.min(120, age));
    run("container_memory_working_set_bytes{%s}".formatted(pod), _ -> 200 * MIB);
    run("kube_pod_container_resource_requests{%s,resource=cpu}".formatted(pod), _ -> 2);
    String init = pod.replace("dump", "init");
    run("container_cpu_usage_seconds_total{%s}".formatted(init), _ -> 1);
    run("kube_pod_init_container_resource_requests{%s,resource=cpu}".formatted(init), _ -> 4);
    cpu("namespace=prod,pod=backup-20260105-bbbbb,container=of-a-dated-job", 3);
    cpu("namespace=prod,pod=backup-6d4f8b7c9d-bbbbb,container=of-a-deployment", 3);

    List<Container> read =
        read(store, directory, new Workload(Workload.Kind.JOB, "", "prod", "backup", "")).all();

    assertThat(read).extracting(Container::name).containsExactly("dump");
    assertThat(read.getFirst().now(Measure.CPU_REQUEST)).isEqualTo(2);
    assertThat(read.getFirst().now(Measure.REPLICAS)).isZero();
    assertThat(read.getFirst().highest(Measure.REPLICAS)).isCloseTo(1 / 3.0, within(0.04));
    assertHighest(read.getFirst(), Map.of(Measure.PEAK_CORES, 0.5, Measure.PEAK_BYTES, 200 * MIB));
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void theRunsOfAPeriodicJobOfNomadAreOneHistory(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    String metric =
        "nomad_client_allocs_%s{job=nomad,exported_job=backup/periodic-1767607790,namespace=default,task_group=all,alloc_id=a,task=dump}";
    run(metric.formatted("cpu_total_ticks"), age -> age == 60 ? 1000 : 100);
    run(metric.formatted("cpu_allocated"), _ -> 5000);

    List<Container> read =
        read(store, directory, new Workload(Workload.Kind.JOB, "", "default", "backup", "all"))
            .all();

    assertThat(read.getFirst().now(Measure.CPU_REQUEST)).isEqualTo(2);
    assertThat(read.getFirst().now(Measure.PEAK_CORES)).isCloseTo(0.4, within(0.01));
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void aStartOnSwarmIsABurstAlsoBeforeItsFirstSample(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    String task =
        "container_label_com_docker_swarm_service_name=stack_shop,container_label_com_docker_swarm_task_id=";
    cpu(task + "a,cpu=total", 0.2);
    gauge("container_spec_cpu_quota{%sa}".formatted(task), 400_000);
    gauge("container_spec_cpu_period{%sa}".formatted(task), 100_000);
    gauge("container_spec_memory_limit_bytes{%sa}".formatted(task), 1024 * MIB);
    gauge("container_memory_working_set_bytes{%sa}".formatted(task), 300 * MIB);
    write("container_cpu_usage_seconds_total{%sb,cpu=total}".formatted(task), 1200, _ -> 45);
    gauge("jvm_memory_bytes_max{application=shop,area=heap}", 256 * MIB);

    List<Container> read =
        read(store, directory, new Workload(Workload.Kind.SWARM, "", "", "stack_shop", "")).all();

    assertThat(read).hasSize(1);
    assertThat(read.getFirst().hasStarted()).isTrue();
    assertHighest(
        read.getFirst(),
        Map.of(
            Measure.CPU_REQUEST, 4.0,
            Measure.CPU_LIMIT, 4.0,
            Measure.BURST_CORES, 1.5,
            Measure.PEAK_CORES, 0.2,
            Measure.MEMORY_REQUEST, 1024 * MIB,
            Measure.HEAP_BYTES, 256 * MIB));
  }
}
