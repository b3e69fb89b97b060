package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.PrometheusFleet;
import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plans from the series of model servers in a real Prometheus. Each of four replicas answers two
 * requests a second, computes 2,500 tokens for them, and runs 40 at once. One first token in 200 is
 * late.
 */
@Tag("real-prometheus")
class RealModelServersTest {
  private static final int REPLICAS = 4;

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(Store.PROMETHEUS_2, directory);
    RemoteWrite series = new RemoteWrite(Pipelines.NOW);
    for (int i = 0; i < REPLICAS; i++) {
      vllm(series, "model_name=chat,engine=0,instance=i" + i, 0);
      vllm(series, "model_name=full,engine=0,instance=v" + i, 1);
      vllm(series, "model_name=grown,engine=0,instance=i" + i, 0);
      vllm(series, "model_name=queued,engine=0,instance=i" + i, 0);
      sglang(series, "sglang:", "model_name=chat,instance=s" + i, 2);
      sglang(series, "sglang_", "model_name=renamed,instance=r" + i, 2);
      sglang(series, "sglang:", "model_name=mixed,instance=m" + i, 0.2);
      sglang(series, "sglang:", "model_name=batch,instance=b" + i, 0);
      sglang(series, "sglang:", "model_name=full,instance=f" + i, 2);
      series.counter(
          "sglang:http_responses_total{status_code=503,endpoint=/generate,instance=f%d}"
              .formatted(i),
          1);
      series.counter(
          "sglang:http_responses_total{status_code=503,endpoint=/health,instance=s%d}".formatted(i),
          1);
      for (String engine : List.of("0", "1")) {
        vllm(series, "model_name=ranks,engine=%s,instance=k%d:800%1$s".formatted(engine, i), 0);
        String pod = "chat%s-6d4f8b7c9d-bbbb%d".formatted(engine.equals("0") ? "" : "-spot", i + 4);
        Map.of(
                "shared", "pod",
                "relabelled", "kubernetes_pod_name",
                "collected", "pod=collector-0,exported_pod",
                "pushed", "pod=collector-0,k8s_pod_name")
            .forEach((model, label) ->
                vllm(
                    series,
                    "model_name=%s,engine=0,instance=%s,%s=%2$s".formatted(model, pod, label),
                    0));
      }
      String encoder = "model_name=embeddings,instance=e" + i;
      series
          .histogram(
              "sglang:time_to_first_token_seconds{is_streaming=false,%s}".formatted(encoder),
              8,
              0.2)
          .counter("sglang:realtime_tokens_total{mode=prefill_compute,%s}".formatted(encoder), 2500)
          .gauge("sglang:num_queue_reqs{%s}".formatted(encoder), 0)
          .gauge("sglang:num_running_reqs{%s}".formatted(encoder), 0);
      vllm(series, "model_name=uneven,engine=0,instance=u" + i, 0);
      series.gauge("vllm:num_requests_running{model_name=uneven,engine=1,instance=u" + i + "}", 3);
      vllm(series, "model_name=drafted,engine=0,instance=d" + i, 0);
      vllm(series, "model_name=adapters,engine=0,instance=a" + i, 0);
      series.gauge(
          "vllm:num_requests_waiting_by_reason{reason=deferred,model_name=adapters,engine=0,instance=a%d}"
              .formatted(i),
          30);
      vllm(series, "model_name=split,engine=0,instance=p" + i, 0);
      series.gauge(
          "vllm:nixl_xfer_time_seconds_count{model_name=split,instance=p%d}".formatted(i), 0);
      String pod = ",engine=0,pod=%s-6d4f8b7c9d-bbbb" + (i + 4) + ",instance=%1$s" + i;
      for (String model : List.of("decode", "prefill", "beside-pools")) {
        String prefill = model.equals("prefill") ? "chat" : "prefill";
        String decode = model.equals("decode") ? "chat" : "decode";
        vllm(series, "model_name=" + model + pod.formatted(prefill), 0, 2, 0);
        vllm(series, "model_name=" + model + pod.formatted(decode), 0, 500, 2000);
      }
      vllm(series, "model_name=beside-pools" + pod.formatted("chat"), 0);
      vllm(series, "model_name=offloaded,engine=0,instance=o" + i, 0, 500, 2000);
      vllm(series, "model_name=classifier,engine=0,instance=c" + i, 0, 2, 2000);
      vllm(series, "model_name=hung,engine=0,instance=h" + i, 0);
      vllm(series, "model_name=restarted,engine=0,instance=x" + i, 0);
      firstTokens(series, "vllm:", "model_name=bare,instance=i" + i, "2.5", 2);
    }
    String hung = "{model_name=hung,engine=0,instance=hangs}";
    series
        .gauge(
            "vllm:prompt_tokens_by_source_total" + hung.replace("{", "{source=local_compute,"), 9)
        .gauge("vllm:generation_tokens_total" + hung, 9)
        .gauge("vllm:num_requests_running" + hung, 40)
        .gauge("vllm:num_requests_waiting" + hung, 80)
        .series(
            "vllm:num_requests_waiting{model_name=restarted,engine=0,instance=ends}",
            secondsAgo -> secondsAgo > 320 ? 240 : Double.NaN);
    series.without(secondsAgo -> secondsAgo > 720);
    vllm(series, "model_name=grown,engine=0,instance=new", 0);
    series.to(prometheus);
    vertx = Vertx.vertx();
  }

  @AfterAll
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private static void firstTokens(
      RemoteWrite series, String prefix, String labels, String bound, double rate) {
    String name = prefix + "time_to_first_token_seconds";
    series
        .counter("%s_count{%s}".formatted(name, labels), rate)
        .counter("%s_sum{%s}".formatted(name, labels), 1.1 * rate);
    Map.of("1.0", 0.5, bound, 0.995, "10.0", 1.0, "+Inf", 1.0)
        .forEach((le, share) ->
            series.counter("%s_bucket{le=%s,%s}".formatted(name, le, labels), share * rate));
  }

  private static void vllm(RemoteWrite series, String labels, double rejected) {
    vllm(series, labels, rejected, 500, 0);
  }

  private static void vllm(
      RemoteWrite series, String labels, double rejected, double generated, double transferred) {
    int hits = labels.endsWith("instance=new") ? 0 : 7000;
    int tokensOfAStep = labels.contains("drafted") ? 4 : 1;
    firstTokens(series, "vllm:", labels, "2.5", 2);
    series
        .counter(
            "vllm:prompt_tokens_by_source_total{source=local_compute,%s}".formatted(labels),
            9000 - hits)
        .counter(
            "vllm:prompt_tokens_by_source_total{source=local_cache_hit,%s}".formatted(labels), hits)
        .counter(
            "vllm:prompt_tokens_by_source_total{source=external_kv_transfer,%s}".formatted(labels),
            transferred)
        .counter("vllm:generation_tokens_total{%s}".formatted(labels), generated)
        .counter("vllm:admission_rejections_total{%s}".formatted(labels), rejected)
        .histogram(
            "vllm:inter_token_latency_seconds{%s}".formatted(labels),
            500.0 / tokensOfAStep,
            0.08 * tokensOfAStep)
        .gauge(
            "vllm:num_requests_waiting{%s}".formatted(labels),
            labels.endsWith("queued,engine=0,instance=i0")
                ? 16
                : labels.contains("adapters") ? 30 : 0)
        .gauge("vllm:num_requests_running{%s}".formatted(labels), 40)
        .gauge("vllm:kv_cache_usage_perc{%s}".formatted(labels), 0.25);
  }

  /**
   * Two groups of attention share the requests, and each has two ranks that repeat its series. One
   * client in twenty cancels its stream.
   */
  private static void sglang(RemoteWrite series, String prefix, String labels, double streams) {
    if (streams > 0) {
      firstTokens(series, prefix, "is_streaming=true," + labels, "2.0", streams);
    }
    series
        .histogram(
            prefix + "time_to_first_token_seconds{is_streaming=false,%s}".formatted(labels),
            2 - streams,
            4)
        .counter(prefix + "num_aborted_requests_total{%s}".formatted(labels), 0.1)
        .histogram(prefix + "inter_token_latency_seconds{%s}".formatted(labels), 500, 0.08);
    for (int i = 0; i < 4; i++) {
      String rank = "tp_rank=%d,dp_rank=%d,%s".formatted(i, i / 2, labels);
      series
          .counter(prefix + "realtime_tokens_total{mode=prefill_compute,%s}".formatted(rank), 1000)
          .counter(prefix + "realtime_tokens_total{mode=decode,%s}".formatted(rank), 250)
          .gauge(prefix + "num_queue_reqs{%s}".formatted(rank), labels.contains("mixed") ? 1 : 0)
          .gauge(prefix + "num_running_reqs{%s}".formatted(rank), 20)
          .gauge(prefix + "token_usage{%s}".formatted(rank), 0.25);
    }
  }

  /** Returns the last of some plans. Another load asks too, so that they are read in a batch. */
  private static Decision plan(String load, Map<Parameter, Object> policy) {
    try (PrometheusMetricsSource source =
        SimulatedService.source(prometheus, vertx, SeriesSettings.defaults())) {
      PlanningPipeline pipeline = SimulatedService.pipeline(source);
      for (int ago = 60; ago > 0; ago -= 15) {
        Pipelines.plan(pipeline, request(load, policy), Pipelines.NOW.minusSeconds(ago));
        Pipelines.plan(
            pipeline,
            request(load.equals("vllm:chat") ? "vllm:full" : "vllm:chat", Map.of()),
            Pipelines.NOW.minusSeconds(ago));
      }
      return Pipelines.plan(pipeline, request(load, policy));
    }
  }

  private static PlanRequest request(String load, Map<Parameter, Object> policy) {
    return new PlanRequest(
        target(load),
        new PlanRequest.Check("check", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(REPLICAS, 0, new Limits(0, 100)),
        new PlanRequest.Options(15, Optional.empty(), policy));
  }

  private static ScalingTarget target(String load) {
    return ScalingTarget.of(
        "models",
        new Identity(
            "chat",
            "",
            load.matches("vllm:(shared|relabelled|collected|pushed|decode|prefill|beside-pools)")
                ? "deployment"
                : "",
            Optional.of(NamedLoad.parse(load, "")),
            List.of()),
        "");
  }

  @ParameterizedTest
  @CsvSource({
    "vllm:chat, 2.5",
    "vllm:shared, 2.5",
    "vllm:relabelled, 2.5",
    "vllm:collected, 2.5",
    "vllm:pushed, 2.5",
    "vllm:beside-pools, 2.5",
    "vllm:offloaded, 2.5",
    "vllm:drafted, 2.5",
    "vllm:adapters, 2.5",
    "vllm:restarted, 2.5",
    "sglang:chat, 2",
    "sglang:renamed, 2",
    "sglang:mixed, 2"
  })
  void theLoadAloneGivesAnSloOnTheFirstTokenAndAPlanInTokens(String load, double seconds) {
    Decision decision = plan(load, Map.of());

    assertThat(decision.parameters().latency()).contains(new LatencyObjective(seconds, 99));
    assertThat(decision.slo().orElseThrow().served()).isCloseTo(99.5, within(0.01));
    assertThat(decision.reason())
        .contains(
            "10000 tokens/s",
            "GPUs 50 % busy, target 45 % (a replica is known to run 40 requests at once)",
            "% of the first tokens on time");
    assertThat(decision.desired()[0]).isEqualTo(5);
  }

  /** At one queued replica five times as many requests wait as its first tokens explain. */
  @ParameterizedTest
  @CsvSource({
    "vllm:chat, 10000",
    "sglang:chat, 10000",
    "sglang:mixed, 10000",
    "sglang:batch, 10000",
    "vllm:adapters, 10000",
    "vllm:queued, 20000"
  })
  void theHistoryIsInTheTokensThatArrived(String load, double tokens) {
    assertThat(history(load, 3)).containsOnly(new double[] {tokens}, within(1e-3));
  }

  private static double[] history(String load, int points) {
    try (PrometheusMetricsSource source =
        SimulatedService.source(prometheus, vertx, SeriesSettings.defaults())) {
      return source
          .history(target(load), TimeGrid.endingAt(Pipelines.NOW, 300, points))
          .toCompletableFuture()
          .join()
          .column(Series.REQUEST_RATE)
          .orElseThrow();
    }
  }

  private static PrometheusFleet fleet() {
    return new PrometheusFleet(
        QueryApi.Connector.http(vertx, () -> {}),
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 60, 600),
            SeriesSettings.defaults()),
        1000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vllm:chat", "sglang:chat", "sglang:mixed"})
  void aReportReadsTokensAndLateFirstTokens(String load) {
    try (PrometheusFleet fleet = fleet()) {
      FoundLoad found =
          fleet.loads(Pipelines.NOW).stream()
              .filter(each -> each.load().text().equals(load))
              .findAny()
              .orElseThrow();

      UsageHistory history =
          fleet.history(found, Optional.empty(), TimeGrid.endingAt(Pipelines.NOW, 300, 3));

      assertThat(history.at(Usage.REQUEST_RATE, 2)).isCloseTo(10_000, within(1e-3));
      assertThat(history.at(Usage.FAILED_SHARE, 2)).isCloseTo(0.005, within(1e-6));
      assertThat(history.at(Usage.RUNNING, 2)).isEqualTo(REPLICAS);
    }
  }

  @Test
  void ranksWithTheirOwnPortsAddUpToTheReplicaOfTheCaller() {
    Decision decision = plan("vllm:ranks", Map.of());

    assertThat(decision.reason()).contains("20000 tokens/s", "known to run 80 requests");
    assertThat(decision.desired()[0]).isEqualTo(5);
  }

  @Test
  void embeddingsWithoutStreamsOrASeriesOfGeneratedTokensHaveACapacity() {
    assertThat(plan("sglang:embeddings", Map.of()).reason()).contains("10000 tokens/s", "% busy");
  }

  @Test
  void eachEngineCanRunWhatTheBusiestOneDoes() {
    assertThat(plan("vllm:uneven", Map.of()).reason()).contains("known to run 80 requests");
  }

  @Test
  void requestsAtAServerThatHangsAreAnIncidentAndSpendTheBudget() {
    Decision decision = plan("vllm:hung", Map.of());

    assertThat(decision.load().orElseThrow().lesson().remarks().incident().orElseThrow().symptom())
        .contains("120 requests wait at a server that computes no tokens");
    assertThat(decision.reason()).contains("5 servers report this model");
    assertThat(decision.slo().orElseThrow().served()).isCloseTo(79.6, within(0.1));
  }

  @Test
  void withoutStreamsThereIsAPlanThatSaysWhatItCannotSee() {
    assertThat(plan("sglang:batch", Map.of()).reason())
        .contains("10000 tokens/s", "no first token is timed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vllm:split", "vllm:prefill", "vllm:decode"})
  void separatePoolsGetNoPlanAndAreNotOfferedAsALoad(String load) {
    assertThatThrownBy(() -> plan(load, Map.of()))
        .hasMessageContaining("separate prefill and decode pools are not supported");
    try (PrometheusFleet fleet = fleet()) {
      assertThat(fleet.loads(Pipelines.NOW))
          .extracting(each -> each.load().text())
          .contains("vllm:chat", "vllm:offloaded", "vllm:classifier", "sglang:renamed")
          .doesNotContain(load);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"vllm:full", "sglang:full"})
  void rejectedRequestsAreLoadAndAreNotOnTime(String load) {
    Decision decision = plan(load, Map.of());

    assertThat(decision.reason()).contains("15000 tokens/s");
    assertThat(decision.slo().orElseThrow().served()).isCloseTo(100 * 1.99 / 3, within(0.01));
    assertThat(decision.desired()[0]).isGreaterThanOrEqualTo(7);
  }

  /** The fifth replica computes 9,500 tokens a second, of which a warm one would compute 2,500. */
  @Test
  void theColdCacheOfANewReplicaIsNoLoadNowOrInTheHistory() {
    assertThat(plan("vllm:grown", Map.of()).reason()).contains("12500 tokens/s now");
    assertThat(history("vllm:grown", 3)[2]).isCloseTo(12_500, within(1e-3));
  }

  @Test
  void aLongHistoryIsJoinedFromItsPartsInOrder() {
    double[] tokens = history("vllm:chat", 600);

    assertThat(tokens).hasSize(600);
    assertThat(tokens[300]).isNaN();
    assertThat(tokens[599]).isCloseTo(10_000, within(1e-3));
  }

  @Test
  void withMoreSlotsTheCacheIsTheLimit() {
    assertThat(
            plan("vllm:chat", Map.of(Parameter.CONCURRENCY_PER_REPLICA, 256))
                .model()
                .orElseThrow()
                .slots())
        .isCloseTo(160, within(0.1));
  }

  @Test
  void aLimitThatIsNoBoundNamesTheNearestOnes() {
    assertThat(plan("vllm:chat", Map.of(Parameter.LATENCY_MS, 2000.0)).reason())
        .contains("the nearest are 1000 and 2500");
  }

  @Test
  void firstTokensAloneGiveNoPlan() {
    assertThatThrownBy(() -> plan("vllm:bare", Map.of()))
        .hasCauseInstanceOf(MetricsUnavailableException.class)
        .hasMessageContaining("check that Prometheus keeps all of their series");
  }
}
