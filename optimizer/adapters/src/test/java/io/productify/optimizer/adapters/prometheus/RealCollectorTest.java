package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.FreePorts;
import io.vertx.mutiny.core.Vertx;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * OpenTelemetry's collector turns spans into counters, flushes them every 4 s, and is scraped every
 * second.
 */
@Tag("real-prometheus")
class RealCollectorTest {

  private static final String PROGRAM = "../../e2e/.parts/collector";
  private static final int FLUSH_SECONDS = 4;

  private static final String CONFIGURATION =
      """
      receivers:
        otlp: {protocols: {http: {endpoint: "127.0.0.1:%d"}}}
      connectors:
        span_metrics: {metrics_flush_interval: %ds}
      exporters:
        prometheus: {endpoint: "127.0.0.1:%d"}
      service:
        telemetry: {metrics: {level: none}}
        pipelines:
          traces: {receivers: [otlp], exporters: [span_metrics]}
          metrics: {receivers: [span_metrics], exporters: [prometheus]}
      """;

  private final int receiverPort = FreePorts.next();
  private long sentTenths;

  @Test
  void aSteadyLoadIsReadAsSteadyWithItsErrorsAndItsResponseTime(@TempDir Path folder)
      throws Exception {
    int exporterPort = FreePorts.next();
    Path configuration =
        Files.writeString(
            folder.resolve("collector.yml"),
            CONFIGURATION.formatted(receiverPort, FLUSH_SECONDS, exporterPort));
    Process collector =
        new ProcessBuilder(PROGRAM, "--config", "file:" + configuration)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("collector.log").toFile())
            .start();
    Vertx vertx = Vertx.vertx();
    try (RealPrometheus prometheus = new RealPrometheus(Store.PROMETHEUS_2, folder, exporterPort)) {
      PrometheusSettings settings =
          new PrometheusSettings(
              new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
              new WindowSettings(1, 1, 0),
              SeriesSettings.defaults());
      RealPrometheus.await("the collector takes spans", () -> send(0));
      long begin = System.nanoTime();
      ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
      try {
        var _ = client.scheduleWithFixedDelay(() -> catchUp(begin), 0, 100, TimeUnit.MILLISECONDS);
        RealPrometheus.await(
            "two flushes in a row are read as they were sent", () -> isSteady(vertx, settings));
      } finally {
        client.shutdownNow();
      }
    } finally {
      vertx.closeAndAwait();
      collector.destroyForcibly().waitFor();
    }
  }

  /** Each tenth of a second has ten requests of 40 ms, of which one fails. */
  private void catchUp(long beginNanos) {
    long due = (System.nanoTime() - beginNanos) / 100_000_000;
    sentTenths = send(10 * (due - sentTenths)) ? due : sentTenths;
  }

  private boolean send(long spans) {
    String all =
        LongStream.range(0, spans)
            .mapToObj(i ->
                "{\"traceId\":\"%032x\",\"spanId\":\"%1$016x\",\"name\":\"GET /\",\"kind\":2,\"startTimeUnixNano\":\"1000000000\",\"endTimeUnixNano\":\"1040000000\",\"status\":{\"code\":%2$d}}"
                    .formatted(i + 1, i % 10 == 0 ? 2 : 0))
            .collect(Collectors.joining(","));
    String body =
        "{\"resourceSpans\":[{\"resource\":{\"attributes\":[{\"key\":\"service.name\",\"value\":{\"stringValue\":\"shop\"}}]},\"scopeSpans\":[{\"spans\":[%s]}]}]}"
            .formatted(all);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + receiverPort + "/v1/traces"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    return RealPrometheus.HTTP
        .sendAsync(request, HttpResponse.BodyHandlers.discarding())
        .handle((response, failure) -> failure == null && response.statusCode() == 200)
        .join();
  }

  private static boolean isSteady(Vertx vertx, PrometheusSettings settings) {
    Identity shop =
        new Identity("shop", "", "", Optional.of(new NamedLoad("spanmetrics", "shop")), List.of());
    Outcomes.Query outcomes =
        new Outcomes.Query(1, OptionalDouble.empty(), 0, 0, 0, Optional.empty());
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, settings, () -> {})) {
      return source
          .read(
              new MetricsQuery(
                  ScalingTarget.of("", shop, ""),
                  1,
                  Instant.now(),
                  MetricsSource.Size.REPORTED,
                  false,
                  Optional.of(outcomes)))
          .handle((reading, failure) -> failure == null && isSteady(reading))
          .toCompletableFuture()
          .join();
    }
  }

  private static boolean isSteady(MetricsReading reading) {
    double[] rates = reading.window().column(Series.REQUEST_RATE).orElse(new double[0]);
    return rates.length > 0
        && Arrays.stream(rates)
            .skip(rates.length - 2L * FLUSH_SECONDS)
            .allMatch(rate -> Math.abs(rate - 100) < 15)
        && reading
            .window()
            .level(Series.RESPONSE_TIME)
            .filter(seconds -> Math.abs(seconds - 0.04) < 0.001)
            .isPresent()
        && reading
            .outcomes()
            .filter(counted -> Math.abs(counted.rates().failed() - 10) < 1.5)
            .isPresent();
  }
}
