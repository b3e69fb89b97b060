package io.productify.optimizer.adapters.prometheus;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.ReadLimits;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.PlayedTimers;
import io.productify.optimizer.time.VirtualScheduler;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrometheusMetricsSourceTest {

  /** The last four points of a 15 second grid are 15, 30, 45 and 60 seconds after T0. */
  private static final long T0 = 1_700_000_040 - 60;

  private static final Instant NOW = Instant.ofEpochSecond(T0 + 67);
  private static final String SECRET = "s3cr3t-t0ken";
  private static final ScalingTarget TARGET = new ScalingTarget("web", "shop", "server");

  private static Vertx vertx;
  private final AtomicInteger answered = new AtomicInteger();
  private FakePrometheus prometheus;

  @BeforeAll
  static void openVertx() {
    vertx = Vertx.vertx();
  }

  @AfterAll
  static void closeVertx() {
    vertx.closeAndAwait();
  }

  @BeforeEach
  void open() {
    prometheus = new FakePrometheus("");
  }

  @AfterEach
  void close() {
    prometheus.close();
  }

  private static PrometheusSettings settings(String url, Access access, SeriesSettings series) {
    return new PrometheusSettings(
        new Endpoint(url, Await.LIMIT_MILLIS, Optional.empty(), access),
        new WindowSettings(15, 1, 0),
        series);
  }

  private PrometheusSettings impatient() {
    return new PrometheusSettings(
        new Endpoint(prometheus.url(), 400, Optional.empty(), Access.open()),
        new WindowSettings(15, 1, 0),
        SeriesSettings.defaults());
  }

  private PrometheusMetricsSource source() {
    return source(settings(prometheus.url(), Access.open(), SeriesSettings.defaults()));
  }

  private PrometheusMetricsSource source(PrometheusSettings settings) {
    return new PrometheusMetricsSource(vertx, settings, answered::incrementAndGet);
  }

  private static MetricsReading read(PrometheusMetricsSource source) {
    try (source) {
      return source.read(new MetricsQuery(TARGET, 1, NOW)).toCompletableFuture().join();
    }
  }

  private MetricsUnavailableException failure() {
    return failure(settings(prometheus.url(), Access.open(), SeriesSettings.defaults()));
  }

  private MetricsUnavailableException failure(PrometheusSettings settings) {
    try {
      read(source(settings));
    } catch (CompletionException e) {
      if (e.getCause() instanceof MetricsUnavailableException unavailable) {
        return unavailable;
      }
      throw e;
    }
    throw new AssertionError("the reading must fail");
  }

  private static String at(int seconds, String value) {
    return "[%d,%s]".formatted(T0 + seconds, value);
  }

  private double[] rate(String... samples) {
    prometheus.load("pfy_total_requests", String.join(",", samples));
    return read(source()).window().column(Series.REQUEST_RATE).orElseThrow();
  }

  @Test
  void readsEverySeriesAndTheAllocation() {
    prometheus.load("pfy_total_requests", at(15, "\"7\"") + "," + at(60, "\"8.5\""));
    prometheus.load("pfy_response_time_seconds_sum", at(60, "\"3\""));
    prometheus.load("pfy_response_time_seconds_count", at(60, "\"12\""));
    prometheus.load("pfy_executor_queue_all_total", at(60, "\"1\""));
    prometheus.load("pfy_executor_queue_processed_total", at(60, "\"2\""));
    prometheus.load("pfy_executor_queue_waiting", at(60, "\"3\""));
    prometheus.load("pfy_executor_queue_process_time_seconds_sum", at(60, "\"10\""));
    prometheus.load("pfy_executor_queue_process_time_seconds_count", at(60, "\"4\""));
    prometheus.load("pfy_authentication_awaiting_users", at(60, "\"5\""));
    prometheus.load("pfy_activator_pending_requests", at(60, "\"6\""));
    prometheus.allocations(MetricNames.ALLOCS_CPU_ALLOCATED, 500);
    prometheus.allocations(MetricNames.ALLOCS_MEMORY_ALLOCATED, 1024);

    MetricsReading reading = read(source());

    assertThat(reading.window().grid()).isEqualTo(new TimeGrid(T0 + 15, 15, 4));
    assertThat(reading.window().column(Series.REQUEST_RATE).orElseThrow())
        .containsExactly(7, Double.NaN, Double.NaN, 8.5);
    assertThat(reading.window().level(Series.RESPONSE_TIME)).hasValue(0.25);
    assertThat(reading.window().level(Series.QUEUE_ARRIVAL_RATE)).hasValue(1.0);
    assertThat(reading.window().level(Series.QUEUE_PROCESSED_RATE)).hasValue(2.0);
    assertThat(reading.window().level(Series.QUEUE_WAITING)).hasValue(3.0);
    assertThat(reading.window().level(Series.QUEUE_PROCESS_TIME)).hasValue(2.5);
    assertThat(reading.window().level(Series.AUTHENTICATION_AWAITING_USERS)).hasValue(5.0);
    assertThat(reading.window().level(Series.ACTIVATOR_PENDING_REQUESTS)).hasValue(6.0);
    assertThat(reading.allocation()).hasValue(new Allocation(500, 1024));
    assertThat(answered).hasValue(2);
  }

  @Test
  void loadIsUnavailableWhileTheClockIsBehindWhatWasRead() {
    prometheus.load("pfy_total_requests", at(15, "\"7\"") + "," + at(60, "\"8.5\""));
    prometheus.allocations(MetricNames.ALLOCS_CPU_ALLOCATED, 500);
    prometheus.allocations(MetricNames.ALLOCS_MEMORY_ALLOCATED, 1024);
    try (PrometheusMetricsSource source = source()) {
      source.read(new MetricsQuery(TARGET, 1, NOW)).toCompletableFuture().join();
      assertThatThrownBy(() ->
              source
                  .read(new MetricsQuery(TARGET, 1, NOW.minusSeconds(120)))
                  .toCompletableFuture()
                  .join())
          .hasCauseInstanceOf(MetricsUnavailableException.class)
          .hasMessageContaining("clock");
      assertThat(source.read(new MetricsQuery(TARGET, 1, NOW)).toCompletableFuture().join())
          .isNotNull();
    }
  }

  @Test
  void asksOnlyForTheLoadIfTheCallerKnowsTheAllocation() {
    prometheus.load("pfy_total_requests", at(60, "\"8.5\""));
    try (PrometheusMetricsSource source = source()) {
      MetricsQuery query = new MetricsQuery(TARGET, 1, NOW, MetricsSource.Size.REPORTED, false);
      source.read(query).toCompletableFuture().join();
      prometheus.server.resetRequests();
      source.read(query).toCompletableFuture().join();
    }
    assertThat(prometheus.requests()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"99, false", "100, true"})
  void onlyLongAnswersMayBeCompressed(int points, boolean compressed) {
    try (PrometheusMetricsSource source = source()) {
      source.history(TARGET, new TimeGrid(T0, 15, points)).toCompletableFuture().join();
    }
    assertThat(historyRequest().getHeader("Accept-Encoding").contains("gzip"))
        .isEqualTo(compressed);
  }

  @Test
  void anEmptyAnswerIsAnAbsentSeries() {
    MetricsReading reading = read(source());
    assertThat(reading.window().present()).isEmpty();
    assertThat(reading.allocation()).isEmpty();
  }

  @Test
  void theMeanOfNothingIsMissing() {
    prometheus.load("pfy_response_time_seconds_sum", at(45, "\"0\"") + "," + at(60, "\"1\""));
    prometheus.load("pfy_response_time_seconds_count", at(45, "\"0\"") + "," + at(60, "\"4\""));
    assertThat(read(source()).window().column(Series.RESPONSE_TIME).orElseThrow())
        .containsExactly(Double.NaN, Double.NaN, Double.NaN, 0.25);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"NaN\"", "\"+Inf\"", "\"-Inf\"", "null"})
  void aValueThatIsNoNumberIsMissing(String value) {
    assertThat(rate(at(30, "\"4\""), at(45, value)))
        .containsExactly(Double.NaN, 4, Double.NaN, Double.NaN);
  }

  @Test
  void aZeroIsNotMissing() {
    assertThat(rate(at(30, "\"0\""))).containsExactly(Double.NaN, 0, Double.NaN, Double.NaN);
  }

  @Test
  void restoresTheOrderOfSamples() {
    assertThat(rate(at(60, "\"4\""), at(15, "\"1\""), at(45, "\"3\""), at(30, "\"2\"")))
        .containsExactly(1, 2, 3, 4);
  }

  @Test
  void movesSamplesToTheNearestPointAndDropsThoseOutside() {
    assertThat(
            rate(
                at(0, "\"9\""), at(21, "\"1\""), at(23, "\"2\""), at(46, "\"3\""), at(90, "\"9\"")))
        .containsExactly(1, 2, 3, Double.NaN);
  }

  @Test
  void sumsSeveralSeriesOfOneApplication() {
    prometheus.load(
        "pfy_total_requests",
        at(15, "\"1\"") + "," + at(30, "\"1\"") + "," + at(45, "\"1\"") + "," + at(60, "\"1\""),
        at(30, "\"2\"") + "," + at(60, "\"2\""));
    assertThat(read(source()).window().column(Series.REQUEST_RATE).orElseThrow())
        .as("a gap in one part is a gap in the sum; before its first sample it adds nothing")
        .containsExactly(1, 3, Double.NaN, 3);
  }

  @Test
  void usesDataThatComesWithWarnings() {
    String body = FakePrometheus.matrix(at(60, "\"5\""));
    prometheus.load(
        "pfy_total_requests",
        okJson(body.replace("\"success\"", "\"success\",\"warnings\":[\"one store is down\"]")));
    assertThat(read(source()).window().level(Series.REQUEST_RATE)).hasValue(5.0);
  }

  @ParameterizedTest
  @CsvSource({"500, 505, 502.5", "500, 800, 650"})
  void takesTheMedianOfAllocations(double one, double other, double median) {
    prometheus.allocations(MetricNames.ALLOCS_CPU_ALLOCATED, one, other);
    prometheus.allocations(MetricNames.ALLOCS_MEMORY_ALLOCATED, 64, 64, 128);
    assertThat(read(source()).allocation()).hasValue(new Allocation(median, 64));
  }

  @Test
  void anAllocationNeedsBothSizes() {
    prometheus.allocations(MetricNames.ALLOCS_CPU_ALLOCATED, 500);
    assertThat(read(source()).allocation()).isEmpty();
  }

  @Test
  void anAddressWhereNothingListensIsUnavailable() {
    String url = prometheus.url();
    prometheus.close();
    MetricsUnavailableException failure =
        failure(settings(url, Access.open(), SeriesSettings.defaults()));
    assertThat(failure)
        .hasMessageStartingWith(
            "Prometheus cannot be reached, asked for pfy_total_requests; nothing responds there");
    assertThat(failure.series()).hasSize(12).contains(MetricNames.ALLOCS_MEMORY_ALLOCATED);
    assertThat(answered).hasValue(0);
  }

  @Test
  void anAnswerThatNeverComesIsUnavailableAtTheTimeLimit() {
    prometheus.everything(aResponse().withFixedDelay(2 * Await.LIMIT_MILLIS));
    PlayedTimers timers = new PlayedTimers();
    QueryApi.Connector connector =
        new QueryApi.Connector(
            endpoint -> new PrometheusClient(vertx, endpoint, () -> {}, timers),
            SystemScheduler.DEFAULT);
    PrometheusSettings settings =
        settings(prometheus.url(), Access.open(), SeriesSettings.defaults());
    try (PrometheusMetricsSource source =
        new PrometheusMetricsSource(connector, settings, SignalSettings.defaults())) {
      for (CompletionStage<?> read :
          List.of(
              source.read(new MetricsQuery(TARGET, 1, NOW)),
              CompletableFuture.supplyAsync(() -> history(source)))) {
        assertThatThrownBy(() -> timers.expireUntil(Await.LIMIT, read))
            .cause()
            .isInstanceOf(MetricsUnavailableException.class)
            .hasMessageStartingWith("Prometheus did not respond within 300000 ms");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "500 | status 500",
        "503 | status 503",
        "422 | status 422, the query is invalid there or too large",
        "204 | status 204"
      })
  void anyOtherStatusIsUnavailable(int status, String why) {
    prometheus.everything(FakePrometheus.status(status).withBody(SECRET));
    assertThat(failure())
        .hasMessage("Prometheus does not respond to the query for pfy_total_requests: " + why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "<html>s3cr3t-t0ken</html>                                     | returns a web page",
        "{\"status\":\"success\",\"data\":{\"resultType\":\"matr       | not JSON, or is cut short",
        "``                                                            | not JSON, or is cut short",
        "[]                                                            | not JSON, or is cut short",
        "{\"status\":\"error\",\"error\":\"s3cr3t-t0ken\"}             | does not say success",
        "{\"status\":\"success\"}                                      | data is missing",
        "{\"status\":\"success\",\"data\":{\"resultType\":\"scalar\"}} | type is not matrix",
        "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\"}} | result is missing"
      })
  void aBodyThatIsNoAnswerIsUnavailable(String body, String why) {
    prometheus.load("pfy_total_requests", okJson(body));
    MetricsUnavailableException failure = failure();
    assertThat(failure).hasMessageContaining(why);
    assertThat(failure.series()).contains("pfy_total_requests");
    for (Throwable t = failure; t != null; t = t.getCause()) {
      assertThat(t).message().doesNotContain(SECRET);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[1700000000]",
        "[1700000000,\"1\",\"2\"]",
        "[\"1700000000\",\"1\"]",
        "[1700000000,1]",
        "[1700000000,\"one\"]",
        "7"
      })
  void anInvalidSampleIsUnavailable(String sample) {
    prometheus.load("pfy_total_requests", sample);
    assertThat(failure().series()).contains("pfy_total_requests");
  }

  @Test
  void sendsCredentialsAndHeadersUnderAPrefix() {
    try (FakePrometheus prefixed = new FakePrometheus("/prometheus/api")) {
      Access bearer = Access.bearer(SECRET, Map.of("X-Scope-OrgID", "team-1"));
      prefixed.load("pfy_total_requests", at(60, "\"5\""));
      read(source(settings(prefixed.url() + "/", bearer, SeriesSettings.defaults())));
      assertThat(prefixed.requests())
          .hasSize(2)
          .allMatch(request -> "Bearer s3cr3t-t0ken".equals(request.getHeader("Authorization")))
          .allMatch(request -> "team-1".equals(request.getHeader("X-Scope-OrgID")));
    }
  }

  @Test
  void sendsUserAndPassword() {
    Access basic = Access.basic("sre", "pä", Map.of());
    read(source(settings(prometheus.url(), basic, SeriesSettings.defaults())));
    // printf 'sre:pä' | base64
    assertThat(prometheus.requests())
        .allMatch(request -> "Basic c3JlOnDDpA==".equals(request.getHeader("Authorization")));
  }

  @Test
  void alignsTheRangeToTheStep() {
    read(source());
    List<String> ranges =
        prometheus.requests().stream()
            .filter(request -> request.getUrl().startsWith(FakePrometheus.RANGE))
            .map(request ->
                request.queryParameter("start").firstValue()
                    + " "
                    + request.queryParameter("end").firstValue()
                    + " "
                    + request.queryParameter("step").firstValue())
            .distinct()
            .toList();
    assertThat(ranges).containsExactly((T0 + 15) + " " + (T0 + 60) + " 15");
  }

  @Test
  void anOffsetReadsAnEarlierWindow() {
    PrometheusSettings plain = settings(prometheus.url(), Access.open(), SeriesSettings.defaults());
    ReadLimits late = new ReadLimits(Await.LIMIT_MILLIS, 30, 10);
    assertThat(
            read(source(
                    new PrometheusSettings(plain.endpoint(), plain.window(), plain.series(), late)))
                .window()
                .grid()
                .endEpochSecond())
        .isEqualTo(T0 + 30);
  }

  @Test
  void loadAllocationsAndSignalsTakeTwoQueries() {
    try (PrometheusMetricsSource source = source()) {
      MetricsQuery query = new MetricsQuery(TARGET, 1, NOW, MetricsSource.Size.OPTIONAL, true);
      assertThat(source.read(query).toCompletableFuture().join().signals()).isPresent();
    }
    assertThat(prometheus.requests()).hasSize(2);
  }

  static Stream<ResponseDefinitionBuilder> answersToATooLargeQuery() {
    return Stream.of(
        aResponse().withStatus(422), aResponse().withFixedDelay(2 * Await.LIMIT_MILLIS));
  }

  /** The window has 480 points: 20 for the plan, then 240 and 220 in the background. */
  @ParameterizedTest
  @MethodSource("answersToATooLargeQuery")
  void aWindowThatIsTooMuchForTheStoreIsReadInParts(ResponseDefinitionBuilder whole)
      throws InterruptedException {
    prometheus.load("pfy_total_requests", at(-6000, "\"3\"") + "," + at(60, "\"5\""));
    prometheus.server.stubFor(
        get(urlPathEqualTo(FakePrometheus.RANGE))
            .withQueryParam("start", equalTo("" + (T0 + 60 - 479 * 15)))
            .withQueryParam("end", equalTo("" + (T0 + 60)))
            .willReturn(whole));
    PrometheusSettings hours =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 120, 600),
            SeriesSettings.defaults());
    VirtualScheduler time = new VirtualScheduler(NOW);
    QueryApi.Connector connector =
        new QueryApi.Connector(QueryApi.Connector.http(vertx, () -> {})::open, time);
    try (PrometheusMetricsSource source =
        new PrometheusMetricsSource(connector, hours, SignalSettings.defaults())) {
      Supplier<CompletableFuture<Double>> level =
          () ->
              source
                  .read(new MetricsQuery(TARGET, 1, NOW))
                  .thenApply(read -> read.window().level(Series.REQUEST_RATE).orElseThrow())
                  .toCompletableFuture();
      CompletableFuture<Double> first = level.get();
      if (whole.build().getFixedDelayMilliseconds() != null) {
        time.spend(Await.LIMIT.dividedBy(2));
      }
      assertThat(first.join()).isEqualTo(5);
      RealPrometheus.await("the oldest part is known", () -> level.get().join() == 4);
    }
  }

  @Test
  void aHistoryHasItsOwnTimeLimit() {
    prometheus.everything(okJson(FakePrometheus.matrix(at(300, "\"2\""))).withFixedDelay(600));
    PrometheusSettings plain = impatient();
    try (PrometheusMetricsSource source =
        source(
            new PrometheusSettings(
                plain.endpoint(),
                plain.window(),
                plain.series(),
                new ReadLimits(Await.LIMIT_MILLIS, 0, 10)))) {
      assertThat(history(source)).containsExactly(Double.NaN, 2, Double.NaN);
    }
  }

  @Test
  void historyIsTheRateOverEachOfItsSteps() {
    TimeGrid grid = new TimeGrid(T0, 300, 3);
    prometheus.load("pfy_total_requests", at(0, "\"2\"") + "," + at(600, "\"4\""));
    try (PrometheusMetricsSource source = source()) {
      assertThat(
              source
                  .history(TARGET, grid)
                  .toCompletableFuture()
                  .join()
                  .column(Series.REQUEST_RATE)
                  .orElseThrow())
          .containsExactly(2, Double.NaN, 4);
    }
    assertThat(historyRequest().queryParameter("query").firstValue())
        .startsWith(
            "sum by (app) (max without (job,prometheus,prometheus_replica,replica) (rate(pfy_total_requests{app=~\"shop\"}[300s])))");
  }

  /** Returns the only range query; a query for the counters may follow it. */
  private LoggedRequest historyRequest() {
    List<LoggedRequest> ranges =
        prometheus.requests().stream()
            .filter(request -> request.getUrl().startsWith(FakePrometheus.RANGE))
            .toList();
    assertThat(ranges).hasSize(1);
    return ranges.get(0);
  }

  @Test
  void historyIsTheSumOfAliasesThatMatchTheConditions() {
    prometheus.load("pfy_total_requests", at(300, "\"2\""), at(300, "\"3\""));
    SeriesSettings series =
        new SeriesSettings(
            "app", List.of("env=prod"), Map.of(), Map.of("shop", List.of("shop.old")));
    try (PrometheusMetricsSource source =
        source(settings(prometheus.url(), Access.open(), series))) {
      assertThat(history(source)).containsExactly(Double.NaN, 5, Double.NaN);
    }
    assertThat(historyRequest().queryParameter("query").firstValue())
        .startsWith(
            "sum by (app)"
                + " (max without (job,prometheus,prometheus_replica,replica) (rate(pfy_total_requests{app=~\"shop|shop\\\\.old\",env=\"prod\"}[300s])))");
  }

  /** A rate over less than two scrapes has no samples. */
  @ParameterizedTest(name = "a step of {0} s takes the rate over {1} s")
  @CsvSource({"10, 30", "30, 30", "31, 31", "3600, 3600"})
  void theRateOfAHistoryHoldsItsStepAndTwoScrapes(int step, int rateSeconds) {
    try (PrometheusMetricsSource source = source()) {
      assertThat(source.history(TARGET, new TimeGrid(T0, step, 3)).toCompletableFuture().join())
          .isNotNull();
    }
    assertThat(historyRequest().queryParameter("query").firstValue())
        .contains("[" + rateSeconds + "s]))) or ");
    assertThat(historyRequest().queryParameter("step").firstValue()).isEqualTo("" + step);
  }

  @Test
  void aHistoryWithoutSamplesIsAbsent() {
    try (PrometheusMetricsSource source = source()) {
      assertThat(
              source
                  .history(TARGET, new TimeGrid(T0, 300, 3))
                  .toCompletableFuture()
                  .join()
                  .present())
          .isEmpty();
    }
  }

  private static double[] history(PrometheusMetricsSource source) {
    return source
        .history(TARGET, new TimeGrid(T0, 300, 3))
        .toCompletableFuture()
        .join()
        .column(Series.REQUEST_RATE)
        .orElseThrow();
  }

  @Test
  void pingsWithAConstant() {
    try (PrometheusMetricsSource source = source()) {
      assertThat(source.ping(NOW).toCompletableFuture().join()).isTrue();
      assertThat(answered).hasValue(1);
      prometheus.everything(aResponse().withStatus(500));
      assertThat(source.ping(NOW).toCompletableFuture().join()).isFalse();
      assertThat(answered).hasValue(1);
    }
  }

  static Stream<Arguments> faultsOfAHistory() {
    return Stream.of(
        Arguments.of("status 503", aResponse().withStatus(503)),
        Arguments.of("cut short", okJson("{\"status\":\"success\",\"data\":{\"resultTy")),
        Arguments.of("cut short", okJson("")),
        Arguments.of("a web page", aResponse().withBody("<html>proxy</html>")),
        Arguments.of("redirects", aResponse().withStatus(302).withHeader("Location", "/login")),
        Arguments.of(
            "does not say success",
            okJson("{\"status\":\"error\",\"error\":\"exceeded maximum resolution\"}")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("faultsOfAHistory")
  void aFailureOfHistoryIsUnavailable(String why, ResponseDefinitionBuilder fault) {
    prometheus.everything(fault);
    try (PrometheusMetricsSource source = source()) {
      assertThatThrownBy(() -> history(source))
          .hasCauseInstanceOf(MetricsUnavailableException.class)
          .hasMessageContaining(why);
    }
  }

  private static String with(String body, String field) {
    return body.replace("\"success\"", "\"success\"," + field);
  }

  private Optional<String> doubtOfLoad(String field) {
    prometheus.load(
        "pfy_total_requests", okJson(with(FakePrometheus.matrix(at(60, "\"5\"")), field)));
    return read(source()).window().quality().doubt();
  }

  @Test
  void anAnswerInPartPutsTheReadingInDoubt() {
    assertThat(doubtOfLoad("\"warnings\":[\"one store is down\"]")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"warnings\":[]",
        "\"warnings\":[\"PromQL info: metric might not be a counter\"]",
        "\"infos\":[\"PromQL info: metric might not be a counter\"]"
      })
  void remarksOnTheQueryAreNoDoubt(String field) {
    assertThat(doubtOfLoad(field)).isEmpty();
  }

  @Test
  void allocationsInPartPutTheReadingInDoubtToo() {
    prometheus.load("pfy_total_requests", at(60, "\"5\""));
    prometheus.server.stubFor(
        get(urlPathEqualTo(FakePrometheus.INSTANT))
            .willReturn(
                okJson(
                    "{\"status\":\"success\",\"warnings\":[\"one store is down\"],"
                        + "\"data\":{\"resultType\":\"vector\",\"result\":[]}}")));
    assertThat(read(source()).window().quality().doubt()).isPresent();
  }

  @Test
  void aHistoryInPartIsNotRead() {
    prometheus.load(
        "pfy_total_requests",
        okJson(with(FakePrometheus.matrix(at(60, "\"5\"")), "\"warnings\":[\"a store is down\"]")));
    assertThatThrownBy(
            () -> source().history(TARGET, new TimeGrid(T0, 300, 2)).toCompletableFuture().join())
        .hasCauseInstanceOf(MetricsUnavailableException.class);
  }

  @Test
  void aQueryIsSentByItsSubscriptionAndNotWhenItIsWritten() {
    try (QueryApi client =
        new PrometheusClient(
            vertx,
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            () -> {})) {
      Uni<PrometheusAnswer> range = client.range(List.of("up"), "up", new TimeGrid(T0, 15, 2));
      range.await().indefinitely();
      range.await().indefinitely();

      prometheus.server.verify(2, getRequestedFor(urlPathEqualTo(FakePrometheus.RANGE)));
    }
  }
}
