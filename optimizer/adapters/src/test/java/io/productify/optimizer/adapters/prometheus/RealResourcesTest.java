package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.read.WindowReader;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.ResourceQuery;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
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

/** The resources of replicas. The expected numbers are means and sums of the written series. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealResourcesTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final String LONG_NAME =
      "a-workload-whose-name-is-cut-in-the-names-of-its-own-pods";

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;

  @Parameter Store store;

  private final List<String> queries = new CopyOnWriteArrayList<>();
  private volatile UnaryOperator<String> spoil = UnaryOperator.identity();
  private final PrometheusMetricsSource source = open();

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW);
    writeServers(series);
    writePods(series);
    tomcat(series, "application=inside,namespace=prod,instance=a", 12, 50);
    tomcat(series, "application=inside,namespace=test,instance=a", 40, 50);
    series
        .counter("http_server_requests_seconds_count{application=inside,namespace=prod,uri=/a}", 9)
        .counter("http_server_requests_seconds_count{application=shop,namespace=prod}", 9)
        .series("jetty_threads_busy{job=gap}", ago -> ago < 30 ? Double.NaN : 5)
        .series("jetty_threads_busy{job=late}", ago -> ago > 100 ? Double.NaN : 5)
        .series(
            "gunicorn_request_duration_sum{job=calmed}",
            ago -> 1e6 - (ago > 300 ? 9 * ago - 2400 : ago))
        .gauge("gunicorn_workers{job=calmed}", 2)
        .scrapedEvery(60)
        .counter("gunicorn_request_duration_sum{job=slow}", 3)
        .to(prometheus);
    vertx = Vertx.vertx();
  }

  private static void tomcat(RemoteWrite series, String labels, double busy, double limit) {
    series
        .gauge("tomcat_threads_busy_threads{%s}".formatted(labels), busy)
        .gauge("tomcat_threads_config_max_threads{%s}".formatted(labels), limit);
  }

  private static void writeServers(RemoteWrite series) {
    tomcat(series, "job=tomcat,instance=a,name=http-1", 30, 200);
    tomcat(series, "job=tomcat,instance=a,name=admin", 1, 5);
    tomcat(series, "job=tomcat,instance=b,name=http-2", 50, 100);
    tomcat(series, "job=virtual", -1, -1);
    tomcat(series, "job=unlimited", 7, 0);
    for (String worker : List.of("0", "1")) {
      series
          .gauge("puma_max_threads{job=puma,index=%s}".formatted(worker), 5)
          .gauge("puma_pool_capacity{job=puma,index=%s}".formatted(worker), 2)
          .counter(
              "uwsgi_worker_running_time_seconds{job=uwsgi,worker_id=%s}".formatted(worker), 1.5)
          .gauge("uwsgi_worker_cores{job=uwsgi,worker_id=%s}".formatted(worker), 4);
    }
    series
        .gauge("uwsgi_workers{job=uwsgi}", 2)
        .gauge("jetty_threads_busy{job=jetty}", 9)
        .gauge("jetty_threads_config_max{job=jetty}", 20)
        .gauge("ruby_puma_max_threads{job=ruby}", 16)
        .gauge("ruby_puma_thread_pool_capacity{job=ruby}", 12)
        .counter("gunicorn_request_duration_sum{job=gunicorn}", 2.5)
        .gauge("gunicorn_workers{job=gunicorn}", 4)
        .gauge("phpfpm_active_processes{job=php,pool=www}", 11)
        .gauge("phpfpm_active_processes{job=php,pool=status}", 1)
        .gauge("nodejs_eventloop_utilization_ratio{job=node}", 0.4)
        .counter("nodejs_eventloop_time_seconds_total{job=node,nodejs_eventloop_state=active}", 0.9)
        .counter("nodejs_eventloop_time_total{job=time,nodejs_eventloop_state=active}", 0.3)
        .counter("nodejs_eventloop_time_total{job=time,nodejs_eventloop_state=idle}", 0.7);
  }

  private static void writePods(RemoteWrite series) {
    String shop = "namespace=prod,pod=shop-6d4f8b7c9d-";
    tomcat(series, shop + "x7k2p,service=one", 10, 200);
    tomcat(series, shop + "x7k2p,service=two", 10, 200);
    tomcat(series, shop + "bbbbb", 30, 200);
    tomcat(series, shop + "ccccc", 0, 200);
    tomcat(series, shop + "ddddd", 0, 200);
    tomcat(series, "namespace=test,pod=shop-6d4f8b7c9d-x7k2p", 90, 100);
    tomcat(series, "namespace=prod,pod=shop-api-6d4f8b7c9d-x7k2p", 70, 80);
    tomcat(series, "namespace=prod,pod=cart-6d4f8b7c9d-x7k2p,cluster=eu", 3, 10);
    tomcat(series, "namespace=prod,pod=cart-6d4f8b7c9d-bbbbb,cluster=us", 5, 10);
    tomcat(series, "namespace=prod,pod=" + LONG_NAME + "-x7k2p", 6, 10);
    series
        .gauge("kube_pod_status_ready{%sbbbbb,condition=true}".formatted(shop), 1)
        .gauge("kube_pod_status_ready{%sccccc,condition=true}".formatted(shop), 0)
        .gauge("kube_pod_deletion_timestamp{%sddddd}".formatted(shop), 1e9);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private PrometheusMetricsSource open() {
    QueryApi.Connector http = QueryApi.Connector.http(vertx, () -> {});
    UnaryOperator<String> watch =
        query -> {
          queries.add(query);
          return spoil.apply(query);
        };
    return new PrometheusMetricsSource(
        new QueryApi.Connector(
            endpoint -> new RealBatchesTest.Watched(http.open(endpoint), watch), http.scheduler()),
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 3600),
            SeriesSettings.defaults()),
        SignalSettings.defaults());
  }

  @AfterEach
  void close() {
    source.close();
  }

  private static ScalingTarget target(String name, String load, String matchers) {
    return ScalingTarget.of(
        "prod",
        new Identity(
            name,
            "prod",
            "deployment",
            Optional.of(NamedLoad.parse(load, "")),
            LabelMatcher.parseAll(matchers)),
        "");
  }

  private List<ResourceUse> read(
      ScalingTarget target, Orchestrator orchestrator, Optional<String> matchers, int second) {
    return source
        .readResources(new ResourceQuery(target, orchestrator, matchers, NOW.plusSeconds(second)))
        .toCompletableFuture()
        .join();
  }

  private List<ResourceUse> ofJob(String job, int second) {
    return read(
        target(job, "traefik:" + job, ""), Orchestrator.NOMAD, Optional.of("job=" + job), second);
  }

  private List<ResourceUse> ofPods(String workload, int second) {
    return read(
        target(workload, "traefik:a", ""), Orchestrator.KUBERNETES, Optional.empty(), second);
  }

  private static String newest(List<ResourceUse> uses) {
    return uses.stream()
        .map(use ->
            String.format(
                Locale.ROOT,
                "%s %.1f of %.0f%s",
                use.name(),
                use.busy()[use.busy().length - 1],
                use.limit(),
                use.holdsRequests() ? "" : " without holding"))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource({
    "tomcat, threads 40.0 of 100",
    "virtual, ''",
    "unlimited, threads 7.0 of NaN",
    "jetty, threads 9.0 of 20",
    "puma, threads 6.0 of 10",
    "ruby, threads 4.0 of 16",
    "gunicorn, workers 2.5 of 4",
    "slow, workers 3.0 of NaN",
    "uwsgi, workers 3.0 of 8",
    "php, workers 11.0 of NaN",
    "node, event loop 0.4 of 1 without holding",
    "time, event loop 0.3 of 1 without holding",
    "none, ''"
  })
  void eachServerGivesTheBusySlotsOfItsMeanReplica(String job, String expected) {
    assertThat(newest(ofJob(job, 0))).isEqualTo(expected);
  }

  @Test
  void aMissingSampleIsNotZero() {
    double[] busy = ofJob("gap", 0).get(0).busy();

    assertThat(busy).hasSize(WindowReader.NEWEST_POINTS);
    assertThat(Arrays.copyOf(busy, busy.length - 2)).containsOnly(5);
    assertThat(busy[busy.length - 1]).isNaN();
  }

  @Test
  void aLimitThatTheUseHasExceededStaysUnknown() {
    assertThat(newest(ofJob("calmed", 0))).isEqualTo("workers 1.0 of 2");
    assertThat(newest(ofJob("calmed", -330))).isEqualTo("workers 9.0 of NaN");
    assertThat(newest(ofJob("calmed", 0))).isEqualTo("workers 1.0 of NaN");
  }

  @Test
  void onKubernetesTheServingPodsOfTheWorkloadCountOnce() {
    ScalingTarget inEurope = target("cart", "traefik:cart", "cluster=eu,entrypoint=web");

    assertThat(newest(ofPods("shop", 0))).isEqualTo("threads 20.0 of 200");
    assertThat(newest(ofPods(LONG_NAME, 0))).isEqualTo("threads 6.0 of 10");
    assertThat(newest(read(inEurope, Orchestrator.KUBERNETES, Optional.empty(), 0)))
        .isEqualTo("threads 3.0 of 10");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "application=inside | threads 12.0 of 50",
        "application=inside,namespace=test | threads 40.0 of 50",
        "application='a\"} or up{b=\"' | ``"
      },
      quoteCharacter = '`')
  void matchersWinOverThePodsAndStayInTheNamespace(String matchers, String expected) {
    assertThat(
            newest(
                read(
                    target("shop", "traefik:shop", ""),
                    Orchestrator.KUBERNETES,
                    Optional.of(matchers),
                    0)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "inside, uri=/a, NOMAD, threads 12.0 of 50",
    "shop, '', KUBERNETES, threads 20.0 of 200",
    "shop, '', NOMAD, ''"
  })
  void aLoadThatTheReplicasCountNamesThemAndElseThePodsDo(
      String name, String matchers, Orchestrator orchestrator, String expected) {
    ScalingTarget target = target(name, "micrometer:" + name, matchers);
    source
        .read(new MetricsQuery(target, 1, NOW, MetricsSource.Size.REPORTED, false))
        .toCompletableFuture()
        .join();

    assertThat(newest(read(target, orchestrator, Optional.empty(), 0))).isEqualTo(expected);
  }

  @Test
  void aProxysLoadAloneCostsNoQueryOffKubernetes() {
    assertThat(read(target("shop", "traefik:shop", ""), Orchestrator.SWARM, Optional.empty(), 0))
        .isEmpty();
    assertThat(queries).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBatchGivesEachWhatItGetsAloneFromOneQueryForItsOwnEntries(boolean pods) {
    Function<Integer, List<String>> all =
        second ->
            (pods
                    ? List.of("shop", "shop-api", "cart", "none")
                    : List.of("tomcat", "unlimited", "none"))
                .stream()
                    .map(name -> newest(pods ? ofPods(name, second) : ofJob(name, second)))
                    .toList();
    List<String> alone = all.apply(-45);
    queries.clear();

    assertThat(all.apply(-30)).isEqualTo(alone).doesNotHaveDuplicates();
    assertThat(queries)
        .singleElement()
        .asString()
        .contains("tomcat")
        .doesNotContain("jetty", "none");
    queries.clear();
    assertThat(all.apply(0)).isEqualTo(alone);
    assertThat(queries).hasSize(2);
  }

  @Test
  void replicasWithoutSeriesShareOneSearchInFiveMinutesWhichFindsNewOnes() {
    List<String> jobs = List.of("none", "other", "late");
    jobs.forEach(job -> ofJob(job, -285));
    queries.clear();

    assertThat(jobs).allSatisfy(job -> assertThat(ofJob(job, -15)).isEmpty());
    assertThat(queries).isEmpty();
    assertThat(jobs.stream().map(job -> newest(ofJob(job, 0))))
        .containsExactly("", "", "threads 5.0 of NaN");
    assertThat(queries).filteredOn(query -> query.contains("resource found")).hasSize(1);
  }

  @Test
  void aFailedSearchKeepsTheKnownResourcesAndAFailedReadGivesNone() {
    ofJob("jetty", -15);

    spoil = query -> query.contains("resource found") ? "(" : query;
    assertThat(newest(ofJob("jetty", 0))).isEqualTo("threads 9.0 of 20");
    spoil = query -> "(";
    assertThat(ofJob("jetty", 15)).isEmpty();
  }
}
