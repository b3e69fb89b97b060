package io.productify.optimizer.adapters.prometheus;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.NodeUsageSource.Use;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalReading.Sample;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PrometheusSignalsTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final ScalingTarget SHOP = new ScalingTarget("web", "shop", "server");

  private final FakePrometheus fake = new FakePrometheus("");
  private final Vertx vertx = Vertx.vertx();
  private final PrometheusSignals signals =
      new PrometheusSignals(vertx, patient(fake.url()), SignalSettings.defaults(), () -> {});

  /** A busy machine is no fault of a query. */
  private static PrometheusSettings patient(String url) {
    return new PrometheusSettings(
        new Endpoint(url, Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
        WindowSettings.defaults(),
        SeriesSettings.defaults());
  }

  @AfterEach
  void stop() {
    signals.close();
    vertx.closeAndAwait();
    fake.close();
  }

  private void answer(String query, String... series) {
    answer(
        query,
        okJson(
            "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":["
                + String.join(",", series)
                + "]}}"));
  }

  private void answer(String query, ResponseDefinitionBuilder answer) {
    fake.server.stubFor(
        get(urlPathEqualTo(FakePrometheus.INSTANT))
            .withQueryParam("query", containing(query))
            .willReturn(answer));
  }

  /** Answers the joined query, which is too long for an address. */
  private void answerAll(ResponseDefinitionBuilder answer) {
    fake.server.stubFor(post(urlPathEqualTo(FakePrometheus.INSTANT)).willReturn(answer));
  }

  private static ResponseDefinitionBuilder vector(String... series) {
    return okJson(
        "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[%s]}}"
            .formatted(String.join(",", series)));
  }

  private static String value(Signal signal, double value) {
    return "{\"metric\":{\"series\":\"%s\"},\"value\":[0,\"%s\"]}".formatted(signal.label(), value);
  }

  private SignalReading read(ScalingTarget target) {
    return signals.read(target, NOW).toCompletableFuture().join();
  }

  @Test
  void withoutAnAnswerThereAreNoSignals() {
    assertThat(read(SHOP).newest()).isEmpty();
  }

  @Test
  void aSignalOfTheAllocationsHasTheTimeOfTheirLastScrape() {
    answerAll(
        vector(
            value(Signal.AVERAGE_CPU, 42),
            value(Signal.QUEUED, 2),
            "{\"metric\":{\"series\":\"measured_at\"},\"value\":[0,\"1700000000\"]}"));
    assertThat(read(SHOP).newest())
        .containsEntry(Signal.AVERAGE_CPU, new Sample(42, 1_700_000_000))
        .containsEntry(Signal.QUEUED, new Sample(2, NOW.getEpochSecond()));
    assertThat(fake.requests()).as("all are joined").hasSize(1);
  }

  @Test
  void aSignalThatTheStoreCannotEvaluateIsTheOnlyMissingOne() {
    answerAll(FakePrometheus.status(422));
    answer(
        "avg(100 * (avg_over_time(nomad_client_allocs_cpu_total_ticks",
        value(Signal.AVERAGE_CPU, 42));
    answer(
        "max(100 * (avg_over_time(nomad_client_allocs_cpu_total_ticks", FakePrometheus.status(422));
    assertThat(read(SHOP).newest()).containsOnlyKeys(Signal.AVERAGE_CPU);
  }

  @Test
  void valuesThatAreNotFiniteAreMissing() {
    answerAll(vector(value(Signal.AVERAGE_CPU, Double.NaN), value(Signal.MAX_CPU, -1)));
    assertThat(read(SHOP).newest()).isEmpty();
  }

  @Test
  void metricsOfAGroupAreNotReadWithoutAGroup() {
    read(new ScalingTarget("", "shop", "server"));
    assertThat(fake.requests())
        .isNotEmpty()
        .noneMatch(sent -> (sent.getUrl() + sent.getBodyAsString()).contains("job_summary"));
  }

  @Test
  void nodesAreReadFromTheLabelsOfTheirSeries() {
    String node =
        "{\"metric\":{\"host\":\"a\",\"node_status\":\"ready\","
            + "\"node_scheduling_eligibility\":\"%s\",\"node_class\":\"cache\","
            + "\"node_pool\":\"default\",\"datacenter\":\"dc1\"},\"value\":[0,\"100\"]}";
    answer(
        "nomad_client_host_memory_total", node.formatted("eligible"), node.formatted("ineligible"));
    ClusterNode.Place place = new ClusterNode.Place("cache", "default", "dc1");
    assertThat(signals.nodes(NOW).toCompletableFuture().join())
        .containsExactly(
            new ClusterNode("a", true, place, Optional.empty()),
            new ClusterNode("a", false, place, Optional.empty()));
  }

  @Test
  void anAnswerWithoutNodesIsAFailure() {
    assertThatThrownBy(() -> signals.nodes(NOW).toCompletableFuture().join())
        .hasCauseInstanceOf(MetricsUnavailableException.class);
  }

  @Test
  void theMemoryOfANodeMayBeKnownInPart() {
    String a = "{\"metric\":{\"host\":\"a\"},\"value\":[0,\"%s\"]}";
    String b = "{\"metric\":{\"host\":\"b\"},\"value\":[0,\"%s\"]}";
    answer("nomad_client_host_memory_total", a.formatted(100), b.formatted(200));
    answer("nomad_client_host_memory_used", a.formatted(30));
    answer("nomad_client_host_cpu_idle");
    assertThat(signals.usage("default", NOW).toCompletableFuture().join())
        .isEqualTo(
            Map.of(
                "a",
                NodeUsage.of(30, 100).withCpu(Use.UNKNOWN),
                "b",
                new NodeUsage(
                    new Use(OptionalDouble.empty(), OptionalDouble.of(200)),
                    Optional.of(Use.UNKNOWN))));
  }

  private static ResponseDefinitionBuilder inPart(String series) {
    return okJson(
        "{\"status\":\"success\",\"warnings\":[\"one store is down\"],"
            + "\"data\":{\"resultType\":\"vector\",\"result\":[%s]}}".formatted(series));
  }

  @Test
  void signalsWithAPartialAnswerAreMarked() {
    answerAll(inPart(value(Signal.AVERAGE_CPU, 42) + "," + value(Signal.QUEUED, 2)));
    SignalReading reading = read(SHOP);
    assertThat(reading.newest()).containsOnlyKeys(Signal.AVERAGE_CPU, Signal.QUEUED);
    assertThat(reading.partial()).contains(Signal.AVERAGE_CPU, Signal.MAX_CPU);
  }

  @Test
  void aPartialListOfNodesIsAFailure() {
    answer("nomad_client_host_memory", inPart("{\"metric\":{\"host\":\"a\"},\"value\":[0,\"1\"]}"));
    assertThatThrownBy(() -> signals.nodes(NOW).toCompletableFuture().join())
        .hasCauseInstanceOf(MetricsUnavailableException.class);
    assertThatThrownBy(() -> signals.usage("default", NOW).toCompletableFuture().join())
        .hasCauseInstanceOf(MetricsUnavailableException.class);
  }
}
