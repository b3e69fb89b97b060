package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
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
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongToDoubleFunction;
import java.util.function.UnaryOperator;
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

/** Applications that are read together get what each gets alone, from fewer queries. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealBatchesTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  /** The second would match the first as a regular expression, and the third looks like a query. */
  private static final List<String> NAMES = List.of("a-b", "a.b", "sum($1} on (c|d");

  /** Each is a namespace in which the counters of one of two pods have that fault. */
  private static final List<String> FAULTS =
      List.of(
          "none",
          "restarted",
          "workers",
          "calmed",
          "young",
          "ended",
          "late",
          "lost",
          "copied",
          "probed",
          "infinite",
          "fast",
          "slow");

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;

  @Parameter Store store;

  private final List<String> queries = new CopyOnWriteArrayList<>();

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW).forStore(store);
    for (int i = 0; i < NAMES.size(); i++) {
      write(series, "'" + NAMES.get(i) + "'", i + 1);
    }
    FAULTS.forEach(fault -> writeFault(series, fault));
    series
        .counter("http_requests_total{app=web,namespace=one}", 10)
        .counter("http_requests_total{app=web,namespace=two}", 20)
        .counter("http_requests_total{app=web,namespace=other}", 40)
        .counter("http_requests_total{app=web,namespace=new}", 10)
        .series(
            "http_requests_total{app=web,namespace=new,status=500}",
            ago -> ago < 15 ? 30 : Double.NaN)
        .series(
            "http_requests_total{app=web,namespace=reset}", ago -> ago < 15 ? 30 : 1e6 - 10 * ago)
        .to(prometheus);
    vertx = Vertx.vertx();
  }

  private static void write(RemoteWrite series, String name, int size) {
    Map.of(200, 80, 404, 9, 429, 4, 500, 2)
        .forEach((code, rate) -> {
          UnaryOperator<String> named =
              text -> text.replace("CODE", "" + code).replace("NAME", name);
          Stream.of(
                  "traefik_router_requests_total{service=NAME,code=CODE}",
                  "istio_requests_total{destination_workload=NAME,reporter=destination,response_code=CODE}",
                  "envoy_cluster_upstream_rq{envoy_cluster_name=NAME,envoy_response_code=CODE}",
                  "pfy_total_requests{app=NAME,instance=CODE}")
              .forEach(one -> series.counter(named.apply(one), size * rate));
          series
              .histogram(
                  named.apply("traefik_router_request_duration_seconds{service=NAME,code=CODE}"),
                  size * rate,
                  0.5 * size)
              .nativeHistogram(
                  named.apply(
                      "http_server_request_duration_seconds{job=NAME,http_response_status_code=CODE}"),
                  size * rate);
          for (int pod = 0; pod < size; pod++) {
            int late = 15 * pod;
            series
                .without(ago -> ago < late)
                .histogram(
                    named.apply(
                        "http_server_requests_seconds{app=NAME,status=CODE,pod=" + pod + "}"),
                    rate,
                    0.5 * size)
                .without(ago -> false);
          }
        });
    series
        .counter(
            "istio_requests_total{destination_workload=%s,reporter=source,response_flags=UF}"
                .formatted(name),
            size)
        .counter(
            "istio_requests_total{destination_workload=unknown,destination_service_name=%s,reporter=source,response_flags=UO}"
                .formatted(name),
            3 * size)
        .counter(
            "envoy_cluster_upstream_rq_total{envoy_cluster_name=%s}".formatted(name), 100 * size)
        .gauge("envoy_cluster_upstream_rq_active{envoy_cluster_name=%s}".formatted(name), size)
        .counter("haproxy_backend_http_requests_total{proxy=%s}".formatted(name), 50 * size)
        .counter("haproxy_backend_http_responses_total{proxy=%s,code=5xx}".formatted(name), size)
        .gauge(
            "haproxy_backend_response_time_average_seconds{proxy=%s}".formatted(name), 0.1 * size);
  }

  private static void writeFault(RemoteWrite series, String fault) {
    LongToDoubleFunction uneven = ago -> 1e6 - 10 * ago + 20 * Math.sin((double) ago);
    LongToDoubleFunction faulty =
        ago ->
            switch (fault) {
              case "restarted" -> ago < 40 ? 10 * (40 - ago) : uneven.applyAsDouble(ago);
              case "workers" -> uneven.applyAsDouble(ago) - (ago % 45 == 0 ? 5000 : 0);
              case "calmed" -> uneven.applyAsDouble(ago) - (ago % 45 == 0 && ago > 300 ? 5000 : 0);
              case "young" -> ago < 40 ? 10 * (42 - ago) : Double.NaN;
              case "ended" -> ago < 20 ? Double.NaN : uneven.applyAsDouble(ago);
              case "infinite" -> ago == 30 ? Double.POSITIVE_INFINITY : uneven.applyAsDouble(ago);
              default -> uneven.applyAsDouble(ago);
            };
    series.scrapedEvery(Map.of("fast", 5, "slow", 30).getOrDefault(fault, 15));
    String probes = fault.equals("probed") ? ",uri=/health" : "";
    writePod(series, "namespace=%s,pod=a,job=pods%s".formatted(fault, probes), uneven);
    if (fault.equals("copied")) {
      writePod(series, "namespace=copied,pod=a,job=services", ago -> 1e6 - 10 * ago);
    }
    series.without(
        ago -> (fault.equals("late") && ago < 20) || (fault.equals("lost") && ago == 30));
    writePod(series, "namespace=%s,pod=b,job=pods%s".formatted(fault, probes), faulty);
    series.without(ago -> false).scrapedEvery(15);
  }

  private static void writePod(RemoteWrite series, String labels, LongToDoubleFunction counted) {
    Map.of(
            "status=200,method=GET", 8,
            "status=200,method=POST", 4,
            "status=404,method=GET", 3,
            "status=429,method=GET", 2,
            "status=500,method=GET", 1)
        .forEach((kind, share) -> {
          String own = "{application=shop,%s,%s}".formatted(labels, kind);
          series
              .series(
                  "http_server_requests_seconds_count" + own,
                  ago -> share * counted.applyAsDouble(ago))
              .series(
                  "http_server_requests_seconds_sum" + own,
                  ago -> 0.01 * share * share * counted.applyAsDouble(ago));
        });
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  /** Notes each query, and may spoil it. */
  record Watched(QueryApi real, UnaryOperator<String> watch) implements QueryApi {
    @Override
    public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
      return real.range(asked, watch.apply(promQl), grid);
    }

    @Override
    public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
      return real.instant(asked, watch.apply(promQl), at);
    }

    @Override
    public Uni<PrometheusAnswer> samples(List<String> asked, String promQl, Instant at) {
      return real.samples(asked, watch.apply(promQl), at);
    }

    @Override
    public Dialect dialect() {
      return real.dialect();
    }

    @Override
    public <T> Uni<T> inDialect(Function<Dialect, Uni<T>> queries) {
      return real.inDialect(queries);
    }

    @Override
    public void close() {
      real.close();
    }
  }

  private static ScalingTarget target(String load, String namespace, String matchers) {
    return ScalingTarget.of(
            "web",
            new Identity(
                "app",
                namespace,
                "",
                Optional.of(NamedLoad.parse(load, "")),
                LabelMatcher.parseAll(matchers)),
            "")
        .withRefusalsApart();
  }

  private static List<ScalingTarget> fleet(String source) {
    return NAMES.stream().map(name -> target(source + ":" + name, "", "")).toList();
  }

  /** Returns the readings of the third step, and leaves its queries. */
  private List<Optional<MetricsReading>> read(
      List<ScalingTarget> targets, UnaryOperator<String> spoil) {
    QueryApi.Connector http = QueryApi.Connector.http(vertx, () -> {});
    UnaryOperator<String> watch =
        query -> {
          queries.add(query);
          return spoil.apply(query);
        };
    PrometheusSettings settings =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 600),
            SeriesSettings.defaults());
    Optional<Outcomes.Query> outcomes =
        Optional.of(new Outcomes.Query(15, OptionalDouble.of(1), 0, 0, 0, Optional.empty()));
    List<Optional<MetricsReading>> readings = List.of();
    try (PrometheusMetricsSource source =
        new PrometheusMetricsSource(
            new QueryApi.Connector(
                endpoint -> new Watched(http.open(endpoint), watch), http.scheduler()),
            settings,
            SignalSettings.defaults())) {
      for (int second : List.of(-30, -15, 0)) {
        queries.clear();
        readings =
            targets.stream()
                .map(target ->
                    source
                        .read(
                            new MetricsQuery(
                                target,
                                2,
                                NOW.plusSeconds(second),
                                MetricsSource.Size.OPTIONAL,
                                false,
                                outcomes))
                        .handle((reading, failure) -> Optional.ofNullable(reading))
                        .toCompletableFuture()
                        .join())
                .toList();
      }
    }
    return readings;
  }

  /** Returns the readings. */
  private List<Optional<MetricsReading>> assertAsAlone(
      List<ScalingTarget> targets, UnaryOperator<String> spoil) {
    List<Optional<MetricsReading>> alone =
        targets.stream().map(target -> read(List.of(target), query -> query).get(0)).toList();
    List<Optional<MetricsReading>> together = read(targets, spoil);
    assertThat(together)
        .usingRecursiveComparison()
        .withEqualsForType(
            (one, other) -> one.equals(other) || Math.abs(one - other) < 1e-4, Double.class)
        .isEqualTo(alone);
    assertThat(together.get(0).orElseThrow().window().level(Series.REQUEST_RATE)).isPresent();
    return together;
  }

  @ParameterizedTest
  @ValueSource(strings = {"reset", "new"})
  void onlyAnApplicationWithAnUnsteadyCounterIsAskedAgain(String namespace) {
    assertAsAlone(
        List.of(target("http:web", "one", ""), target("http:web", namespace, "")), query -> query);

    assertThat(queries)
        .filteredOn(query -> query.contains("min_over_time"))
        .singleElement()
        .asString()
        .contains("namespace=~\"" + namespace + "|\"");
  }

  private static List<ScalingTarget> shops(List<String> faults, String matchers) {
    return faults.stream().map(fault -> target("micrometer:shop", fault, matchers)).toList();
  }

  /** VictoriaMetrics has a rate of its own, so it computes all rates itself. */
  private boolean sendsSamples() {
    return store != Store.VICTORIA_METRICS;
  }

  private static boolean asksForSamples(String query) {
    return query.endsWith("s]");
  }

  /** A batch has one scrape interval, so the two with another one get a second member. */
  @ParameterizedTest
  @ValueSource(strings = {"", "uri!=/health", "method=POST"})
  void samplesGiveTheAnswersOfTheQueriesUnderEachFault(String matchers) {
    List<ScalingTarget> all = new ArrayList<>(shops(FAULTS, matchers));
    all.add(target("micrometer:shop,other", "fast", matchers));
    all.add(target("micrometer:shop,other", "slow", matchers));

    assertAsAlone(all, query -> query);

    for (String fault : FAULTS) {
      assertThat(queries.stream().anyMatch(query -> asksForSamples(query) && query.contains(fault)))
          .as(fault)
          .isEqualTo(sendsSamples() && !fault.equals("infinite"));
    }
  }

  @Test
  void eachCounterOfSteadyPodsIsSelectedOnce() {
    assertAsAlone(shops(List.of("none", "copied"), ""), query -> query);

    assertThat(queries)
        .filteredOn(RealBatchesTest::asksForSamples)
        .hasSize(sendsSamples() ? 2 : 0)
        .allMatch(query -> query.endsWith("[180s]"));
    assertThat(queries.stream().anyMatch(query -> query.contains("irate(")))
        .isEqualTo(!sendsSamples());
    assertThat(queries.stream().anyMatch(query -> query.contains("outcome_requests")))
        .isEqualTo(!sendsSamples());
  }

  @Test
  void aStoreThatRefusesSamplesComputesTheRatesAndIsNotAskedAgain() {
    assertAsAlone(
        shops(List.of("none", "copied"), ""), query -> asksForSamples(query) ? query + ")" : query);

    assertThat(queries).hasSize(2).noneMatch(RealBatchesTest::asksForSamples);
  }

  @Test
  void oneReadOfSamplesServesApplicationsWithOddNames() {
    assertThat(assertAsAlone(fleet("micrometer"), query -> query))
        .allMatch(reading -> reading.orElseThrow().outcomes().isPresent());
    assertThat(queries).filteredOn(RealBatchesTest::asksForSamples).hasSize(sendsSamples() ? 2 : 0);
  }

  @ParameterizedTest
  @CsvSource({"traefik, 2", "otel, 2", "envoy, 2", "haproxy, 2", "istio, 4"})
  void theQueriesOfOneApplicationServeAll(String source, int expected) {
    assertThat(assertAsAlone(fleet(source), query -> query))
        .allMatch(reading -> reading.orElseThrow().outcomes().isPresent());
    assertThat(queries).hasSize(expected);
  }

  @Test
  void theDefaultSeriesAreReadTogetherToo() {
    assertAsAlone(fleet(NamedLoad.DEFAULT), query -> query);
    assertThat(queries).hasSize(1);
  }

  @Test
  void namesakesInOtherNamespacesStayApart() {
    assertThat(
            assertAsAlone(
                List.of(target("http:web", "one", ""), target("http:web", "two", "")),
                query -> query))
        .extracting(reading -> reading.orElseThrow().outcomes().orElseThrow().rates().answered())
        .containsExactly(10.0, 20.0);
    assertThat(queries).isNotEmpty().allMatch(query -> query.contains("one||two|"));
  }

  @Test
  void aListOfNamesAMissingLoadAndABadMatcherHarmNoOther() {
    List<ScalingTarget> all = new ArrayList<>(fleet("traefik"));
    all.add(target("traefik:a-b,a.b", "", ""));
    all.add(target("traefik:gone", "", ""));
    all.add(target("traefik:a-b", "", "code=~'(?=2).*'"));

    assertThat(assertAsAlone(all, query -> query))
        .extracting(Optional::isPresent)
        .containsExactly(true, true, true, true, true, false);
    assertThat(queries).filteredOn(query -> query.contains("$1")).hasSize(2);
  }

  @Test
  void aBatchThatTheStoreRefusesFailsNoReading() {
    assertAsAlone(fleet("traefik"), query -> query.contains("a-b|") ? query + ")" : query);
    assertThat(queries).anyMatch(query -> query.contains("a-b|"));
  }

  @Test
  void aLoadIsAskedForOnlyAsItWasFound() {
    read(fleet("traefik").subList(0, 1), query -> query);

    assertThat(queries)
        .hasSize(2)
        .allSatisfy(query ->
            assertThat(query)
                .contains(",service=\"a-b\"")
                .doesNotContain("{service!~", "service=~", "traefik_service_", "histogram_"));
  }
}
