package io.productify.optimizer.adapters.prometheus;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.WireMock;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.time.VirtualScheduler;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Twenty applications are read from a store that fails for four steps. */
class OverloadedStoreTest {

  private static final long BEGIN = 1_700_000_040;
  private static final int FLEET = 20;

  private final Vertx vertx = Vertx.vertx();
  private final FakePrometheus store = new FakePrometheus("");
  private final VirtualScheduler pauses = new VirtualScheduler(Instant.EPOCH);
  private final PrometheusMetricsSource source =
      new PrometheusMetricsSource(
          new QueryApi.Connector(
              each -> new PrometheusClient(vertx, each, () -> {}, pauses), SystemScheduler.DEFAULT),
          new PrometheusSettings(
              new Endpoint(store.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
              new WindowSettings(15, 10, 6000),
              SeriesSettings.defaults()),
          SignalSettings.defaults());

  @AfterEach
  void stop() {
    vertx.closeAndAwait();
    store.close();
  }

  private void answer() {
    String samples =
        IntStream.range(-40, 20)
            .mapToObj(step -> "[%d,\"5\"]".formatted(BEGIN + 15L * step))
            .collect(Collectors.joining(","));
    store.everything(
        okJson(FakePrometheus.matrix(Collections.nCopies(FLEET, samples).toArray(String[]::new))));
    store.server.stubFor(
        WireMock.any(WireMock.urlPathEqualTo(FakePrometheus.INSTANT))
            .willReturn(
                okJson(
                    "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[{\"metric\":{\"series\":\"scrape_interval\"},\"value\":[0,\"15\"]}]}}")));
  }

  /** Returns the number of readings that succeed, and leaves the requests of this step. */
  private long read(int step) {
    store.server.resetRequests();
    pauses.advanceTo(Instant.ofEpochSecond(15L * step));
    return IntStream.range(0, FLEET)
        .filter(app ->
            source
                .read(
                    new MetricsQuery(
                        ScalingTarget.of("web", "a" + app, ""),
                        1,
                        Instant.ofEpochSecond(BEGIN + 15L * step),
                        MetricsSource.Size.REPORTED,
                        false))
                .handle((reading, failure) -> failure == null)
                .toCompletableFuture()
                .join())
        .count();
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 500, 503, 504})
  void itGetsNoMoreQueriesThanBeforeAndTheFleetIsBackAtOnce(int status) {
    answer();
    read(0);
    assertThat(read(1)).isEqualTo(FLEET);
    assertThat(store.requests()).hasSize(1);

    store.everything(FakePrometheus.status(status));
    for (int step = 2; step < 6; step++) {
      assertThat(read(step)).isZero();
      assertThat(store.requests()).hasSize(1);
    }

    answer();
    assertThat(read(6)).isEqualTo(FLEET);
    assertThat(store.requests()).as("a constant, and one batch").hasSize(2);
  }

  @Test
  void a429PausesThoseThatAskAloneToo() {
    store.everything(FakePrometheus.status(429));

    assertThat(read(0)).isZero();
    assertThat(store.requests()).hasSizeLessThanOrEqualTo(3);
  }
}
