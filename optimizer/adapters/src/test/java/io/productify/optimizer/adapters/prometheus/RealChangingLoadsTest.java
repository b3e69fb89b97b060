package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.quality.LoadImputation;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.BeforeEach;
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
 * Loads of 100 requests a second, whose reporters come, go, change their names, or rest between
 * flushes.
 */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealChangingLoadsTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:07:00Z");
  private static final String NEW_NAME = "http_server_request_duration_seconds";
  private static final String OLD_NAME = "http_server_duration_milliseconds";

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;

  @Parameter Store store;

  private final Map<String, LoadImputation> known = new HashMap<>();
  private PrometheusMetricsSource source;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW);
    renamed(series);
    proxies(series);
    flushed(series);
    idle(series);
    series.series(
        OLD_NAME + "_count{job=brief,instance=i}",
        ago -> ago <= 240 ? 1e6 - 100.0 * ago : Double.NaN);
    series.to(prometheus);
    vertx = Vertx.vertx();
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  @BeforeEach
  void begin() {
    configure();
  }

  private void configure(String... matchers) {
    source = new PrometheusMetricsSource(vertx, settings(matchers), () -> {});
  }

  private static PrometheusSettings settings(String... matchers) {
    return new PrometheusSettings(
        new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
        new WindowSettings(15, 25, 3600),
        new SeriesSettings("app", List.of(matchers), Map.of(), Map.of()));
  }

  /** A pod serves 25 requests a second in 0.4 s, and a fifth of them fail. */
  private static void pod(RemoteWrite series, String name, String labels) {
    boolean old = name.equals(OLD_NAME);
    Map.of(200, 20, 500, 5)
        .forEach((code, rate) ->
            series.histogram(
                "%s{%s,%s=%d}"
                    .formatted(
                        name, labels, old ? "http_status_code" : "http_response_status_code", code),
                rate,
                old ? 400 : 0.4));
  }

  private static void renamed(RemoteWrite series) {
    for (int i = 0; i < 4; i++) {
      String pod = "instance=i%d,pod=p%1$d".formatted(i);
      pod(series, i == 0 ? NEW_NAME : OLD_NAME, "job=canary," + pod);
      pod(series, i == 0 ? OLD_NAME : NEW_NAME, "job=straggler," + pod);
      pod(series, OLD_NAME, "job=both," + pod);
      if (i < 2) {
        pod(series, NEW_NAME, "job=both," + pod);
      }
      pod(series, NEW_NAME, "job=twice," + pod);
      pod(series, OLD_NAME, "job=twice,instance=pushed" + i);
      series
          .counter(
              "http_requests_total{job=pods,app=relabelled,%s%s}"
                  .formatted(pod, i == 0 ? ",application=relabelled" : ""),
              25)
          .counter(
              "http_requests_total{job=pods,app=family,application=family,%s}".formatted(pod), 25)
          .counter(
              "http_requests_total{job=pods,app=family,application=sibling,instance=s%d,pod=s%1$d}"
                  .formatted(i),
              25)
          .counter(
              "traefik_service_requests_total{job=traefik,service=routers,%s}".formatted(pod), 25)
          .counter(
              "istio_requests_total{job=mesh,destination_workload=moving,reporter=destination,%s}"
                  .formatted(pod),
              25);
      if (i < 2) {
        series.counter(
            "traefik_router_requests_total{job=traefik,service=routers,%s}".formatted(pod), 25);
      }
      long replaced = 600 - 120L * i;
      pod(series.without(ago -> ago < replaced), OLD_NAME, "job=rolling," + pod);
      pod(
          series.without(ago -> ago > replaced),
          NEW_NAME,
          "job=rolling,instance=n%d,pod=n%1$d".formatted(i));
      series.without(ago -> false);
    }
    series.counter(
        "istio_requests_total{job=mesh,destination_workload=moving,reporter=waypoint,instance=w,pod=w}",
        100);
  }

  /** Two of four proxies go ten minutes before the end, and the load halves with them. */
  private static void proxies(RemoteWrite series) {
    for (String how : List.of("ended", "down", "stalled", "target-ended")) {
      for (int i = 0; i < 4; i++) {
        String labels = "job=traefik,instance=%s-%d}".formatted(how, i);
        LongPredicate gone = i < 2 ? ago -> false : ago -> ago < 600;
        series
            .without(how.equals("ended") || how.equals("down") ? ago -> false : gone)
            .series(
                "traefik_router_requests_total{service=%s,%s".formatted(how, labels),
                ago -> gone.test(ago) ? Double.NaN : 1e6 - 50 * ago)
            .without(how.equals("stalled") ? gone : ago -> false)
            .series(
                "up{" + labels, ago -> gone.test(ago) ? (how.equals("down") ? 0 : Double.NaN) : 1);
      }
    }
    series.without(ago -> false);
  }

  private static void flushed(RemoteWrite series) {
    for (int period : List.of(20, 60, 120)) {
      Map.of("UNSET", 80, "ERROR", 20)
          .forEach((status, rate) ->
              series.series(
                  "traces_span_metrics_calls_total{service_name=every-%d,span_kind=SPAN_KIND_SERVER,status_code=STATUS_CODE_%s}"
                      .formatted(period, status),
                  ago -> 1e6 - rate * (ago + 25 - (ago + 25) % period)));
    }
    for (int i = 0; i < 4; i++) {
      int phase = 10 * i;
      series.series(
          "pfy_total_requests{app=flushed,instance=i%d}".formatted(i),
          ago -> 1e6 - 25 * (ago + phase - (ago + phase) % 60));
    }
    series.scrapedEvery(60).counter("pfy_total_requests{app=seldom}", 100).scrapedEvery(15);
  }

  /** The replica that had requests was replaced by one that has only answered health checks. */
  private static void idle(RemoteWrite series) {
    for (String counter : List.of("pfy_total_requests", "http_request_duration_seconds_count")) {
      series
          .without(ago -> ago < 600)
          .counter(counter + "{app=idle,env=prod,instance=old,path=/api}", 5)
          .counter(counter + "{app=idle,env=prod,instance=old,path=/health}", 0.1)
          .counter(counter + "{app=lost,env=prod,instance=old,path=/api}", 5)
          .counter(counter + "{app=lost,env=prod,instance=old,path=/health}", 0.1)
          .without(ago -> ago > 600)
          .counter(counter + "{app=idle,env=prod,instance=new,path=/health}", 0.1)
          .without(ago -> false)
          .counter(counter + "{app=lost,env=staging,instance=other,path=/health}", 0.1);
    }
  }

  private static ScalingTarget target(String load) {
    NamedLoad named = NamedLoad.parse(load, "");
    return ScalingTarget.of(
        "web", new Identity(named.name(), "", "", Optional.of(named), List.of()), "");
  }

  private MetricsReading read(String load, int secondsAgo) {
    Outcomes.Query outcomes =
        new Outcomes.Query(15, OptionalDouble.empty(), 0, 0, 0, Optional.empty());
    return source
        .read(
            new MetricsQuery(
                target(load),
                4,
                NOW.minusSeconds(secondsAgo),
                MetricsSource.Size.REPORTED,
                false,
                Optional.of(outcomes)))
        .toCompletableFuture()
        .join();
  }

  private MetricsWindow whole(String load, int secondsAgo) {
    MetricsReading reading = read(load, secondsAgo);
    LoadImputation.Imputed imputed =
        known
            .getOrDefault(load, LoadImputation.NEW)
            .impute(reading.window(), reading.reporters().orElseThrow(), 4);
    known.put(load, imputed.next());
    return imputed.window();
  }

  private static double newest(MetricsWindow window) {
    return window.median(Series.REQUEST_RATE, 1).orElse(Double.NaN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"otel:canary", "otel:straggler", "otel:both", "otel:twice"})
  void eachReplicaCountsOnceUnderWhicheverNamesItHas(String load) {
    MetricsReading reading = read(load, 0);

    assertThat(newest(reading.window())).isCloseTo(100, within(1e-3));
    assertThat(reading.window().level(Series.RESPONSE_TIME).orElseThrow())
        .isCloseTo(0.4, within(1e-3));
    assertThat(reading.reporters().orElseThrow().counts()).endsWith(4);
    assertThat(reading.outcomes().orElseThrow().rates().answered()).isCloseTo(80, within(1e-3));
    assertThat(reading.outcomes().orElseThrow().rates().failed()).isCloseTo(20, within(1e-3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http:relabelled", "http:family", "traefik:routers", "istio:moving"})
  void neitherASiblingNorASecondPlaceOfCountingAddsToTheLoad(String load) {
    assertThat(newest(read(load, 0).window())).isCloseTo(100, within(1e-3));
  }

  /** It has no sample at any quarter of an hour. */
  @Test
  void theHistoryOfADayHasALoadThatIsFourMinutesOld() {
    MetricsWindow history =
        source
            .history(target("otel:brief"), TimeGrid.endingAt(NOW, 60, 1500))
            .toCompletableFuture()
            .join();

    assertThat(newest(history)).isCloseTo(100, within(1e-3));
  }

  @Test
  void aRolloutThatRenamesTheMetricIsFollowedAlsoInABatch() {
    for (int ago = 720; ago >= 0; ago -= 15) {
      whole("otel:straggler", ago);
      whole("otel:twice", ago);
      assertThat(newest(whole("otel:rolling", ago))).as("%d s ago", ago).isBetween(99.0, 126.0);
    }

    assertThat(whole("otel:rolling", 0).quality().doubt()).isEmpty();
    assertThat(newest(whole("otel:rolling", 0))).isCloseTo(100, within(1e-3));
  }

  @ParameterizedTest
  @CsvSource({"ended, 690", "ended, 0", "target-ended, 0"})
  void proxiesThatHaveEndedLeaveNoDoubtAlsoAfterARestart(String how, int firstSecondsAgo) {
    for (int ago = firstSecondsAgo; ago >= 0; ago -= 30) {
      MetricsWindow window = whole("traefik:" + how, ago);
      assertThat(window.quality().doubt()).as("%d s ago", ago).isEmpty();
    }

    assertThat(newest(whole("traefik:" + how, 0))).isCloseTo(100, within(1e-3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"down", "stalled"})
  void proxiesThatCannotBeScrapedAreStillMissed(String how) {
    MetricsWindow window = whole("traefik:" + how, 0);

    assertThat(window.quality().doubt()).hasValue("2 of 4 proxies are measured");
    assertThat(newest(window)).isCloseTo(200, within(1e-3));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spanmetrics:every-20",
        "spanmetrics:every-60",
        "spanmetrics:every-120",
        "default:flushed",
        "default:seldom"
      })
  void aSteadyLoadIsSteadyInAnyRhythm(String load) {
    for (int ago = 135; ago >= 0; ago -= 15) {
      MetricsReading reading = read(load, ago);
      assertThat(newest(reading.window())).as("%d s ago", ago).isCloseTo(100, within(1e-3));
      assertThat(reading.outcomes().isPresent()).isEqualTo(load.startsWith("span"));
      reading
          .outcomes()
          .ifPresent(counted -> assertThat(counted.rates().failed()).isCloseTo(20, within(1e-3)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "spanmetrics:every-60, 60",
    "spanmetrics:every-120, 120",
    "default:flushed, 60",
    "default:seldom, 60"
  })
  void theCommandsFindTheSameRhythm(String load, int seconds) {
    for (int step : List.of(15, 300)) {
      MetricsWindow history =
          source
              .history(target(load), TimeGrid.endingAt(NOW, step, 4))
              .toCompletableFuture()
              .join();
      assertThat(history.column(Series.REQUEST_RATE).orElseThrow())
          .containsOnly(new double[] {100}, within(1e-3));
    }
    try (PrometheusLoads loads = new PrometheusLoads(vertx, settings())) {
      FoundLoad found =
          loads.find(NOW).toCompletableFuture().join().stream()
              .filter(each -> each.load().text().equals(load))
              .findAny()
              .orElseThrow();
      assertThat(found.scrapeIntervalSeconds()).hasValue(seconds);
      assertThat(found.requestsPerSecond()).isCloseTo(100, within(1e-3));
    }
  }

  @ParameterizedTest
  @CsvSource({"default:idle, path!=/health", "http:idle, path!=/health", "http:idle, path=~/api.*"})
  void aReplicaThatHasOnlyAnsweredHealthChecksHasNoLoad(String load, String matcher) {
    configure("env=prod", matcher);

    assertThat(newest(read(load, 0).window())).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "default:idle, env=prod, path=~/apo.*",
    "http:idle, env=prd, path!=/health",
    "default:lost, env=prod, path!=/health",
    "http:lost, env!=staging, path!=/health"
  })
  void aMisspeltMatcherOrTheReplicaOfAnotherEnvironmentLeavesTheLoadMissing(
      String load, String scope, String matcher) {
    configure(scope, matcher);

    assertThat(newest(read(load, 0).window())).isNaN();
  }

  @Test
  void aMisspeltLoadGetsTheNearestName() {
    assertThat(read("otel:canray", 0).search().orElseThrow().remedy())
        .startsWith("did you mean \"canary\"?");
    assertThat(read("otel:xyz", 0).search().orElseThrow().remedy()).doesNotContain("did you mean");
  }
}
