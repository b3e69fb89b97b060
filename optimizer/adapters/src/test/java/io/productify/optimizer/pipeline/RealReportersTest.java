package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.quality.LoadImputation;
import io.productify.optimizer.load.source.NamedLoad;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/** Seven reporters count 10 requests a second each, and Prometheus lacks samples of three. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealReportersTest {

  @Parameter Store store;

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;

  private PrometheusMetricsSource source;
  private final Map<String, LoadImputation> known = new HashMap<>();

  @BeforeEach
  void begin() {
    source =
        SimulatedService.source(
            prometheus,
            vertx,
            new SeriesSettings("app", List.of(), Map.of(), Map.of("blue", List.of("green"))));
  }

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW);
    seven(series, "http_requests_total{app=lost", 10, ago -> ago < 360);
    seven(series, "pfy_total_requests{app=lost", 10, ago -> ago < 360);
    seven(series, "http_requests_total{app=late", 10, ago -> ago == 0);
    seven(series, "http_requests_total{app=once", 10, ago -> ago == 15);
    seven(series, "http_requests_total{app=back", 10, ago -> ago > 60 && ago < 360);
    seven(series, "http_requests_total{app=idle", 0, ago -> ago < 360);
    seven(series, "traefik_router_requests_total{service=lost", 10, ago -> ago < 360);
    seven(series, "traefik_router_requests_total{service=removed", 10, ago -> ago < 900);
    series
        .without(ago -> ago > 900)
        .counter("traefik_router_requests_total{service=removed,instance=i6,code=201}", 30);
    seven(series, "traefik_router_requests_total{service=long", 10, ago -> ago < 900);
    series.without(ago -> false).counter("http_requests_total{app=reset,instance=sound}", 60);
    for (int ago = 900; ago >= 0; ago -= 15) {
      series.sample(
          "http_requests_total{app=reset,instance=i0}",
          -ago,
          1e7 - 10 * ago - (ago == 15 ? 151 : 0));
    }
    seven(series, "http_requests_total{app=grown", 10, ago -> ago < 360);
    for (int i = 7; i < 10; i++) {
      series
          .without(ago -> ago > 60)
          .counter("http_requests_total{app=grown,instance=i" + i + "}", 10);
    }
    for (int ago = 900; ago >= 0; ago -= 15) {
      for (int i = 0; i < 5; i++) {
        series.sample(
            "http_requests_total{app=fallen,instance=i" + i + "}",
            -ago,
            1e6 - 10 * ago - 8 * Math.max(0, ago - 120));
      }
    }
    series.without(ago -> ago < 120).counter("pfy_total_requests{app=blue}", 70);
    series.without(ago -> ago > 90).counter("pfy_total_requests{app=green}", 140);
    for (int i = 0; i < 5; i++) {
      // The fifth replica takes its share, and its first rate comes while two others are late.
      for (int ago = i < 4 ? 900 : 30; ago >= (i < 2 ? 30 : 0); ago -= 15) {
        series.sample(
            "http_requests_total{app=joined,instance=i" + i + "}",
            -ago - 1,
            1e6 - 8 * ago - 2 * Math.max(0, ago - 45));
      }
      long age = i < 4 ? 1800 : 150;
      series
          .without(ago -> ago > age || (ago > 0 && ago < 90))
          .counter("http_requests_total{app=outage,instance=i" + i + "}", 10);
    }
    series.without(ago -> false).counter("http_requests_total{app=mixed,instance=a}", 10);
    series.scrapedEvery(60).counter("http_requests_total{app=mixed,instance=b}", 10);
    series.scrapedEvery(15);
    for (String state : List.of("down", "ended", "beside")) {
      String lost = "{job=%s,instance=a}".formatted(state);
      series.without(ago -> false).counter("own_total{job=%s,instance=b}".formatted(state), 10);
      if (!state.equals("beside")) {
        series.sample("own_total" + lost, -1200, 100);
      }
      series.sample("up" + lost, state.equals("ended") ? -1200 : 0, 0);
    }
    series.to(prometheus);
    vertx = Vertx.vertx();
  }

  private static void seven(RemoteWrite series, String start, double each, LongPredicate lost) {
    for (int i = 0; i < 7; i++) {
      series.without(i < 3 ? lost : ago -> false).counter(start + ",instance=i" + i + "}", each);
    }
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private MetricsReading reading(String load, int replicas, int secondsAgo) {
    Identity identity =
        new Identity(
            "shop",
            "",
            "",
            Optional.of(
                load.contains("(") ? NamedLoad.parse("query", load) : NamedLoad.parse(load, "")),
            List.of());
    MetricsQuery query =
        new MetricsQuery(
            ScalingTarget.of("web", identity, ""), replicas, NOW.minusSeconds(secondsAgo));
    return source.read(query).toCompletableFuture().join();
  }

  private MetricsWindow read(String load, int replicas, int secondsAgo) {
    MetricsReading reading = reading(load, replicas, secondsAgo);
    LoadImputation.Imputed imputed =
        known
            .getOrDefault(load, LoadImputation.NEW)
            .impute(reading.window(), reading.reporters().orElseThrow(), replicas);
    known.put(load, imputed.next());
    return imputed.window();
  }

  private static double newest(MetricsWindow window) {
    double[] filled = MetricsWindow.filled(window.column(Series.REQUEST_RATE).orElseThrow());
    return filled[filled.length - 1];
  }

  @ParameterizedTest
  @ValueSource(strings = {"http:lost", "default:lost"})
  void replicasThatRunAndAreNotScrapedPutTheLoadInDoubtAlsoAfterARestart(String load) {
    assertThat(read(load, 7, 0).quality().doubt()).hasValue("4 of 7 replicas are measured");
  }

  @ParameterizedTest
  @CsvSource({"down, a scrape target of the query is down", "ended,", "beside,"})
  void aQueryIsInDoubtWhileOneOfItsTargetsIsDown(String job, String doubt) {
    MetricsWindow window = read("sum(rate(own_total{job=\"%s\"}[1m]))".formatted(job), 2, 0);

    assertThat(newest(window)).isCloseTo(10, within(1e-4));
    assertThat(window.quality().doubt().orElse(null)).isEqualTo(doubt);
  }

  @Test
  void noReadingOfALossIsBothLowAndTrusted() {
    for (int ago = 420; ago >= 0; ago -= 15) {
      MetricsWindow window = read("http:lost", 7, ago);
      assertThat(window.quality().doubt().isPresent() || newest(window) > 69.9)
          .as("%d s ago", ago)
          .isTrue();
    }
  }

  @Test
  void replicasThatWereRemovedAreNotMissing() {
    for (int ago = 420; ago >= 0; ago -= 15) {
      MetricsWindow window = read("http:lost", ago > 345 ? 7 : 4, ago);
      assertThat(window.quality().doubt()).as("%d s ago", ago).isEmpty();
    }
    assertThat(newest(read("http:lost", 4, 0))).isCloseTo(40, within(1e-4));
  }

  @Test
  void newReplicasDoNotStandInForMissingOnes() {
    read("http:grown", 7, 120);
    assertThat(read("http:grown", 10, 0).quality().doubt())
        .hasValue("7 of 10 replicas are measured");
  }

  /** Five reporters fall from 18 to 10 requests a second, as they do when four replicas join. */
  @ParameterizedTest
  @ValueSource(ints = {105, 90, 75})
  void theFirstRequestMayComeJustAfterAScaleUp(int secondsAgo) {
    assertThat(read("http:fallen", 9, secondsAgo).quality().doubt())
        .hasValue("new replicas may not be measured yet");
  }

  @Test
  void reportersThatStayFewerThanTheReplicasAreCollectors() {
    for (int ago = 105; ago > 0; ago -= 15) {
      read("http:fallen", 9, ago);
    }
    MetricsWindow window = read("http:fallen", 9, 0);
    assertThat(window.quality().doubt()).as("a load that has fallen").isEmpty();
    assertThat(newest(window)).isCloseTo(50, within(1e-4));
    assertThat(read("http:once", 20, 0).quality().doubt()).as("a steady load").isEmpty();
  }

  @Test
  void aRemovalExplainsOnlyAsManyAsItTook() {
    assertThat(read("http:lost", 6, 0).quality().doubt()).hasValue("4 of 6 replicas are measured");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http:late", "http:once", "http:back"})
  void lateSamplesOneLostScrapeAndALossThatIsOverLeaveTheWholeLoad(String load) {
    MetricsWindow window = read(load, 7, 0);

    assertThat(window.quality().doubt()).isEmpty();
    assertThat(newest(window)).isCloseTo(70, within(1e-4));
  }

  @ParameterizedTest
  @ValueSource(ints = {15, 60})
  void aNewReplicaBesideLateOnesDoesNotMakeAPartOfTheLoadTheWhole(int secondsBetweenPlans) {
    for (int ago = 120; ago >= 0; ago -= secondsBetweenPlans) {
      assertThat(newest(read("http:joined", ago > 45 ? 4 : 5, ago)))
          .as("%d s ago", ago)
          .isCloseTo(40, within(1e-4));
    }
  }

  @Test
  void theGapOfAnOutageInAYoungSeriesIsNoScrapeInterval() {
    assertThat(reading("http:outage", 5, 0).reporters().orElseThrow().memorySteps())
        .isLessThanOrEqualTo(5);
  }

  @Test
  void theReplicaThatIsScrapedLeastOftenSetsTheInterval() {
    assertThat(reading("http:mixed", 2, 0).reporters().orElseThrow().memorySteps()).isEqualTo(14);
  }

  @Test
  void anIdleServiceMayShrinkAlthoughSomeReplicasHaveNoCounter() {
    assertThat(read("http:idle", 7, 0).quality().doubt()).isEmpty();
  }

  @Test
  void aCounterThatGoesBackIsNoLoad() {
    for (int ago = 30; ago >= 0; ago -= 15) {
      assertThat(newest(read("http:reset", 2, ago))).isCloseTo(70, within(1e-4));
    }
  }

  @Test
  void aProxyIsMissedWhateverTheCountUnlessTheOthersHaveTakenItsLoad() {
    assertThat(read("traefik:long", 2, 0).quality().doubt())
        .hasValue("4 of 7 proxies are measured");
    assertThat(read("traefik:lost", 2, 0).quality().doubt())
        .hasValue("4 of 7 proxies are measured");
    assertThat(read("traefik:removed", 20, 0).quality().doubt()).isEmpty();
  }

  @Test
  void aRiseCountsAlthoughAnAliasHasJustEnded() {
    assertThat(newest(read("default:blue", 1, 0))).isCloseTo(140, within(1e-4));
  }
}
