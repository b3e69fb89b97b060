package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.FreePorts;
import io.productify.optimizer.tools.exporter.DemoExporter;
import io.vertx.mutiny.core.Vertx;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The queries against a Prometheus as it is installed, scraping the demo exporter. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealPrometheusTest {

  @Parameter Store store;

  /** An application whose name means something in PromQL strings and in regular expressions. */
  private static final String ODD = "a.b+c|\"\\d";

  private static final ScalingTarget DEMO = new ScalingTarget("web", "demo", "server");

  @TempDir private static Path directory;
  private static final int EXPORTER_PORT = FreePorts.next();
  private static Vertx vertx;
  private static Closeable exporter;
  private static RealPrometheus prometheus;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException {
    vertx = Vertx.vertx();
    exporter = startExporter();
    prometheus =
        new RealPrometheus(store, Files.createTempDirectory(directory, "store"), EXPORTER_PORT);
  }

  @BeforeEach
  void runTwoReplicasOfEach() throws IOException, InterruptedException {
    hold("demo", "replicas=2");
    hold(ODD, "replicas=2");
  }

  @AfterParameterizedClassInvocation
  static void stop() throws IOException {
    exporter.close();
    prometheus.close();
    vertx.closeAndAwait();
  }

  private static Closeable startExporter() throws IOException {
    DemoExporter demo = new DemoExporter();
    new CommandLine(demo)
        .parseArgs("--port", "" + EXPORTER_PORT, "--app", "demo", "--app", ODD, "--replicas", "2");
    return demo.start();
  }

  private static void hold(String app, String parameters) throws IOException, InterruptedException {
    String name = URLEncoder.encode(app, StandardCharsets.UTF_8);
    URI uri =
        URI.create("http://127.0.0.1:" + EXPORTER_PORT + "/load?app=" + name + "&" + parameters);
    HttpRequest request =
        HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build();
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }

  private static PrometheusMetricsSource source(SeriesSettings series, int fullRefreshSeconds) {
    return source(prometheus, series, fullRefreshSeconds);
  }

  private static PrometheusMetricsSource source(
      RealPrometheus asked, SeriesSettings series, int fullRefreshSeconds) {
    Endpoint endpoint =
        new Endpoint(asked.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open());
    WindowSettings window = new WindowSettings(1, 1, fullRefreshSeconds);
    return new PrometheusMetricsSource(
        vertx, new PrometheusSettings(endpoint, window, series), () -> {});
  }

  private static MetricsReading read(PrometheusMetricsSource source, ScalingTarget target) {
    return source.read(new MetricsQuery(target, 1, Instant.now())).toCompletableFuture().join();
  }

  private static double level(MetricsWindow window, Series series) {
    return window.level(series).orElse(Double.NaN);
  }

  private static void awaitAnswer(PrometheusMetricsSource source) throws InterruptedException {
    RealPrometheus.await(
        "Prometheus answers", () -> source.ping(Instant.now()).toCompletableFuture().join());
  }

  @Test
  void readsWhatTheExporterServes() throws IOException, InterruptedException {
    hold(
        "demo",
        "requests_per_second=120&response_time_seconds=0.25&queue_arrivals_per_second=3"
            + "&queue_processed_per_second=2&queue_waiting=7&queue_process_time_seconds=1.5"
            + "&authentication_awaiting_users=4&activator_pending_requests=5");
    try (PrometheusMetricsSource source = source(SeriesSettings.defaults(), 600)) {
      awaitAnswer(source);
      // Scrapes are milliseconds early or late of their second, hence the 20 %.
      RealPrometheus.await(
          "the rate is 120 a second",
          () -> Math.abs(level(read(source, DEMO).window(), Series.REQUEST_RATE) - 120) < 24);
      RealPrometheus.await(
          "every series has answered", () -> read(source, DEMO).window().present().size() == 8);
      // A mean over seconds, some of which may be from before.
      RealPrometheus.await(
          "both times are those of now",
          () -> {
            MetricsWindow window = read(source, DEMO).window();
            return Math.abs(level(window, Series.RESPONSE_TIME) - 0.25) < 1e-6
                && Math.abs(level(window, Series.QUEUE_PROCESS_TIME) - 1.5) < 1e-6;
          });
      // A scrape that is late moves a rate, and one that fails ends every series until the next.
      RealPrometheus.await(
          "the queue's rates are 3 and 2 a second",
          () -> {
            MetricsWindow window = read(source, DEMO).window();
            return Math.abs(level(window, Series.QUEUE_ARRIVAL_RATE) - 3) < 0.6
                && Math.abs(level(window, Series.QUEUE_PROCESSED_RATE) - 2) < 0.4;
          });
      RealPrometheus.await(
          "the gauges are 7, 4 and 5",
          () -> {
            MetricsWindow window = read(source, DEMO).window();
            return level(window, Series.QUEUE_WAITING) == 7
                && level(window, Series.AUTHENTICATION_AWAITING_USERS) == 4
                && level(window, Series.ACTIVATOR_PENDING_REQUESTS) == 5;
          });
      Optional<Allocation> allocation = Optional.of(new Allocation(500, 256 * 1024 * 1024));
      for (ScalingTarget target : List.of(DEMO, new ScalingTarget("", "demo", "server"))) {
        RealPrometheus.await(
            target + " has " + allocation,
            () -> read(source, target).allocation().equals(allocation));
      }
      ScalingTarget otherGroup = new ScalingTarget("db", "demo", "server");
      assertThat(read(source, otherGroup).allocation()).isEmpty();
    }
  }

  @Test
  void allocationsVanishWithTheReplicas() throws IOException, InterruptedException {
    try (PrometheusMetricsSource source = source(SeriesSettings.defaults(), 600)) {
      awaitAnswer(source);
      RealPrometheus.await(
          "allocations are there", () -> read(source, DEMO).allocation().isPresent());
      hold("demo", "replicas=0");
      hold(ODD, "replicas=0");
      RealPrometheus.await("allocations are gone", () -> read(source, DEMO).allocation().isEmpty());
    }
  }

  @Test
  void aliasesAreSummedAndNamesAreTakenLiterally() throws IOException, InterruptedException {
    hold("demo", "requests_per_second=100");
    hold(ODD, "requests_per_second=30");
    SeriesSettings series =
        new SeriesSettings(
            "app",
            List.of("job=~demo-.*", "app!=\"none\""),
            Map.of("total-requests", "pfy_response_time_seconds_count"),
            Map.of("shop", List.of("demo", ODD)));
    try (PrometheusMetricsSource source = source(series, 600)) {
      awaitAnswer(source);
      ScalingTarget odd = new ScalingTarget("web", ODD, "server");
      RealPrometheus.await(
          "the rate of one is 30 a second",
          () -> Math.abs(level(read(source, odd).window(), Series.REQUEST_RATE) - 30) < 6);
      ScalingTarget shop = new ScalingTarget("web", "shop", "server");
      RealPrometheus.await(
          "the rate is the sum",
          () -> Math.abs(level(read(source, shop).window(), Series.REQUEST_RATE) - 130) < 26);
      ScalingTarget pattern = new ScalingTarget("web", "d.mo", "server");
      assertThat(read(source, pattern).window().present()).isEmpty();
    }
  }

  @Test
  void aRestartOfTheApplicationIsAGapAndNoSpike() throws IOException, InterruptedException {
    Instant end =
        write(
            "restarted",
            second -> second >= 90 && second < 100 ? Double.NaN : 100 * (second % 100));
    try (PrometheusMetricsSource source = source(SeriesSettings.defaults(), 0)) {
      double[] rate = rates(source, "restarted", end);

      assertThat(Arrays.stream(rate).filter(Double::isFinite))
          .allMatch(value -> value >= 0 && value < 101);
      assertThat(Arrays.stream(rate).filter(Double::isNaN).count()).isGreaterThanOrEqualTo(2);
      assertThat(rate[rate.length - 1]).isCloseTo(100, within(1.0));
    }
  }

  private static long samples(PrometheusMetricsSource source) {
    return read(source, DEMO)
        .window()
        .column(Series.REQUEST_RATE)
        .map(rate -> Arrays.stream(rate).filter(Double::isFinite).count())
        .orElse(0L);
  }

  /** Writes two minutes of a request counter, and returns their end. */
  private static Instant write(String app, IntToDoubleFunction bySecond)
      throws IOException, InterruptedException {
    // VictoriaMetrics adjusts the points near the present.
    Instant end = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
    RemoteWrite samples = new RemoteWrite(end);
    for (int second = 0; second <= 120; second++) {
      samples.scraped(
          "pfy_total_requests{app=" + app + "}",
          end.getEpochSecond() - 120 + second,
          bySecond.applyAsDouble(second));
    }
    try (PrometheusMetricsSource source = source(SeriesSettings.defaults(), 0)) {
      awaitAnswer(source);
    }
    samples.to(prometheus);
    return end;
  }

  private static double[] rates(PrometheusMetricsSource source, String app, Instant at) {
    return source
        .read(new MetricsQuery(new ScalingTarget("web", app, "server"), 1, at))
        .toCompletableFuture()
        .join()
        .window()
        .column(Series.REQUEST_RATE)
        .orElseThrow();
  }

  @Test
  void readingTheTailGivesTheWholeWindow() throws IOException, InterruptedException {
    Instant end = write("growing", second -> second * second);
    try (PrometheusMetricsSource tail = source(SeriesSettings.defaults(), 600);
        PrometheusMetricsSource whole = source(SeriesSettings.defaults(), 0)) {
      assertThat(rates(tail, "growing", end.minusSeconds(10))).isSorted();

      assertThat(rates(tail, "growing", end))
          .containsExactly(rates(whole, "growing", end), within(1e-3));
    }
  }

  private static double[] history(PrometheusMetricsSource source, ScalingTarget target) {
    return source
        .history(target, TimeGrid.endingAt(Instant.now(), 5, 4320))
        .toCompletableFuture()
        .join()
        .column(Series.REQUEST_RATE)
        .orElseGet(() -> new double[0]);
  }

  /** The longest history that is ever asked for; here most of it lies before the first scrape. */
  @Test
  void historyIsTheMeanOverEachOfItsSteps() throws IOException, InterruptedException {
    hold("demo", "requests_per_second=100");
    hold(ODD, "requests_per_second=30");
    SeriesSettings series =
        new SeriesSettings("app", List.of(), Map.of(), Map.of("shop", List.of("demo", ODD)));
    ScalingTarget shop = new ScalingTarget("web", "shop", "server");
    try (PrometheusMetricsSource source = source(series, 600)) {
      awaitAnswer(source);
      assertThat(history(source, new ScalingTarget("web", "nobody", "server"))).isEmpty();
      RealPrometheus.await(
          "the newest step of one is 100 a second",
          () -> {
            double[] rates = history(source, DEMO);
            return rates.length == 4320 && Math.abs(rates[4319] - 100) < 10;
          });
      RealPrometheus.await(
          "the newest step is the sum",
          () -> {
            double[] rates = history(source, shop);
            return rates.length == 4320 && Math.abs(rates[4319] - 130) < 13;
          });
      assertThat(history(source, shop)[0]).isNaN();
    }
  }

  @Test
  void aKilledPrometheusIsUnavailable(@TempDir Path own) throws IOException, InterruptedException {
    try (RealPrometheus killed = new RealPrometheus(store, own, EXPORTER_PORT);
        PrometheusMetricsSource source = source(killed, SeriesSettings.defaults(), 600)) {
      awaitAnswer(source);
      RealPrometheus.await("samples are there", () -> samples(source) >= 3);
      killed.kill();
      assertThat(source.ping(Instant.now()).toCompletableFuture().join()).isFalse();
      assertThatThrownBy(() -> read(source, DEMO))
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(MetricsUnavailableException.class)
          .hasMessageContaining("Prometheus cannot be reached");
    }
  }
}
