package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.TimeoutHandler;
import io.vertx.mutiny.core.Vertx;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Semaphore;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real requests end in each way at a server that Micrometer instruments. What it exports before and
 * after them goes into a real Prometheus, as scrapes at fixed times.
 */
@Tag("real-prometheus")
@QuarkusTest
@TestProfile(RealMicrometerTest.OwnServer.class)
class RealMicrometerTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final int SCRAPE_SECONDS = 15;

  @Inject Router router;
  @Inject Vertx vertx;
  @Inject MeterRegistry registry;

  private final Semaphore toAbort = new Semaphore(0);
  private int sent;

  /** No other test sees its routes, or adds to its counters. */
  public static class OwnServer implements QuarkusTestProfile {
    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of(
          "optimizer.token",
          "right",
          "optimizer.only-test-data",
          "true",
          "quarkus.micrometer.binder.http-server.ignore-patterns",
          "/metrics");
    }
  }

  /** The numbers are powers of two, so that a sum tells which requests are in it. */
  @Test
  void eachEndIsCountedAsTheClientSawIt(@TempDir Path directory)
      throws IOException, InterruptedException {
    addRoutes();
    RemoteWrite scrapes = new RemoteWrite(NOW);
    send(1, "/good", 200);
    for (int second = -900; second < 0; second += SCRAPE_SECONDS) {
      scrape(scrapes, second);
    }
    send(1, "/timeout", 504);
    send(2, "/error", 500);
    for (int i = 0; i < 4; i++) {
      abort();
    }
    send(8, "/refusal", 429);
    send(16, "/good", 200);
    scrape(scrapes, 0);

    try (RealPrometheus prometheus = RealPrometheus.receiving(Store.PROMETHEUS_2, directory)) {
      scrapes.to(prometheus);
      Outcomes.Rates rates = read(prometheus);
      assertThat(
              DoubleStream.of(rates.answered(), rates.failed(), rates.abandoned(), rates.refused())
                  .map(rate -> rate * SCRAPE_SECONDS)
                  .toArray())
          .containsExactly(new double[] {16, 1 + 2, 4, 8}, within(0.01));
    }
  }

  private void addRoutes() {
    Map.of("/good", 200, "/error", 500, "/refusal", 429)
        .forEach((path, status) ->
            router
                .get(path)
                .order(0)
                .handler(request -> request.response().setStatusCode(status).end()));
    router
        .get("/timeout")
        .order(0)
        .handler(TimeoutHandler.create(1, 504))
        .handler(unanswered -> {});
    router.get("/abort").order(0).handler(unanswered -> toAbort.release());
  }

  private void send(int requests, String path, int status) {
    for (int i = 0; i < requests; i++) {
      RestAssured.get(path).then().statusCode(status);
    }
    sent += requests;
  }

  /** Sends a request, and hangs up once it has reached its route. */
  private void abort() throws IOException, InterruptedException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
      socket
          .getOutputStream()
          .write(
              "GET /abort HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      RealPrometheus.await("the request at the server", toAbort::tryAcquire);
    }
    sent++;
  }

  /** A server counts a request only after its end, so this waits for all that were sent. */
  private void scrape(RemoteWrite scrapes, int second) throws InterruptedException {
    RealPrometheus.await(
        sent + " counted requests",
        () ->
            registry.find("http.server.requests").timers().stream().mapToLong(Timer::count).sum()
                >= sent);
    for (String line :
        RestAssured.given()
            .accept("text/plain")
            .get("/metrics")
            .asString()
            .lines()
            .filter(each -> each.startsWith("http_server_requests"))
            .toList()) {
      int blank = line.lastIndexOf(' ');
      scrapes.sample(
          line.substring(0, blank).replaceFirst(",?}$", ",job=shop,instance=one}"),
          second,
          Double.parseDouble(line.substring(blank + 1)));
    }
  }

  private Outcomes.Rates read(RealPrometheus prometheus) {
    PrometheusSettings settings =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(SCRAPE_SECONDS, 10, 600),
            SeriesSettings.defaults());
    Identity shop =
        new Identity(
            "shop", "", "", Optional.of(NamedLoad.parse("micrometer:shop", "")), List.of());
    Outcomes.Query asked =
        new Outcomes.Query(SCRAPE_SECONDS, OptionalDouble.empty(), 0, 0, 0, Optional.empty());
    MetricsQuery query =
        new MetricsQuery(
            ScalingTarget.of("web", shop, "").withRefusalsApart(),
            1,
            NOW,
            MetricsSource.Size.OPTIONAL,
            false,
            Optional.of(asked));
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, settings, () -> {})) {
      return source.read(query).toCompletableFuture().join().outcomes().orElseThrow().rates();
    }
  }
}
