package io.productify.optimizer.adapters.prometheus;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stores that lack the functions for native histograms. */
class DialectTest {

  private static final Instant NOW = Instant.ofEpochSecond(1_700_000_010);

  private final FakePrometheus store = new FakePrometheus("");
  private final Vertx vertx = Vertx.vertx();
  private final PrometheusMetricsSource source =
      new PrometheusMetricsSource(
          vertx,
          new PrometheusSettings(
              new Endpoint(store.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
              WindowSettings.defaults(),
              SeriesSettings.defaults()),
          () -> {});

  @AfterEach
  void stop() {
    vertx.closeAndAwait();
    store.close();
  }

  private void refuse(int status, String error) {
    store.load("pfy_total_requests", "[1700000010,\"5\"]");
    store.server.stubFor(
        get(urlPathEqualTo(FakePrometheus.RANGE))
            .withQueryParam("query", containing("histogram_sum"))
            .willReturn(FakePrometheus.status(status).withBody(error)));
  }

  private MetricsWindow read(String app) {
    return source
        .read(new MetricsQuery(ScalingTarget.of("web", app, ""), 1, NOW))
        .toCompletableFuture()
        .join()
        .window();
  }

  private long refused() {
    return store.requests().stream()
        .filter(each -> each.getUrl().contains("histogram_sum"))
        .count();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "400;1:14: parse error: unknown function with name \\\"histogram_sum\\\"",
        "422;cannot execute query: unknown func \\\"histogram_sum\\\"",
        "400;not supported"
      })
  void areAskedWithoutThemFromTheFirstRefusalOn(int status, String error) {
    refuse(status, error);

    assertThat(read("one").level(Series.REQUEST_RATE)).hasValue(5.0);
    assertThat(read("two").level(Series.REQUEST_RATE)).hasValue(5.0);
    assertThat(refused()).isOne();
  }

  @Test
  void aQueryThatWasTooLargeGivesUpNoNativeHistograms() {
    refuse(422, "query processing would load too many samples into memory");

    assertThatThrownBy(() -> read("one")).hasMessageContaining("status 422");
    assertThatThrownBy(() -> read("two")).hasMessageContaining("status 422");
  }
}
