package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The series of CPU on a real store. Each workload has warm replicas of half a core. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealCpuTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final String HASH = "-6d4f8b7c9d-";
  private static final String LONG_NAME = "a-name-that-is-so-long-that-its-hash-is-cut-in-pods";

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;

  @Parameter Store store;

  private final List<String> queries = new CopyOnWriteArrayList<>();

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW);
    for (String name :
        List.of(
            "shop",
            "shop-api",
            "ended",
            "starting",
            "twice",
            "meshed",
            "drains",
            "evicted",
            "restarted",
            "deleted")) {
      pod(series, "default", name + HASH + "bbbbb", 0.5);
      pod(series, "default", name + HASH + "ccccc", 0.5);
    }
    pod(series, "other", "shop" + HASH + "bbbbb", 7);
    Stream.of("shop-0", "shop-ddddd", "shop-backup-ddddd", "shop-29456789-ddddd")
        .forEach(namesake -> pod(series, "default", namesake, 3));
    pod(series, "default", (LONG_NAME + HASH).substring(0, 58) + "bbbbb", 0.5);

    // The kubelet goes on exporting the last value of a pod that has ended.
    series.series(
        usage("default", "ended" + HASH + "ddddd", ",container=server"),
        ago -> 0.5 * (1800 - Math.max(600, ago)));
    String starting = "starting" + HASH + "ddddd";
    series
        .series(
            usage("default", starting, ",container=server"),
            ago -> ago > 100 ? Double.NaN : 200 - 2 * ago)
        .series(
            "kube_pod_status_ready{namespace=default,condition=true,pod=%s}".formatted(starting),
            ago -> ago > 100 ? Double.NaN : 0);
    for (String end : List.of("bbbbb", "ccccc")) {
      String pod = "meshed" + HASH + end;
      series
          .counter(usage("default", "twice" + HASH + end, ",container=server,job=resource"), 0.5)
          .counter(usage("default", pod, ",container=proxy"), 0.1)
          .gauge(size("init_container_resource_limits", "default", pod, "proxy"), 0.1)
          .gauge(size("init_container_resource_requests", "default", pod, "proxy"), 0.1)
          .gauge(size("init_container_resource_requests", "default", pod, "migration"), 4);
    }
    series
        .gauge(
            "container_memory_working_set_bytes{namespace=default,container=server,pod=shop%sbbbbb}"
                .formatted(HASH),
            300)
        .gauge(
            "container_memory_working_set_bytes{namespace=default,pod=shop%sbbbbb}".formatted(HASH),
            390)
        .gauge(
            "kube_pod_container_resource_limits{namespace=default,resource=memory,container=server,pod=shop%sbbbbb}"
                .formatted(HASH),
            400)
        .series(
            "kube_pod_container_status_restarts_total{namespace=default,container=server,pod=shop%sbbbbb}"
                .formatted(HASH),
            ago -> ago > 30 ? 4 : 5)
        .gauge(
            "kube_pod_container_status_restarts_total{namespace=default,container=server,pod=shop%sccccc}"
                .formatted(HASH),
            7);
    writeOtherPods(series);
    writeOtherPlatforms(series);
    series.to(prometheus);
    vertx = Vertx.vertx();
  }

  private static void writeOtherPods(RemoteWrite series) {
    pod(series, "default", "drains" + HASH + "ddddd", 0.02);
    pod(series, "default", "deleted" + HASH + "ddddd", 0.4);
    String restarted = "restarted" + HASH + "bbbbb";
    series
        .gauge(
            "kube_pod_deletion_timestamp{namespace=default,pod=deleted%sddddd}".formatted(HASH),
            1e9)
        .gauge(
            size("container_resource_requests", "default", "evicted" + HASH + "ddddd", "server"),
            0.1)
        .gauge(
            size("container_resource_limits", "default", "evicted" + HASH + "ddddd", "server"), 0.1)
        .series(
            usage("default", restarted, ",container=server,id=second"),
            ago -> ago > 100 ? Double.NaN : 200 - 2 * ago);
    for (int pod = 0; pod < 7; pod++) {
      series.counter(
          usage(
              "default", "twin-" + pod % 5, ",container=server,cluster=" + (pod < 5 ? "us" : "eu")),
          0.5);
    }
  }

  private static void writeOtherPlatforms(RemoteWrite series) {
    for (String id : List.of("one", "two")) {
      for (String name : List.of("shop", "cart")) {
        String task =
            "{container_label_com_docker_swarm_service_name=%s,container_label_com_docker_swarm_task_id=%s}"
                .formatted(name, name + id);
        String allocation =
            "{namespace=default,%s=%s,task_group=web,task=server,alloc_id=%s}"
                .formatted(name.equals("shop") ? "job=nomad,exported_job" : "job", name, name + id);
        series
            .counter("container_cpu_usage_seconds_total" + task, 0.5)
            .gauge("container_spec_cpu_quota" + task, 200_000)
            .gauge("container_memory_working_set_bytes" + task, 300)
            .gauge("container_spec_memory_limit_bytes" + task, 400)
            .series(
                "container_oom_events_total" + task, ago -> ago > 30 || id.equals("two") ? 1 : 2)
            .gauge("nomad_client_allocs_memory_rss" + allocation, 0)
            .gauge("nomad_client_allocs_memory_usage" + allocation, 300)
            .gauge("nomad_client_allocs_memory_allocated" + allocation, 200)
            .gauge("nomad_client_allocs_memory_max_allocated" + allocation, 400)
            .series(
                "nomad_client_allocs_restart" + allocation,
                ago -> ago > 30 && id.equals("one") ? Double.NaN : 1)
            .gauge("container_spec_cpu_period" + task, 100_000)
            .gauge("nomad_client_allocs_cpu_total_ticks" + allocation, 500)
            .gauge("nomad_client_allocs_cpu_allocated" + allocation, 1000)
            .gauge(
                "nomad_client_allocs_cpu_throttled_periods" + allocation,
                name.equals("shop") ? 0 : 9);
      }
    }
    for (int used : List.of(190, 260)) {
      String allocation =
          "{namespace=default,job=unlimited,task_group=web,task=server,alloc_id=u%d}"
              .formatted(used);
      series
          .gauge("nomad_client_allocs_cpu_total_ticks" + allocation, 500)
          .gauge("nomad_client_allocs_cpu_allocated" + allocation, 1000)
          .gauge("nomad_client_allocs_memory_rss" + allocation, used)
          .gauge("nomad_client_allocs_memory_allocated" + allocation, 200);
    }
    String stopped = "{namespace=default,job=cart,task_group=web,task=server,alloc_id=stopped}";
    series
        .gauge("nomad_client_allocs_cpu_total_ticks" + stopped, 900)
        .gauge("nomad_client_allocs_complete" + stopped, 1);
  }

  private static void pod(RemoteWrite series, String namespace, String pod, double cores) {
    series
        .counter(usage(namespace, pod, ",container=server"), cores)
        .counter(usage(namespace, pod, ",container=POD"), 0.01)
        .counter(usage(namespace, pod, ""), cores + 0.01)
        .gauge(
            "kube_pod_status_ready{namespace=%s,pod=%s,condition=true}".formatted(namespace, pod),
            1)
        .gauge(size("container_resource_requests", namespace, pod, "server"), 1)
        .gauge(size("container_resource_limits", namespace, pod, "server"), 2);
  }

  private static String usage(String namespace, String pod, String more) {
    return "container_cpu_usage_seconds_total{namespace=%s,pod=%s%s}"
        .formatted(namespace, pod, more);
  }

  private static String size(String metric, String namespace, String pod, String container) {
    return "kube_pod_%s{namespace=%s,pod=%s,container=%s,resource=cpu}"
        .formatted(metric, namespace, pod, container);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private static ScalingTarget target(Orchestrator orchestrator, String name) {
    return target(orchestrator, name, orchestrator == Orchestrator.NOMAD ? name : "deployment");
  }

  private static ScalingTarget target(Orchestrator orchestrator, String name, String job) {
    return ScalingTarget.of(
        orchestrator == Orchestrator.SWARM ? name : "web",
        new Identity(name, "default", job, Optional.of(NamedLoad.cpu(orchestrator)), List.of()),
        "");
  }

  private PrometheusMetricsSource source() {
    QueryApi.Connector real = QueryApi.Connector.http(vertx, () -> {});
    return new PrometheusMetricsSource(
        new QueryApi.Connector(
            endpoint ->
                new RealBatchesTest.Watched(
                    real.open(endpoint),
                    query -> {
                      queries.add(query);
                      return query;
                    }),
            real.scheduler()),
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 600),
            SeriesSettings.defaults()),
        SignalSettings.defaults());
  }

  private static MetricsWindow window(
      PrometheusMetricsSource source, ScalingTarget target, Instant now) {
    return source
        .read(new MetricsQuery(target, 2, now, MetricsSource.Size.REPORTED, false))
        .toCompletableFuture()
        .join()
        .window();
  }

  private CpuWindow read(ScalingTarget target, int running) {
    try (PrometheusMetricsSource source = source()) {
      return new CpuWindow(window(source, target, NOW), running, 0);
    }
  }

  private static double load(CpuWindow cpu) {
    return cpu.withLoad().median(Series.REQUEST_RATE, 1).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"shop", "ended", "starting", "twice", "drains", "evicted", "restarted", "deleted"})
  void theLoadIsThatOfItsOwnServingPodsOnce(String name) {
    CpuWindow cpu = read(target(Orchestrator.KUBERNETES, name), 2);

    assertThat(load(cpu)).isCloseTo(1, within(1e-3));
    assertThat(cpu.withLoad().quality().isComplete()).isTrue();
    assertThat(cpu.request()).contains(1.0);
    assertThat(cpu.limit()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"KUBERNETES", "SWARM", "NOMAD"})
  void memoryAndNewRestartsAreReadBesideTheCpu(Orchestrator orchestrator) {
    try (PrometheusMetricsSource source = source()) {
      MetricsWindow window = window(source, target(orchestrator, "shop"), NOW);

      assertThat(window.level(Series.MEMORY_SHARE)).contains(0.75);
      assertThat(window.median(Series.RESTARTS, 1)).contains(1.0);
    }
  }

  @Test
  void aTaskOfNomadThatExceedsItsMemoryHasNoLimit() {
    try (PrometheusMetricsSource source = source()) {
      MetricsWindow window = window(source, target(Orchestrator.NOMAD, "unlimited"), NOW);

      assertThat(window.median(Series.MEASURED_REPLICAS, 1)).contains(2.0);
      assertThat(window.level(Series.MEMORY_SHARE)).isEmpty();
    }
  }

  @Test
  void podsAreFoundByTheirKindAndWithACutName() {
    assertThat(load(read(target(Orchestrator.KUBERNETES, "shop", "statefulset"), 1)))
        .isCloseTo(3, within(1e-3));
    assertThat(load(read(target(Orchestrator.KUBERNETES, LONG_NAME), 1)))
        .isCloseTo(0.5, within(1e-3));
  }

  @Test
  void aSidecarCanBeFullWhileItsPodIsNot() {
    CpuWindow cpu = read(target(Orchestrator.KUBERNETES, "meshed"), 2);

    assertThat(cpu.isFull()).isTrue();
    assertThat(cpu.request().orElseThrow()).isCloseTo(1.1, within(1e-3));
    assertThat(cpu.limit()).isCloseTo(2.1, within(1e-3));
  }

  @ParameterizedTest
  @CsvSource({"SWARM, shop, 2", "NOMAD, shop, Infinity", "NOMAD, cart, 1"})
  void nomadsReservationIsALimitOnlyIfItThrottles(
      Orchestrator orchestrator, String name, double limit) {
    CpuWindow cpu = read(target(orchestrator, name), 2);

    assertThat(load(cpu)).isCloseTo(1, within(1e-3));
    assertThat(cpu.limit()).isEqualTo(limit);
  }

  @ParameterizedTest
  @CsvSource({"KUBERNETES, starting", "SWARM, shop", "NOMAD, shop"})
  void theHistoryHasTheLoadAndItsReplicas(Orchestrator orchestrator, String name) {
    try (PrometheusMetricsSource source = source()) {
      MetricsWindow history =
          source
              .history(target(orchestrator, name), TimeGrid.endingAt(NOW, 300, 2))
              .toCompletableFuture()
              .join();

      assertThat(history.median(Series.REQUEST_RATE, 1).orElseThrow()).isCloseTo(1, within(0.06));
      assertThat(history.median(Series.READY_REPLICAS, 1)).contains(2.0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "KUBERNETES, shop shop-api ended starting meshed",
    "SWARM, shop cart",
    "NOMAD, shop cart"
  })
  void workloadsThatAreReadTogetherGetWhatEachGetsAlone(Orchestrator orchestrator, String names) {
    List<ScalingTarget> targets =
        Stream.of(names.split(" ", -1)).map(name -> target(orchestrator, name)).toList();
    Function<MetricsWindow, List<Optional<Double>>> newest =
        window ->
            Stream.of(Series.values())
                .map(series -> window.median(series, 1).map(value -> Math.rint(1000 * value)))
                .toList();
    List<List<Optional<Double>>> together;
    try (PrometheusMetricsSource source = source()) {
      targets.forEach(target -> window(source, target, NOW.minusSeconds(15)));
      queries.clear();
      together = targets.stream().map(target -> window(source, target, NOW)).map(newest).toList();
    }
    assertThat(queries).filteredOn(query -> query.contains("replica use")).hasSize(1);

    try (PrometheusMetricsSource source = source()) {
      assertThat(targets.stream().map(target -> window(source, target, NOW)).map(newest).toList())
          .isEqualTo(together);
    }
  }

  @Test
  void aWitnessWithoutSeriesIsNotAskedForAgainAtOnce() {
    try (PrometheusMetricsSource source = source()) {
      ScalingTarget absent = target(Orchestrator.KUBERNETES, "absent");
      for (int step = 3; step > 0; step--) {
        assertThat(
                source
                    .readWitness(absent, 2, NOW.minusSeconds(15L * step))
                    .toCompletableFuture()
                    .join())
            .isEmpty();
      }

      assertThat(queries).hasSize(1);
      assertThat(
              source
                  .readWitness(target(Orchestrator.KUBERNETES, "shop"), 2, NOW)
                  .toCompletableFuture()
                  .join())
          .isPresent();
    }
  }

  @Test
  void aSecondClusterIsNamedAndLeftOutOfWindowAndHistory() {
    ScalingTarget twin = target(Orchestrator.KUBERNETES, "twin", "statefulset");
    try (PrometheusMetricsSource source = source()) {
      MetricsWindow window = window(source, twin, NOW);
      MetricsWindow history =
          source.history(twin, TimeGrid.endingAt(NOW, 300, 2)).toCompletableFuture().join();

      assertThat(window.quality().doubt().orElseThrow())
          .contains("7 replicas, and 2 run", "the label cluster", "eu");
      assertThat(List.of(window, history))
          .allSatisfy(read ->
              assertThat(read.median(Series.REQUEST_RATE, 1).orElseThrow())
                  .isCloseTo(1, within(0.01)));
    }
  }

  @Test
  void witnessesWithoutSeriesAreLookedForTogether() {
    try (PrometheusMetricsSource source = source()) {
      for (Instant now : List.of(NOW.minusSeconds(15), NOW)) {
        queries.clear();
        Stream.of("a", "b", "c")
            .forEach(name ->
                source
                    .readWitness(target(Orchestrator.KUBERNETES, name), 2, now)
                    .toCompletableFuture()
                    .join());
      }

      assertThat(queries).filteredOn(query -> query.contains("replica use")).hasSize(1);
    }
  }

  /** Nomad labels its series with the name of a job, and the plugin knows only its ID. */
  @Test
  void aNomadJobWithoutSeriesIsToldToGiveItsName() {
    MetricsQuery query =
        new MetricsQuery(
            target(Orchestrator.NOMAD, "id-of-shop"), 2, NOW, MetricsSource.Size.REPORTED, false);

    assertThat(source().read(query).toCompletableFuture().join().search().orElseThrow().remedy())
        .contains("\"id-of-shop\"", "set job to that name");
  }
}
