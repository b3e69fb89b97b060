package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.settings.LoadSourceFile;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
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
import java.util.OptionalInt;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The shipped sources on a real Prometheus, from series named as their programs' manuals name them.
 * Each application gets 100 requests a second, of which 10 fail, and answers in 0.4 s.
 */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealSourcesTest {

  @Parameter Store store;

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final TimeGrid HISTORY = TimeGrid.endingAt(NOW, 300, 3);
  private static final String ODD_NAME = "a\\\"} or vector(7) #.*";

  static final List<String> LOADS =
      List.of(
          "traefik:routed@nomad",
          "traefik:plain@docker",
          "traefik:rpc@nomad",
          "traefik:monitored@kubernetescrd",
          "envoy:sidecar",
          "envoy:called",
          "envoy:cluster",
          "envoy-gateway:prod/shop",
          "haproxy:backend",
          "caddy:shop.example",
          "nginx:ingressed",
          "kong:gated",
          "istio:meshed",
          "istio:ambient",
          "linkerd:linked",
          "linkerd:rolled",
          "micrometer:collected",
          "micrometer:spring",
          "micrometer:quarkus",
          "micrometer:native",
          "micrometer:converting",
          "micrometer:pushed",
          "otel:team/translated",
          "otel:old",
          "spanmetrics:connector",
          "spanmetrics:seconds",
          "spanmetrics:tempo",
          "http:promhttp",
          "http:express",
          "http:dotnet",
          "django:site",
          "grpc:older",
          "grpc:beyla",
          "grpc:timer",
          "grpc:interceptor",
          "grpc:own",
          "grpc:conventional");

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;
  private static PrometheusSettings settings;
  private static PrometheusMetricsSource source;
  private static PrometheusSignals signals;
  private static List<FoundLoad> found;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW).forStore(store);
    proxies(series);
    libraries(series);
    byStatus(series);
    namesakes(series);
    series
        .histogram(
            "http_server_requests_seconds{application=pooled,instance=a,status=200}", 10, 0.3)
        .histogram(
            "http_server_requests_seconds{application=pooled,instance=b,status=200}", 10, 0.1)
        .gauge(
            "tomcat_threads_config_max_threads{application=pooled,instance=a,name=http-nio-8080}",
            8)
        .gauge(
            "tomcat_threads_config_max_threads{application=pooled,instance=b,name=http-nio-8080}",
            -1);
    series.to(prometheus);
    vertx = Vertx.vertx();
    settings =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 600),
            SeriesSettings.defaults());
    source = new PrometheusMetricsSource(vertx, settings, () -> {});
    signals = new PrometheusSignals(vertx, settings, SignalSettings.defaults(), () -> {});
    found = new PrometheusLoads(vertx, settings).find(NOW).toCompletableFuture().join();
  }

  private static void proxies(RemoteWrite series) {
    series
        .counter("traefik_router_requests_total{service=routed@nomad,code=200,protocol=http}", 85)
        .counter("traefik_router_requests_total{service=routed@nomad,code=503,protocol=http}", 10)
        .counter("traefik_router_requests_total{service=routed@nomad,code=0,protocol=websocket}", 5)
        .histogram(
            "traefik_router_request_duration_seconds{service=routed@nomad,protocol=http}", 95, 0.4)
        .histogram(
            "traefik_router_request_duration_seconds{service=routed@nomad,protocol=websocket}",
            3,
            600)
        .histogram(
            "traefik_router_request_duration_seconds{service=routed@nomad,protocol=sse}", 2, 60)
        .counter("traefik_service_requests_total{service=routed@nomad,code=200}", 130)
        .gauge("traefik_service_server_up{service=routed@nomad,url=warm}", 1)
        .gauge("traefik_service_server_up{service=routed@nomad,url=cold}", 0)
        .counter("traefik_service_requests_total{service=api@internal,code=200}", 1)
        .counter("traefik_service_requests_total{service=plain@docker,code=200}", 90)
        .counter("traefik_service_requests_total{service=plain@docker,code=500}", 10)
        .histogram("traefik_service_request_duration_seconds{service=plain@docker}", 100, 0.4)
        // A successful call is 2. NotFound is the caller's mistake, Unavailable is not.
        .counter("traefik_router_requests_total{service=rpc@nomad,code=2,protocol=grpc}", 70)
        .counter("traefik_router_requests_total{service=rpc@nomad,code=5,protocol=grpc}", 20)
        .counter("traefik_router_requests_total{service=rpc@nomad,code=14,protocol=grpc}", 10)
        .histogram(
            "traefik_router_request_duration_seconds{service=rpc@nomad,protocol=grpc}", 100, 0.4);
    for (String cluster :
        List.of(
            "consul_source_service=sidecar,envoy_cluster_name=local_app",
            "consul_source_service=sidecar,consul_destination_service=called,envoy_cluster_name=c",
            "consul_source_service=front,consul_destination_service=sidecar,envoy_cluster_name=s",
            "envoy_cluster_name=cluster")) {
      series
          .counter("envoy_cluster_upstream_rq_xx{envoy_response_code_class=2," + cluster + "}", 90)
          .counter("envoy_cluster_upstream_rq_xx{envoy_response_code_class=5," + cluster + "}", 10)
          .histogram("envoy_cluster_upstream_rq_time{" + cluster + "}", 100, 400);
    }
    for (String reporter : List.of("source", "destination")) {
      String labels =
          "destination_workload=meshed,destination_workload_namespace=prod,namespace=istio,reporter="
              + reporter;
      series
          .counter("istio_requests_total{response_code=200," + labels + "}", 90)
          .counter("istio_requests_total{response_code=503," + labels + "}", 4)
          .counter(
              "istio_requests_total{response_code=200,grpc_response_status=13," + labels + "}", 6)
          .histogram("istio_request_duration_milliseconds{" + labels + "}", 100, 400);
    }
    series
        .counter("haproxy_backend_http_requests_total{proxy=backend}", 100)
        .counter("haproxy_backend_http_responses_total{proxy=backend,code=2xx}", 90)
        .counter("haproxy_backend_http_responses_total{proxy=backend,code=5xx}", 10)
        .gauge("haproxy_backend_response_time_average_seconds{proxy=backend}", 0.1)
        .gauge("haproxy_backend_queue_time_average_seconds{proxy=backend}", 0.3)
        .histogram(
            "caddy_http_request_duration_seconds{host=shop.example,server=srv0,code=200}", 90, 0.4)
        .histogram(
            "caddy_http_request_duration_seconds{host=shop.example,server=srv0,code=502}", 10, 0.4)
        .counter("nginx_ingress_controller_requests{service=ingressed,ingress=i,status=200}", 90)
        .counter("nginx_ingress_controller_requests{service=ingressed,ingress=i,status=502}", 10)
        .histogram(
            "nginx_ingress_controller_request_duration_seconds{service=ingressed,status=200}",
            100,
            0.4);
  }

  private static void libraries(RemoteWrite series) {
    series
        .histogram("http_server_requests_seconds{application=spring,job=apps,status=200}", 90, 0.4)
        .histogram(
            "http_server_requests_seconds{application=spring,job=apps,status=500,outcome=SERVER_ERROR}",
            10,
            0.4)
        .gauge("http_server_requests_seconds{application=spring,job=apps,quantile=0.5}", 0.4)
        .histogram("http_server_requests_seconds{job=quarkus,status=200}", 90, 0.4)
        .histogram("http_server_requests_seconds{job=quarkus,status=503}", 10, 0.4)
        .nativeHistogram("http_server_requests_seconds{application=native,status=200}", 90)
        .nativeHistogram("http_server_requests_seconds{application=native,status=500}", 10)
        .histogram("http_server_requests_seconds{application=converting,status=200}", 90, 0.4)
        .nativeHistogram("http_server_requests_seconds{application=converting,status=200}", 90)
        .nativeHistogram("http_server_requests_seconds{application=converting,status=500}", 10)
        .histogram(
            "http_server_request_duration_seconds{job=team/translated,http_response_status_code=200}",
            90,
            0.4)
        .histogram(
            "http_server_request_duration_seconds{job=team/translated,http_response_status_code=500,error_type=500}",
            10,
            0.4)
        .histogram("http_server_duration_milliseconds{job=old,http_status_code=200}", 90, 400)
        .histogram("http_server_duration_milliseconds{job=old,http_status_code=500}", 10, 400)
        .histogram(
            "http.server.request.duration_seconds{job=dotted,http.response.status_code=200}",
            90,
            0.4)
        .histogram(
            "http.server.request.duration_seconds{job=dotted,http.response.status_code=500}",
            10,
            0.4)
        .histogram(
            "http.server.request.duration{job=untranslated,http.response.status_code=200}",
            100,
            0.4)
        .counter("http_requests_total{job=promhttp,code=200}", 90)
        .counter("http_requests_total{job=promhttp,code=500}", 10)
        .histogram("http_request_duration_seconds{job=promhttp}", 100, 0.4)
        .counter("grpc_server_handled_total{job=interceptor,grpc_code=OK}", 80)
        .counter("grpc_server_handled_total{job=interceptor,grpc_code=NotFound}", 10)
        .counter("grpc_server_handled_total{job=interceptor,grpc_code=DeadlineExceeded}", 10)
        .histogram("grpc_server_handling_seconds{job=interceptor,grpc_type=unary}", 99, 0.4)
        .histogram("grpc_server_handling_seconds{job=interceptor,grpc_type=bidi_stream}", 1, 900)
        .histogram("grpc_server_call_duration_seconds{job=own,grpc_status=OK}", 90, 0.4)
        .histogram("grpc_server_call_duration_seconds{job=own,grpc_status=UNAVAILABLE}", 10, 0.4)
        .histogram("rpc_server_call_duration_seconds{job=conventional}", 90, 0.4)
        .histogram(
            "rpc_server_call_duration_seconds{job=conventional,error_type=INTERNAL}", 10, 0.4)
        .counter("pfy_total_requests{app=legacy}", 100)
        .nativeHistogram("pfy_response_time_seconds{app=legacy}", 100);
  }

  /**
   * Each row has a counter, a histogram, its unit, the labels of all series, and those of good and
   * of failed requests.
   */
  private static void byStatus(RemoteWrite series) {
"""
traefik_service_requests_total traefik_service_request_duration_seconds 1 service=traefik,exported_service=monitored@kubernetescrd code=200 code=500
envoy_cluster_upstream_rq envoy_cluster_upstream_rq_time 1000 job=gateway envoy_cluster_name=httproute/prod/shop/rule/0,envoy_response_code=200 envoy_cluster_name=httproute/prod/shop/rule/1,envoy_response_code=503
envoy_cluster_upstream_rq envoy_cluster_upstream_rq_time 1000 envoy_cluster_name=httproute/prod/shop2/rule/0 envoy_response_code=200 envoy_response_code=503
kong_http_requests_total kong_upstream_latency_ms 1000 service=kong-proxy,exported_service=gated code=200 code=502
istio_requests_total istio_request_duration_milliseconds 1000 destination_workload=ambient,reporter=waypoint response_code=200 response_code=503
response_total response_latency_ms 1000 deployment=linked,direction=inbound classification=success classification=failure
response_total response_latency_ms 1000 deployment=linked,direction=inbound target_port=4191 route_name=probe
response_total response_latency_ms 1000 direction=inbound replicaset=rolled-7d9f8b6c5d,classification=success replicaset=rolled-5c4bfd98f,classification=failure
response_total response_latency_ms 1000 direction=inbound,replicaset=rolled-api-7d9f8b6c5d classification=success classification=failure
- http_server_requests_milliseconds 1000 job=pushed status=200 status=500,outcome=SERVER_ERROR
- http_server_requests_seconds 1 job=collector,service=collector,exported_job=collected status=200 status=500
traces_span_metrics_calls_total traces_span_metrics_duration_milliseconds 1000 service_name=connector,span_kind=SPAN_KIND_SERVER status_code=STATUS_CODE_UNSET status_code=STATUS_CODE_ERROR
traces_span_metrics_calls_total traces_span_metrics_duration_seconds 1 service_name=seconds,span_kind=SPAN_KIND_SERVER status_code=STATUS_CODE_UNSET status_code=STATUS_CODE_ERROR
traces_spanmetrics_calls_total traces_spanmetrics_latency 1 service=tempo,span_kind=SPAN_KIND_SERVER status_code=STATUS_CODE_OK status_code=STATUS_CODE_ERROR
- http_request_duration_seconds 1 job=express status_code=200 status_code=500
- http_request_duration_seconds 1 job=dotnet code=200 code=500
django_http_responses_total_by_status_total django_http_requests_latency_including_middlewares_seconds 1 job=site status=200 status=500
- rpc_server_duration_milliseconds 1000 job=older rpc_grpc_status_code=0 rpc_grpc_status_code=14
- rpc_server_duration_seconds 1 job=agent,service_name=beyla rpc_grpc_status_code=0 rpc_grpc_status_code=4
- grpc_server_processing_duration_seconds 1 application=timer,methodType=UNARY service=A,statusCode=OK service=B,statusCode=INTERNAL
"""
        .lines()
        .map(line -> line.split(" ", -1))
        .forEach(row ->
            Map.of(row[4], 90, row[5], 10)
                .forEach((status, rate) -> {
                  String labels = "{%s,%s}".formatted(row[3], status);
                  series.histogram(row[1] + labels, rate, 0.4 * Integer.parseInt(row[2]));
                  if (!row[0].equals("-")) {
                    series.counter(row[0] + labels, rate);
                  }
                }));
  }

  private static void namesakes(RemoteWrite series) {
    series
        .counter("http_requests_total{app=cart,namespace=prod,path=/}", 100)
        .counter("http_requests_total{app=cart,namespace=prod,path=/health}", 3)
        .counter("http_requests_total{app=cart,namespace=staging,path=/}", 0)
        .counter("http_requests_total{app=\"" + ODD_NAME + "\"}", 5);
    for (int replica = 0; replica < 2; replica++) {
      allocation(
          series,
          "namespace=prod,exported_job=cart,job=nomad,task=server,alloc_id=p" + replica,
          500);
      allocation(
          series,
          "namespace=prod,exported_job=cart,job=nomad,task=proxy,alloc_id=p" + replica,
          100);
    }
    allocation(series, "namespace=staging,job=cart,task=server,alloc_id=s", 4000);
    series.scrapedEvery(60).counter("http_requests_total{app=seldom}", 20);
    // A new series that rests until NOW, and then counts 20 requests/s.
    for (int second = -45; second <= 45; second += 15) {
      series.sample("http_requests_total{app=fresh}", second, 20.0 * Math.max(0, second));
    }
  }

  private static void allocation(RemoteWrite series, String labels, double mhz) {
    series
        .gauge("nomad_client_allocs_cpu_allocated{task_group=web," + labels + "}", mhz)
        .gauge("nomad_client_allocs_cpu_total_ticks{task_group=web," + labels + "}", 50)
        .gauge("nomad_client_allocs_memory_allocated{task_group=web," + labels + "}", 1000);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private static ScalingTarget target(String load, String query, String matchers) {
    NamedLoad named = NamedLoad.parse(load, query);
    return ScalingTarget.of(
        "",
        new Identity(
            Identity.nameFor(named, ""),
            "",
            "",
            Optional.of(named),
            LabelMatcher.parseAll(matchers)),
        "");
  }

  private static ScalingTarget target(String load) {
    return target(load, "", "");
  }

  private static ScalingTarget cart(String namespace, String job, String task) {
    Optional<NamedLoad> load = Optional.of(new NamedLoad("http", "cart"));
    return ScalingTarget.of("web", new Identity("cart", namespace, job, load, List.of()), task);
  }

  private static MetricsReading read(ScalingTarget target) {
    return source.read(new MetricsQuery(target, 2, NOW)).toCompletableFuture().join();
  }

  private static double rate(ScalingTarget target) {
    return read(target).window().level(Series.REQUEST_RATE).orElseThrow();
  }

  private static double history(ScalingTarget target) {
    return source
        .history(target, HISTORY)
        .toCompletableFuture()
        .join()
        .level(Series.REQUEST_RATE)
        .orElseThrow();
  }

  private static SignalReading signals(ScalingTarget target) {
    return signals.read(target, NOW).toCompletableFuture().join();
  }

  @Test
  void everyShippedSourceIsTried() {
    assertThat(LOADS.stream().map(load -> load.substring(0, load.indexOf(':'))).distinct())
        .containsExactlyElementsOf(
            LoadSourceFile.SHIPPED.stream()
                .filter(each -> !each.isQueue() && each.model().isEmpty())
                .map(LoadSource::name)
                .toList());
  }

  @ParameterizedTest
  @FieldSource("LOADS")
  void eachRequestAndEachErrorCountsOnce(String load) {
    assertThat(rate(target(load))).isCloseTo(100, within(1e-6));
    assertThat(history(target(load))).isCloseTo(100, within(1e-6));
    assertThat(signals(target(load)).whole(Signal.ERROR_RATE)).hasValueCloseTo(10.0, within(1e-6));
  }

  @ParameterizedTest
  @FieldSource("LOADS")
  void responseTimesAreInSecondsAndLeaveOutStreams(String load) {
    MetricsReading reading = read(target(load));
    assertThat(reading.window().level(Series.RESPONSE_TIME).orElseThrow())
        .isCloseTo(0.4, within(1e-6));
    assertThat(reading.window().quality().doubt()).isEmpty();

    Optional<double[]> latency =
        signals
            .latencies(target(load), HISTORY)
            .toCompletableFuture()
            .join()
            .column(Usage.LATENCY_SECONDS);
    if (load.startsWith("haproxy")) {
      assertThat(latency).isEmpty();
    } else {
      assertThat(latency.orElseThrow()[2]).isCloseTo(0.45, withinPercentage(10));
    }
  }

  @ParameterizedTest
  @FieldSource("LOADS")
  void theOutcomesOfRequestsComeWithTheReading(String load) {
    assertThat(source.countsErrors(target(load))).isTrue();

    Outcomes fast = outcomes(target(load), 2);
    assertThat(fast.rates().answered()).isCloseTo(90, within(1e-6));
    assertThat(fast.rates().failed()).isCloseTo(10, within(1e-6));
    if (load.startsWith("haproxy")) {
      assertThat(fast.slow()).isEmpty();
    } else {
      assertThat(fast.slow().orElseThrow().most()).isCloseTo(0.0, within(1e-6));
      assertThat(outcomes(target(load), 0.1).slowShare()).isCloseTo(1.0, within(1e-6));
    }
  }

  @Test
  void anOpenOrderLearnsWhichReplicasServeAndForHowLong() {
    Outcomes.Replicas proxied = outcomes(target("traefik:routed@nomad"), 2).replicas();
    assertThat(proxied.serving()).hasValue(1);
    assertThat(proxied.completeSeconds().orElseThrow()).isBetween(43, 46);

    Outcomes.Replicas own = outcomes(cart("prod", "cart", "server"), 2).replicas();
    assertThat(own.serving()).hasValue(1);
    assertThat(own.replacedShare()).as("none has ended").isEmpty();
  }

  @Test
  void aQueryAndTheDefaultSeriesCountNoErrors() {
    assertThat(source.countsErrors(target("query", "sum(rate(a[1m]))", ""))).isFalse();
    assertThat(source.countsErrors(target("default:legacy"))).isFalse();
  }

  private static Outcomes outcomes(ScalingTarget target, double latencySeconds) {
    Outcomes.Query asked =
        new Outcomes.Query(60, OptionalDouble.of(latencySeconds), 1, 45, 120, Optional.empty());
    return source
        .read(
            new MetricsQuery(
                target, 2, NOW, MetricsSource.Size.OPTIONAL, false, Optional.of(asked)))
        .toCompletableFuture()
        .join()
        .outcomes()
        .orElseThrow();
  }

  @ParameterizedTest
  @FieldSource("LOADS")
  void theSearchFindsItOnceUnderTheNameThatAPolicyReads(String load) {
    assertThat(found)
        .filteredOn(each -> each.load().text().equals(load))
        .singleElement()
        .satisfies(each -> assertThat(each.requestsPerSecond()).isCloseTo(100, within(1e-6)))
        .satisfies(each -> assertThat(each.scrapeIntervalSeconds()).hasValue(15));
  }

  @ParameterizedTest
  @CsvSource({"otel:dotted", "otel:untranslated", "default:legacy"})
  void dottedNamesAndNativeHistogramsOfTheDefaultSeriesAreRead(String load) {
    assertThat(rate(target(load))).isCloseTo(100, within(1e-6));
    assertThat(signals(target(load)).whole(Signal.RESPONSE_MS))
        .hasValueCloseTo(400.0, within(1e-6));
    assertThat(found).anyMatch(each -> each.load().text().equals(load));
  }

  /** Only Prometheus 3 reads a label with dots. */
  @Test
  void errorsUnderDottedLabelsAreReadWhereTheStoreCanAndMissingElsewhere() {
    boolean quotesLabels =
        new PrometheusClient(vertx, settings.endpoint(), () -> {})
            .instant(List.of("probe"), "probe{\"a.b\"=\"c\"}", NOW)
            .map(answer -> true)
            .onFailure()
            .recoverWithItem(false)
            .await()
            .indefinitely();
    assertThat(
            signals(target("otel:dotted")).whole(Signal.ERROR_RATE).stream()
                .mapToLong(Math::round)
                .boxed())
        .isEqualTo(quotesLabels ? List.of(10L) : List.of());
    Outcomes.Query asked =
        new Outcomes.Query(60, OptionalDouble.empty(), 0, 0, 0, Optional.empty());
    source
        .read(
            new MetricsQuery(
                target("otel:dotted"),
                2,
                NOW,
                MetricsSource.Size.OPTIONAL,
                false,
                Optional.of(asked)))
        .toCompletableFuture()
        .join();
    assertThat(source.countsErrors(target("otel:dotted"))).isEqualTo(quotesLabels);
  }

  @Test
  void theSearchTellsNamesakesApartAndLeavesOutTraefikItself() {
    assertThat(found)
        .filteredOn(each -> each.load().name().equals("cart"))
        .extracting(each -> LabelMatcher.text(each.matchers()), FoundLoad::scrapeIntervalSeconds)
        .containsExactly(
            tuple("namespace=prod", OptionalInt.of(15)),
            tuple("namespace=staging", OptionalInt.of(15)));
    assertThat(found).noneMatch(each -> each.load().name().endsWith("@internal"));
    assertThat(found).noneMatch(each -> each.load().text().equals("traefik:traefik"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "'';103",
        "namespace=prod,path!=/health;100",
        "namespace=staging;0",
        "{path=~\"/h.{1,9}\"};3"
      })
  void matchersNarrowTheLoad(String matchers, double rate) {
    assertThat(rate(target("http:cart", "", matchers))).isCloseTo(rate, within(1e-6));
  }

  @Test
  void namesAndMatchersStayText() {
    assertThat(rate(target("http:" + ODD_NAME.replace("\\", "")))).isCloseTo(5, within(1e-6));
    assertThat(read(target("http:car.")).window().present()).isEmpty();
    assertThat(read(target("http:cart", "", "path='x\"} or vector(7) #'")).window().present())
        .isEmpty();
  }

  @Test
  void requestsWithoutASeriesOfErrorsHaveNoneAndNoRequestsHaveNoErrorRate() {
    assertThat(signals(target("http:cart")).whole(Signal.ERROR_RATE)).hasValue(0);
    assertThat(signals(target("http:nobody")).whole(Signal.ERROR_RATE)).isEmpty();
  }

  @Test
  void aQueryIsTheLoadOfWindowAndHistory() {
    ScalingTarget own =
        target(
            "query",
            "rate(http_requests_total{app=\"cart\"}[1m]) # each series\n or vector(0)",
            "");
    assertThat(rate(own)).isCloseTo(103, within(1e-6));
    assertThat(history(own)).isCloseTo(103, within(1e-6));
  }

  @Test
  void theZeroOfAQueryWithoutDataIsNoLoad() {
    MetricsReading reading = read(target("query", "sum(rate(nothing[1m])) or vector(0)", ""));
    assertThat(reading.window().present()).isEmpty();
    assertThat(reading.search().orElseThrow().remedy()).contains("the query of the check");
  }

  @Test
  void anInvalidQueryIsNamedAsTheCause() {
    assertThatThrownBy(() -> read(target("query", "no_function(http_requests_total)", "")))
        .hasMessageContaining("the load of the check")
        .hasMessageContaining("invalid");
  }

  @Test
  void aMissingLoadNamesItsSeriesAndTheKey() {
    assertThat(read(target("traefik:shop", "", "env=prod")).search().orElseThrow())
        .satisfies(search ->
            assertThat(search.series())
                .containsExactly("traefik_router_requests_total", "traefik_service_requests_total"))
        .satisfies(search ->
            assertThat(search.remedy())
                .contains("\"shop\"", "service", "env=prod", "name and matchers"));
  }

  @Test
  void theFirstLoadOfANewSeriesIsNotSpreadOverMinutes() {
    PrometheusMetricsSource own = new PrometheusMetricsSource(vertx, settings, () -> {});
    Function<Instant, MetricsWindow> read =
        now ->
            own.read(new MetricsQuery(target("http:fresh"), 2, now))
                .toCompletableFuture()
                .join()
                .window();

    assertThat(read.apply(NOW).level(Series.REQUEST_RATE)).contains(0.0);
    assertThat(read.apply(NOW.plusSeconds(45)).level(Series.REQUEST_RATE).orElseThrow())
        .isGreaterThan(10);
  }

  @Test
  void aLoadThatIsScrapedOnceAMinuteNeedsNoSetting() {
    assertThat(rate(target("http:seldom"))).isPositive();
  }

  @Test
  void aNamespaceSelectsItsOwnLoadAndReplicasWithEitherLabelOfTheJob() {
    assertThat(rate(cart("prod", "cart", ""))).isCloseTo(103, within(1e-6));
    assertThat(rate(cart("staging", "cart", ""))).isZero();
    assertThat(read(cart("prod", "cart", "server")).allocation())
        .hasValue(new Allocation(500, 1000));
    assertThat(read(cart("staging", "cart", "")).allocation()).hasValue(new Allocation(4000, 1000));
    assertThat(read(cart("prod", "cart", "server")).sizeDoubt()).isEmpty();
    assertThat(signals(cart("prod", "cart", "server")).whole(Signal.AVERAGE_CPU)).hasValue(10);
  }

  @Test
  void aNamespaceSelectsTheLoadOfAMeshByTheLabelOfItsWorkload() {
    Function<String, ScalingTarget> meshed =
        namespace ->
            ScalingTarget.of(
                "",
                new Identity(
                    "meshed",
                    namespace,
                    "",
                    Optional.of(new NamedLoad("istio", "meshed")),
                    List.of()),
                "");
    assertThat(rate(meshed.apply("prod"))).isCloseTo(100, within(1e-6));
    assertThat(read(meshed.apply("istio")).window().present()).isEmpty();
  }

  @Test
  void withoutATaskAReplicaIsAllTasksOfItsAllocation() {
    assertThat(read(cart("prod", "cart", "")).allocation()).hasValue(new Allocation(600, 2000));
    assertThat(signals(cart("prod", "cart", "")).whole(Signal.MEASURED)).hasValue(2);
  }

  @Test
  void seriesOfSeveralJobsAreInDoubt() {
    ScalingTarget ambiguous = cart("", "", "server");
    assertThat(read(ambiguous).sizeDoubt().orElseThrow())
        .contains("prod/cart, staging/cart", "set namespace and job");
    assertThat(read(ambiguous).allocation())
        .as("that of the job with two replicas")
        .hasValue(new Allocation(500, 1000));
    assertThat(signals(ambiguous).partial()).contains(Signal.AVERAGE_CPU, Signal.MAX_CPU);
  }

  @Test
  void theWorkersOfReplicasThatCountThemselvesAreRead() {
    MetricsWindow window = read(target("micrometer:pooled")).window();

    assertThat(window.level(Series.BUSY_WORKERS).orElseThrow()).isBetween(3.99, 4.01);
    assertThat(window.level(Series.IMBALANCE).orElseThrow()).isBetween(1.49, 1.51);
    assertThat(window.level(Series.POOL_SIZE)).contains(8.0);
  }
}
