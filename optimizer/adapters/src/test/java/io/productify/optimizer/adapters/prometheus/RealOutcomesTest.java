package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SlowShare;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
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

/**
 * The ends of requests on a real Prometheus, in series as installations have them: renamed,
 * doubled, late or new.
 */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealOutcomesTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final TimeGrid HISTORY = TimeGrid.endingAt(NOW, 300, 3);
  private static final String SERVER = "http_server_requests_seconds";

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;
  private static PrometheusSettings settings;

  @Parameter Store store;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW).forStore(store);
    endings(series);
    histograms(series);
    counts(series);
    scrapes(series);
    series.to(prometheus);
    vertx = Vertx.vertx();
    settings =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 600),
            SeriesSettings.defaults());
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private static void endings(RemoteWrite series) {
"""
traefik_router_requests_total{service=all,code=%s} 200 500 429 499
traefik_router_requests_total{service=web,protocol=grpc-web,code=%s} 2 14 8 1
nginx_ingress_controller_requests{service=all,status=%s} 200 504 429 499
istio_requests_total{destination_workload=all,reporter=destination,response_code=%s} 200 503 429 0
grpc_server_handled_total{job=all,grpc_code=%s} OK Internal ResourceExhausted Canceled
rpc_server_call_duration_seconds_count{job=response,rpc_response_status_code=%s} OK INTERNAL,error_type=INTERNAL RESOURCE_EXHAUSTED CANCELLED
rpc_server_call_duration_seconds_count{job=renamed,rpc_status_code=%s} OK INTERNAL,error_type=INTERNAL RESOURCE_EXHAUSTED CANCELLED
http_server_requests_seconds_count{job=all,status=%s} 200 500 429 RESET
http_server_requests_milliseconds_count{job=pushed,status=%s} 200 500 429 499
envoy_cluster_upstream_rq{envoy_cluster_name=all,envoy_response_code=%s} 200 503 429
"""
        .lines()
        .map(line -> line.split(" ", -1))
        .forEach(row ->
            IntStream.range(1, row.length)
                .forEach(i ->
                    series.counter(
                        row[0].replace("%s", row[i]), List.of(80, 12, 30, 8).get(i - 1))));
    series
        .counter("nginx_ingress_controller_requests{service=split,status=200}", 60)
        .counter("nginx_ingress_controller_requests{service=split,status=200,canary=next-80}", 40)
        .counter("envoy_cluster_upstream_rq_total{envoy_cluster_name=all}", 128)
        .counter("envoy_cluster_upstream_rq_pending_overflow{envoy_cluster_name=all}", 7)
        .counter("envoy_cluster_upstream_rq_retry{envoy_cluster_name=all}", 5)
        .gauge("envoy_cluster_upstream_rq_active{envoy_cluster_name=all}", 20)
        .counter(
            "istio_requests_total{destination_workload=all,reporter=source,response_flags=UT,response_code=504}",
            8)
        .counter(
            "istio_requests_total{destination_workload=all,destination_service_name=all,reporter=source,response_flags='UF,URX'}",
            2)
        .counter(
            "istio_requests_total{destination_workload=unknown,destination_service_name=all,reporter=source,response_flags=UO}",
            3)
        .counter("grpc_server_handled_total{job=backlog,grpc_code=OK}", 60)
        .counter("grpc_server_started_total{job=backlog}", 100)
        .histogram(SERVER + "{app=scanned,status=200}", 100, 0.2)
        .histogram(SERVER + "{app=scanned,status=404}", 900, 0.002)
        .histogram(SERVER + "{app=shedding,status=200}", 100, 0.2)
        .histogram(SERVER + "{app=shedding,status=429}", 900, 0.002)
        .histogram(SERVER + "{app=lookup,status=200}", 60, 0.2)
        .histogram(SERVER + "{app=lookup,status=404}", 40, 0.18)
        .counter("http_requests_total{app=limited,code=200}", 100)
        .counter("http_requests_total{app=limited,code=429}", 900)
        .histogram("http_request_duration_seconds{app=limited}", 1000, 0.02)
        .histogram(SERVER + "{app=idle,uri=/health}", 3, 0.01);
  }

  /** Nine tenths of the answers are within one second, and all within two. */
  private static void histograms(RemoteWrite series) {
    Map.of(
            "a",
            Map.of("0.5", 10, "1", 45, "+Inf", 50),
            "b",
            Map.of("0.7", 30, "1.0", 45, "2.0", 50, "+Inf", 50))
        .forEach((pod, buckets) -> {
          series.counter(SERVER + "_count{app=layouts,pod=%s}".formatted(pod), 50);
          buckets.forEach((bound, rate) ->
              series.counter(
                  SERVER + "_bucket{app=layouts,pod=%s,le=%s}".formatted(pod, bound), rate));
        });
  }

  private static void counts(RemoteWrite series) {
    Stream.of("gauged", "cart@nomad", "deployed", "uncounted")
        .forEach(name ->
            series.counter("traefik_router_requests_total{service=%s}".formatted(name), 100));
    for (int i = 0; i < 4; i++) {
      series
          .gauge("traefik_service_server_up{service=gauged,url=%d}".formatted(i), 1)
          .counter(SERVER + "_count{app=own,instance=%d}".formatted(i), 25);
      for (String job : List.of("cart", "other")) {
        series.gauge(
            "nomad_client_allocs_cpu_allocated{exported_job=%1$s,task_group=web,task=server,alloc_id=%1$s%2$d}"
                .formatted(job, i),
            500);
      }
    }
    series.gauge(
        "kube_deployment_status_replicas_available{deployment=deployed,namespace=prod}", 4);
  }

  private static void scrapes(RemoteWrite series) {
    for (String pod : List.of("a", "b")) {
      Stream.of(
              "app=twice,job=web,service=web",
              "app=twice,job=web,service=headless",
              "app=twice,job=pods",
              "app=pair,prometheus_replica=0",
              "app=pair,prometheus_replica=1",
              "app=routes,endpoint=list",
              "exported_job=collected,namespace=monitoring,exported_namespace=prod",
              "exported_job=collected,namespace=monitoring,exported_namespace=staging")
          .forEach(labels ->
              series.counter(
                  SERVER
                      + "_count{%s,instance=%s}"
                          .formatted(labels, labels.contains("routes") ? "a,method=" + pod : pod),
                  50));
    }
    series
        .counter(SERVER + "_count{app=first,instance=a,status=200}", 100)
        .sample(SERVER + "_count{app=first,instance=a,status=500}", -16, 600)
        .sample(SERVER + "_count{app=first,instance=a,status=500}", -1, 750);
    series
        .sample(SERVER + "_count{app=moved,instance=new}", -14, 9000)
        .sample(SERVER + "_count{app=moved,instance=new}", -1, 9150)
        .counter(SERVER + "_count{app=dip,status=200}", 100)
        .sample(SERVER + "_count{app=dip,status=500}", -16, 5000)
        .sample(SERVER + "_count{app=dip,status=500}", -1, 4999);
    SplittableRandom worker = new SplittableRandom(1);
    for (int second = -1785; second <= 0; second += 15) {
      series.sample(
          SERVER + "_count{app=workers}",
          second,
          (22.0 + 2 * worker.nextInt(4)) * (second + 20_000));
    }
    series
        .without(ago -> ago == 0)
        .counter(SERVER + "_count{app=late,instance=a}", 50)
        .without(ago -> false)
        .counter(SERVER + "_count{app=late,instance=b}", 50)
        .scrapedEvery(60)
        .counter(SERVER + "_count{app=seldom}", 100)
        .scrapedEvery(10)
        .counter(SERVER + "_count{app=often}", 100);
  }

  private static ScalingTarget target(String load, String namespace, String matchers) {
    NamedLoad named = NamedLoad.parse(load, "");
    return ScalingTarget.of(
        "web",
        new Identity(
            named.name(), namespace, "", Optional.of(named), LabelMatcher.parseAll(matchers)),
        "");
  }

  private static ScalingTarget target(String load) {
    return target(load, "", "").withRefusalsApart();
  }

  /** Each reading is the first of an optimizer. */
  private static MetricsReading read(ScalingTarget target, Instant now) {
    Outcomes.Query asked = new Outcomes.Query(15, OptionalDouble.of(1), 0, 0, 0, Optional.empty());
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, settings, () -> {})) {
      return source
          .read(
              new MetricsQuery(
                  target, 2, now, MetricsSource.Size.OPTIONAL, false, Optional.of(asked)))
          .toCompletableFuture()
          .join();
    }
  }

  private static Outcomes.Rates rates(String load, Instant now) {
    return read(target(load), now).outcomes().orElseThrow().rates();
  }

  private static void assertLoad(ScalingTarget target, double rate) {
    assertThat(read(target, NOW).window().level(Series.REQUEST_RATE).orElseThrow())
        .as("window")
        .isCloseTo(rate, within(1e-3));
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, settings, () -> {})) {
      assertThat(
              source
                  .history(target, HISTORY)
                  .toCompletableFuture()
                  .join()
                  .level(Series.REQUEST_RATE)
                  .orElseThrow())
          .as("history")
          .isCloseTo(rate, within(1e-3));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "traefik:all, 0",
    "traefik:web, 0",
    "nginx:all, 0",
    "istio:all, 5",
    "grpc:all, 0",
    "grpc:response, 0",
    "grpc:renamed, 0",
    "micrometer:all, 0",
    "micrometer:pushed, 0",
    "envoy:all, 0"
  })
  void eachRequestHasOneEndAndRefusalsAreLoadUnlessTheyAreJudged(String load, double atCallers) {
    assertThat(rates(load, NOW)).isEqualTo(new Outcomes.Rates(80, 12, 30, 8, 0, atCallers, 0));
    assertLoad(target(load), 100);
    assertLoad(target(load, "", ""), 130);
  }

  @Test
  void theRequestsOfACanaryAreLoadAndAreKnownToBeServedElsewhere() {
    assertThat(rates("nginx:split", NOW)).isEqualTo(new Outcomes.Rates(100, 0, 0, 0, 0, 0, 40));
    assertLoad(target("nginx:split"), 100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc:backlog", "micrometer:scanned", "micrometer:lookup"})
  void theLoadIsTheWorkThatWasOffered(String load) {
    assertLoad(target(load), 100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"twice", "pair", "routes"})
  void aTargetCountsOnceWithAllItsSeries(String app) {
    assertLoad(target("micrometer:" + app), 100);
    assertThat(rates("micrometer:" + app, NOW).answered()).isEqualTo(100);
  }

  @Test
  void refusalsDoNotShortenTheTimeOfAHistogramWithoutAStatus() {
    assertThat(read(target("http:limited"), NOW).window().level(Series.RESPONSE_TIME).orElseThrow())
        .isCloseTo(0.2, within(1e-6));
  }

  @Test
  void aRenamedNamespaceSelectsItsLoad() {
    assertLoad(target("micrometer:collected", "prod", ""), 100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"late", "seldom", "often"})
  void theFirstReadingCountsAllWithLateSamplesAndAtAnyInterval(String app) {
    assertThat(rates("micrometer:" + app, NOW.plusSeconds(4)).answered()).isEqualTo(100);
  }

  @Test
  void aSeriesThatAppearsWithItsErrorsHasEachCountedOnce() {
    assertThat(
            Stream.of(-30, -15, 0)
                .map(second -> 15 * rates("micrometer:first", NOW.plusSeconds(second)).failed()))
        .containsExactly(0.0, 600.0, 150.0);
  }

  @Test
  void countersThatJumpBetweenWorkersAreNoLoadAndAreNamed() {
    MetricsReading reading = read(target("micrometer:workers"), NOW);

    assertThat(reading.window().level(Series.REQUEST_RATE)).isEmpty();
    assertThat(reading.search().orElseThrow().remedy()).contains("another worker");
  }

  @Test
  void neitherANewTargetNorADipAddsAWholeCounter() {
    assertThat(rates("micrometer:moved", NOW).answered()).isBetween(5.0, 12.0);
    assertThat(rates("micrometer:dip", NOW).failed()).isZero();
  }

  @Test
  void eachReplicaHasItsOwnBounds() {
    SlowShare slow =
        read(target("micrometer:layouts"), NOW).outcomes().orElseThrow().slow().orElseThrow();

    assertThat(slow.least()).isCloseTo(0.1, within(1e-9)).isEqualTo(slow.most());
  }

  @Test
  void onlyNegativeMatchersMakeALoadOfZero() {
    assertLoad(target("micrometer:idle", "", "uri!=/health"), 0);
    assertThat(Stream.of("uri=/helth", "uri!=/health,evn=prod", "url!=''"))
        .allMatch(
            matchers -> read(target("micrometer:idle", "", matchers), NOW).search().isPresent());
  }

  @ParameterizedTest
  @CsvSource({
    "traefik:gauged, 4",
    "micrometer:own, 4",
    "traefik:cart@nomad, 4",
    "traefik:deployed, 4",
    "traefik:uncounted,",
    "micrometer:lookup,"
  })
  void thePastCountsAreFoundWithoutAJob(String load, Long replicas) {
    try (PrometheusSignals signals =
        new PrometheusSignals(vertx, settings, SignalSettings.defaults(), () -> {})) {
      assertThat(
              signals
                  .latencies(target(load), HISTORY)
                  .toCompletableFuture()
                  .join()
                  .column(Usage.RUNNING)
                  .map(counts -> Math.round(counts[2])))
          .isEqualTo(Optional.ofNullable(replicas));
    }
  }

  @Test
  void refusalsDoNotShortenTheSignalOfTheResponseTime() {
    try (PrometheusSignals signals =
        new PrometheusSignals(vertx, settings, SignalSettings.defaults(), () -> {})) {
      assertThat(
              signals
                  .read(target("micrometer:shedding", "", ""), NOW)
                  .toCompletableFuture()
                  .join()
                  .values()
                  .get(Signal.RESPONSE_MS))
          .isCloseTo(200, within(1e-3));
    }
  }

  @Test
  void twoMeaningsOfALoadShareNoWindow() {
    PrometheusSettings keeping =
        new PrometheusSettings(
            settings.endpoint(), new WindowSettings(15, 10, 3600), settings.series());
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, keeping, () -> {})) {
      source.read(new MetricsQuery(target("traefik:all"), 2, NOW)).toCompletableFuture().join();
      MetricsReading other =
          source
              .read(new MetricsQuery(target("traefik:all", "", ""), 2, NOW))
              .toCompletableFuture()
              .join();

      assertThat(other.window().column(Series.REQUEST_RATE).orElseThrow())
          .containsOnly(new double[] {130}, within(0.01));
    }
  }

  @Test
  void aPolicyThatStopsJudgingRefusalsGetsThemAsLoad() {
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, settings, () -> {})) {
      assertThat(
              Stream.of(target("traefik:all"), target("traefik:all", "", ""))
                  .map(target ->
                      source.read(new MetricsQuery(target, 2, NOW)).toCompletableFuture().join())
                  .map(reading ->
                      Math.round(reading.window().level(Series.REQUEST_RATE).orElseThrow())))
          .containsExactly(100L, 130L);
    }
  }
}
