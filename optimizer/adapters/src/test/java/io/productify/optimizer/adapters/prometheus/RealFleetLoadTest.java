package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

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
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NotReadYetException;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.time.VirtualScheduler;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No disturbance makes a whole fleet ask alone. The answers are real, and take virtual time. */
@Tag("real-prometheus")
class RealFleetLoadTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final int APPLICATIONS = 30;
  private static final int TIMEOUT_MS = 1000;

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;

  private final VirtualScheduler time = new VirtualScheduler(NOW);
  private final List<String> queries = new ArrayList<>();
  private final List<TimeGrid> grids = new ArrayList<>();
  private PrometheusMetricsSource source;
  private int batchMillis;
  private int kinds = 1;
  private boolean onlyBatches;
  private int second = -630;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(Store.PROMETHEUS_2, directory);
    RemoteWrite series = new RemoteWrite(NOW);
    for (int app = 0; app < 4 * APPLICATIONS; app++) {
      for (int at = -1500; at <= 0; at += 15) {
        series.sample(
            "traefik_router_requests_total{code=200,service=app" + app + "}", at, 1e6 + 10 * at);
      }
    }
    series.to(prometheus);
    vertx = Vertx.vertx();
  }

  @AfterAll
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  @BeforeEach
  void settle() {
    source =
        new PrometheusMetricsSource(
            new QueryApi.Connector(
                endpoint ->
                    new Delayed(
                        QueryApi.Connector.http(vertx, () -> {})
                            .open(endpoint.at(endpoint.url(), Await.LIMIT_MILLIS))),
                time),
            new PrometheusSettings(
                new Endpoint(prometheus.url(), TIMEOUT_MS, Optional.empty(), Access.open()),
                new WindowSettings(15, 4, 3600),
                SeriesSettings.defaults()),
            SignalSettings.defaults());
    step(app -> 15);
    step(app -> 15);
  }

  @AfterEach
  void close() {
    source.close();
  }

  private final class Delayed implements QueryApi {
    private final QueryApi real;

    Delayed(QueryApi real) {
      this.real = real;
    }

    private Uni<PrometheusAnswer> delayed(String query, Uni<PrometheusAnswer> answer) {
      return Uni.createFrom()
          .item(() -> {
            queries.add(query);
            if (onlyBatches && (!query.contains("|app") || query.contains("convention 0"))) {
              throw new MetricsUnavailableException("too slow", List.of("all series"));
            }
            return answer.await().atMost(Await.LIMIT);
          })
          .emitOn(
              time.after(
                  Duration.ofMillis(query.contains("|app") ? batchMillis : TIMEOUT_MS / 10)));
    }

    @Override
    public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
      grids.add(grid);
      return delayed(promQl, real.range(asked, promQl, grid));
    }

    @Override
    public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
      return delayed(promQl, real.instant(asked, promQl, at));
    }

    @Override
    public Dialect dialect() {
      return real.dialect();
    }

    @Override
    public void close() {
      real.close();
    }
  }

  /**
   * Reads all applications at once, each with the outcomes of some seconds, and returns the
   * queries.
   */
  private List<String> step(IntUnaryOperator seconds) {
    queries.clear();
    second += 15;
    IntStream.range(0, APPLICATIONS)
        .mapToObj(app -> source.read(query(app, seconds.applyAsInt(app))))
        .toList()
        .forEach(reading ->
            assertThat(time.await(reading).outcomes().orElseThrow().rates().answered())
                .isCloseTo(10, within(0.01)));
    return List.copyOf(queries);
  }

  private MetricsQuery query(int app, int seconds) {
    return new MetricsQuery(
        ScalingTarget.of(
            "web",
            new Identity(
                "app", "", "", Optional.of(NamedLoad.parse("traefik:app" + app, "")), List.of()),
            ""),
        2,
        NOW.plusSeconds(second),
        MetricsSource.Size.OPTIONAL,
        false,
        Optional.of(
            new Outcomes.Query(
                seconds,
                kinds == 1 ? OptionalDouble.empty() : OptionalDouble.of(1 + app % kinds),
                0,
                0,
                0,
                Optional.empty())));
  }

  @Test
  void missedPlansCostTheirBatchOneMoreQuery() {
    assertThat(step(app -> app < 20 ? 30 : 15)).hasSize(3);
    assertThat(step(app -> 15)).hasSize(3);
    assertThat(step(app -> 15)).hasSize(2);
  }

  @Test
  void aSearchThatFailsCostsNoReadingWhichItsBatchServes() {
    onlyBatches = true;

    assertThat(IntStream.range(0, 40).mapToObj(i -> step(app -> 15)).flatMap(List::stream))
        .anyMatch(query -> query.contains("convention 0"));
  }

  @Test
  void batchesBeyondTenWaitForTheirTurn() {
    kinds = APPLICATIONS / 2;
    step(app -> 15);
    batchMillis = TIMEOUT_MS / 10;
    long begin = time.millis();

    assertThat(step(app -> 15)).hasSize(2 * kinds).allMatch(query -> query.contains("|app"));
    assertThat(time.millis() - begin).isEqualTo(2L * batchMillis);
  }

  @Test
  void nobodyAsksAloneWhileABatchIsLate() {
    batchMillis = TIMEOUT_MS * 4 / 5;

    assertThat(step(app -> 15)).hasSize(2);
  }

  @Test
  void aBatchLooksForItsSeriesAndItsRhythmTogether() {
    List<String> all =
        IntStream.range(0, 40).mapToObj(i -> step(app -> 15)).flatMap(List::stream).toList();

    for (String name : List.of("convention 0", "scrape_interval")) {
      assertThat(all)
          .filteredOn(query -> query.contains(name))
          .hasSizeBetween(1, 2)
          .allMatch(query -> query.contains("|app"));
    }
  }

  @Test
  void firstReadingsThatWaitTooLongKeepTheirCountAndThenComeInBatches() {
    List<Integer> newcomers = IntStream.range(APPLICATIONS, 4 * APPLICATIONS).boxed().toList();
    assertThat(failures(newcomers)).isNotEmpty().hasOnlyElementsOfType(NotReadYetException.class);

    time.await(CompletableFuture.runAsync(() -> {}, time.after(Duration.ofMillis(TIMEOUT_MS))));
    second += 15;
    queries.clear();

    assertThat(failures(newcomers)).isEmpty();
    assertThat(queries)
        .filteredOn(query -> query.contains("traefik_router_requests_total"))
        .hasSizeLessThan(APPLICATIONS)
        .allMatch(query -> query.contains("|app"));
  }

  private List<Throwable> failures(List<Integer> apps) {
    return apps.stream()
        .map(
            app -> source.read(query(app, 15)).handle((_, failure) -> Optional.ofNullable(failure)))
        .toList()
        .stream()
        .flatMap(end -> time.await(end).stream())
        .toList();
  }

  @Test
  void theHistoryOfAYoungServiceIsNotReadWhereItHasNoSeries() {
    grids.clear();

    double[] rates =
        time.await(source.history(query(0, 15).target(), TimeGrid.endingAt(NOW, 300, 4032)))
            .column(Series.REQUEST_RATE)
            .orElseThrow();

    assertThat(grids).hasSize(4).allMatch(grid -> grid.length() < 100);
    assertThat(Arrays.stream(rates).filter(Double::isFinite).count()).isEqualTo(5);
    assertThat(rates[4031]).isCloseTo(10, within(0.01));
  }
}
