package io.productify.optimizer.adapters.prometheus;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Warnings in the log: their text, and that each appears once. */
class PrometheusWarningsTest {

  private final Vertx vertx = Vertx.vertx();
  private final FakePrometheus prometheus = new FakePrometheus("");
  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final Logger logger = Logger.getLogger(PrometheusMetricsSource.class.getPackageName());
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord logRecord) {
          logged.add(logRecord.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void listen() {
    logger.addHandler(handler);
  }

  @AfterEach
  void close() {
    logger.removeHandler(handler);
    prometheus.close();
    vertx.closeAndAwait();
  }

  private PrometheusMetricsSource source() {
    PrometheusSettings settings =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 1, 0),
            SeriesSettings.defaults());
    return new PrometheusMetricsSource(vertx, settings, () -> {});
  }

  private void readTwice(ScalingTarget... targets) {
    try (PrometheusMetricsSource source = source()) {
      for (int i = 0; i < 2; i++) {
        for (ScalingTarget target : targets) {
          source
              .read(new MetricsQuery(target, 1, Instant.ofEpochSecond(1_700_000_040)))
              .toCompletableFuture()
              .join();
        }
      }
    }
  }

  private static ScalingTarget task(String group, String task) {
    return new ScalingTarget(group, "shop", task);
  }

  @Test
  void aHealthyReadingLogsNothing() {
    prometheus.allocations(MetricNames.ALLOCS_CPU_ALLOCATED, 500, 500);
    readTwice(task("web", "server"));
    assertThat(logged).isEmpty();
  }

  @Test
  void aWarningOfPrometheusIsLoggedOnceOnOneLine() {
    prometheus.load(
        "pfy_total_requests",
        okJson(
            FakePrometheus.matrix()
                .replace("\"success\"", "\"success\",\"warnings\":[\"a store\\nis down\"]")));
    readTwice(task("web", "server"));
    assertThat(logged).containsExactly("Prometheus warns: a store is down");
  }

  @Test
  void aPartialAnswerOfVictoriaMetricsIsAWarningAndPutsTheLoadInDoubt() {
    String partial =
        FakePrometheus.matrix("[1700000040,\"5\"]")
            .replace("\"success\"", "\"success\",\"isPartial\":true");
    prometheus.load("pfy_total_requests", okJson(partial));
    try (PrometheusMetricsSource source = source()) {
      MetricsQuery query =
          new MetricsQuery(task("web", "server"), 1, Instant.ofEpochSecond(1_700_000_040));
      assertThat(source.read(query).toCompletableFuture().join().window().quality().doubt())
          .isPresent();
    }
    assertThat(logged).singleElement().asString().contains("isPartial");
  }

  @Test
  void differentAllocationSizesAreLoggedOncePerTask() {
    prometheus.allocations(MetricNames.ALLOCS_CPU_ALLOCATED, 500, 505.1);
    readTwice(task("web", "server"), task("web", "proxy"));
    assertThat(logged)
        .containsExactly(
            "Allocations of task server in group 'web' differ by more than 1 %; their median is"
                + " used.",
            "Allocations of task proxy in group 'web' differ by more than 1 %; their median is"
                + " used.");
  }

  @Test
  void allocationsThatDifferByOnePercentAgree() {
    prometheus.allocations(MetricNames.ALLOCS_CPU_ALLOCATED, 500, 505);
    readTwice(task("web", "server"));
    assertThat(logged).isEmpty();
  }

  @Test
  void aPolicyWithoutAGroupIsLoggedOncePerTask() {
    readTwice(task("", "server"), task("", "proxy"));
    assertThat(logged)
        .hasSize(2)
        .allMatch(line -> line.contains("the policy names no group"))
        .anyMatch(line -> line.startsWith("Task server:"))
        .anyMatch(line -> line.startsWith("Task proxy:"));
  }

  @Test
  void aHistoryThatCannotBeReadIsLoggedOnce() {
    prometheus.everything(FakePrometheus.status(503));
    try (PrometheusMetricsSource source = source()) {
      for (String app : List.of("shop", "shop", "blog")) {
        assertThat(
                source
                    .history(new ScalingTarget("web", app, "server"), new TimeGrid(0, 300, 3))
                    .toCompletableFuture()
                    .handle((history, failure) -> failure)
                    .join())
            .isNotNull();
      }
    }
    assertThat(logged)
        .containsExactly(
            "The long history cannot be read, the last one stays in use: Prometheus does not"
                + " respond to the query for pfy_total_requests: status 503");
  }

  @Test
  void newestSamplesThatCannotBeReadAreLoggedOnceWithTheCause() {
    prometheus.server.stubFor(
        any(urlPathEqualTo(FakePrometheus.INSTANT)).willReturn(FakePrometheus.status(503)));
    MetricsQuery query =
        new MetricsQuery(
            task("web", "server"),
            1,
            Instant.ofEpochSecond(1_700_000_040),
            MetricsSource.Size.OPTIONAL,
            true);
    try (PrometheusMetricsSource source = source()) {
      source.read(query).toCompletableFuture().join();
      source.read(query).toCompletableFuture().join();
    }
    assertThat(logged)
        .singleElement()
        .asString()
        .startsWith("the newest samples cannot be read: Prometheus does not respond")
        .endsWith("status 503");
  }
}
