package io.productify.optimizer.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.testing.FreePorts;
import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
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
import picocli.CommandLine;

/** The command {@code doctor}, and the option {@code --load}, on a real Prometheus. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealDoctorTest {

  @Parameter Store store;

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    RemoteWrite series = new RemoteWrite(NOW);
    for (char pod : "bcdfgh".toCharArray()) {
      String labels = "namespace=prod,container=server,pod=idle-6d4f8b7c9d-x7k2" + pod;
      series
          .counter("container_cpu_usage_seconds_total{%s}".formatted(labels), 0.25)
          .gauge("kube_pod_container_resource_requests{%s,resource=cpu}".formatted(labels), 1);
    }
    series
        .counter("traefik_router_requests_total{service=shop@nomad}", 250)
        .histogram("traefik_router_request_duration_seconds{service=shop@nomad}", 250, 0.04)
        .counter("http_server_requests_seconds_count{application=shop}", 255)
        .counter("traefik_router_requests_total{service=billing@nomad}", 10)
        .counter("http_server_requests_seconds_count{application=billing}", 30)
        .counter("traefik_router_requests_total{service=quiet@nomad}", 1)
        .counter("http_server_requests_seconds_count{application=quiet,instance=a}", 0.9)
        .counter("http_server_requests_seconds_count{application=quiet,instance=b}", 0.9)
        .counter("http_requests_total{app=cart,namespace=prod}", 40)
        .counter("http_requests_total{app=cart,namespace=staging}", 1)
        .counter("http_requests_total{app='${evil}\"\u001b'}", 0.5)
        .counter(
            "container_cpu_usage_seconds_total{namespace=prod,pod=web-6d4f8b7c9d-x7k2p,container=server}",
            0.25)
        .gauge(
            "kube_pod_container_resource_requests{namespace=prod,pod=web-6d4f8b7c9d-x7k2p,container=server,resource=cpu}",
            0.5)
        .gauge("tomcat_threads_busy_threads{application=shop,instance=a}", 148)
        .gauge("tomcat_threads_config_max_threads{application=shop,instance=a}", 200)
        .gauge("phpfpm_active_processes{job=fpm,namespace=prod,pod=billing-0}", 3)
        .counter("vllm:time_to_first_token_seconds_count{model_name=chat}", 2)
        .counter("vllm:prompt_tokens_by_source_total{model_name=chat,source=local_compute}", 2000)
        .counter("vllm:generation_tokens_total{model_name=chat}", 500)
        .histogram("vllm:inter_token_latency_seconds{model_name=chat}", 500, 0.08)
        .gauge("vllm:num_requests_waiting{model_name=chat}", 0)
        .gauge("vllm:num_requests_running{model_name=chat}", 40)
        .gauge("vllm:num_requests_running{model_name=chat,engine=1}", 30)
        .counter("vllm:time_to_first_token_seconds_count{model_name=bare}", 2)
        .scrapedEvery(60)
        .counter("http_server_request_duration_seconds_count{job=pushed}", 7)
        .to(prometheus);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    prometheus.close();
  }

  private static Outcome doctor(Instant at, String url, String arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new CommandLine(new Doctor(Clock.fixed(at, ZoneOffset.UTC)))
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err, true))
            .execute(("--prometheus " + url + " " + arguments).strip().split(" ", -1));
    return new Outcome(code, out.toString(), err.toString());
  }

  private static Outcome doctor(String arguments) {
    return doctor(NOW, prometheus.url(), arguments);
  }

  @Test
  void listsEveryLoadWithItsRateAndIntervalAndPrintsABlock() {
    Outcome outcome = doctor("");

    assertThat(outcome.code()).isZero();
    assertThat(outcome.out().replaceAll(" +", " "))
        .containsSubsequence(
            "micrometer:shop 255.0 15 s\n",
            "traefik:shop@nomad 250.0 15 s\n",
            "http:cart namespace=prod 40.0 15 s\n",
            "otel:pushed 7.0 60 s\n",
            "http:cart namespace=staging 1.0 15 s\n",
            "load = \"traefik:shop@nomad\"\n")
        .doesNotContain("\u001b");
  }

  @Test
  void aHealthyApplicationGetsItsBlock() {
    Outcome outcome = doctor("traefik:shop@nomad --job shop --namespace prod");

    assertThat(outcome.code()).isZero();
    assertThat(outcome.out().replaceAll(" +", " "))
        .contains("ok load 250.0 requests/s", "ok response time 40 ms", "ok histogram")
        .contains("namespace = \"prod\"", "job = \"shop\"")
        .doesNotContain("metric_app_name", "task ");
  }

  @Test
  void aMissingTimeZoneIsNamedAndFailsNothing() {
    Outcome outcome = doctor("");

    assertThat(outcome.out()).containsPattern("warning: no time zone is set.*OPTIMIZER_TIMEZONE");
    assertThat(outcome.code()).isZero();
  }

  @Test
  void aNameStaysTextInTheBlock() {
    assertThat(doctor("--load http:${evil}\"\u001b").out())
        .contains("\"http:$${evil}\\\"\\u001b\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "--load traefik:shop;1;load = \"traefik:shop@nomad\"",
        "shop;1;load = \"traefik:shop@nomad\"",
        "--platform kubernetes shop;1;load.name: \"traefik:shop@nomad\"",
        "--platform kubernetes http:cart;0;set load.matchers to namespace=prod",
        "--platform swarm http:cart;0;set swarmctl.load_matchers to namespace=prod",
        "--load otel:pushed;0;7.0 requests/s",
        "vllm:chat;0;2500 are computed in a second",
        "--platform kubernetes vllm:chat;0;terminationGracePeriodSeconds are at least 100 s",
        "vllm:chat;0;its concurrency_per_replica is 2 times",
        "vllm:bare;1;check that Prometheus keeps all of their series",
        "--load otel:pushed;0;a guess from the replica's size, so no served share is reported: set requests_per_second_per_replica",
        "http:catr;1;load = \"http:cart\"",
        "--load http:cart --load-matchers env=prod;1;with env=prod",
        "--load http:cart;0;set load_matchers to namespace=prod or namespace=staging"
      })
  void saysWhichSettingMendsAnApplication(String arguments, int code, String remedy) {
    Outcome outcome = doctor(arguments);

    assertThat(outcome.out()).contains(remedy);
    assertThat(outcome.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "micrometer:shop;ok threads 74 % busy: 148 of 200 in the mean replica;concurrency_per_replica",
        "traefik:shop@nomad;set replica_matchers = \"application=shop\"\\s+ok threads 74 %;note limit",
        "--platform swarm traefik:shop@nomad;set swarmctl.replica_matchers: \"application=shop\";note limit",
        "traefik:billing@nomad;set replica_matchers, such as to application=shop or job=fpm;note limit",
        "traefik:billing@nomad --replica-matchers job=fpm;ok workers 3.0 busy.*\\s+note limit unknown: set concurrency_per_replica;note resources",
        "--platform kubernetes --load traefik:billing@nomad --namespace prod --app billing;ok workers 3.0 busy;replica_matchers",
        "--platform kubernetes traefik:billing@nomad;name the workload with --namespace and --app;ok workers",
        "micrometer:quiet;nothing shows an overload.* set concurrency_per_replica;ok threads"
      })
  void itSaysHowBusyTheReplicasAreOrWhatWouldTell(String arguments, String found, String absent) {
    Outcome outcome = doctor(arguments);

    assertThat(outcome.out().replaceAll(" +", " ")).containsPattern(found).doesNotContain(absent);
    assertThat(outcome.code()).isZero();
  }

  @Test
  void aPrometheusWithoutLoadOrOutOfReachIsOneLine() {
    Outcome empty = doctor(NOW.minusSeconds(86_400), prometheus.url(), "");
    Outcome away = doctor(NOW, "http://127.0.0.1:" + FreePorts.next(), "");

    assertThat(empty.err()).hasLineCount(1).contains("traefik, envoy", "load-sources-file");
    assertThat(away.err()).hasLineCount(1).contains("cannot be reached", "--prometheus");
    assertThat(List.of(empty.code(), away.code())).containsOnly(1);
  }

  @ParameterizedTest
  @CsvSource({
    "--load trafik:shop, known are traefik",
    "--load query, --query",
    "--load http:cart --query up, --query needs --load query",
    "--platform k8s, swarm or kubernetes",
    "traefik:shop --replica-matchers shop, --replica-matchers is invalid",
    "--replica-matchers job=shop, --replica-matchers needs a --load",
    "--job shop, --load"
  })
  void aWrongOptionIsNamed(String arguments, String message) {
    Outcome outcome = doctor(arguments);

    assertThat(outcome.code()).isEqualTo(2);
    assertThat(outcome.err().lines().findFirst().orElseThrow()).contains(message);
  }

  @ParameterizedTest
  @CsvSource({
    "backtest --trace prometheus --step-seconds 15 --capacity 100 --engine exact, \"trace\" : \"shop@nomad\"",
    "calibrate --group web, \"app\" : \"shop@nomad\""
  })
  void otherCommandsReadANamedLoad(String command, String printed) {
    String span = " --from %s --to %s".formatted(NOW.minusSeconds(1700), NOW);
    String line = command + " --json --load traefik:shop@nomad --prometheus " + prometheus.url();

    Outcome outcome = Outcome.of(List.of((line + span).split(" ", -1)));

    assertThat(outcome.out().replaceAll(" +", " "))
        .as(outcome.err())
        .contains(printed.replaceAll(" +", " "));
  }

  @ParameterizedTest
  @CsvSource({"otel:pushed, 0, ''", "otel:pushde, 1, did you mean otel:pushed?"})
  void backtestFindsALoadThatIsScrapedOnceAMinuteOrProposesItsName(
      String load, int code, String message) {
    String line =
        "backtest --trace prometheus --step-seconds 15 --capacity 100 --engine exact --load %s --prometheus %s --from %s --to %s"
            .formatted(load, prometheus.url(), NOW.minusSeconds(1500), NOW);

    Outcome outcome = Outcome.of(List.of(line.split(" ", -1)));

    assertThat(outcome.err()).contains(message);
    assertThat(outcome.code()).isEqualTo(code);
  }

  private static JsonNode printed(String arguments, String firstKey) throws IOException {
    String out = doctor(arguments).out();
    assertThat(out).doesNotContain("Nomad", "policy", "strategy", " = ");
    return new YAMLMapper().readTree(out.substring(out.indexOf("\n" + firstKey + ":")));
  }

  @Test
  void onKubernetesItPrintsAResourceThatOnlyObserves() throws IOException {
    JsonNode resource = printed("--platform kubernetes http:cart --namespace prod", "apiVersion");

    assertThat(resource.at("/metadata/namespace").asText()).isEqualTo("prod");
    assertThat(resource.at("/spec/mode").asText()).isEqualTo("observe");
    assertThat(resource.at("/spec/scaleTargetRef/name").asText()).isEqualTo("cart");
    assertThat(resource.at("/spec/load"))
        .hasToString("{\"name\":\"http:cart\",\"serviceLevel\":99.9}");
    assertThat(
            printed("--platform kubernetes", "apiVersion").at("/spec/scaleTargetRef/name").asText())
        .isEqualTo("YOUR-WORKLOAD");
  }

  @Test
  void aNameStaysTextInTheResourceAndInTheLabels() throws IOException {
    String load = "http:${evil}\"\u001b";

    assertThat(
            printed("--platform kubernetes " + load, "apiVersion").at("/spec/load/name").asText())
        .isEqualTo(load);
    assertThat(
            printed("--platform swarm " + load, "deploy")
                .at("/deploy/labels/swarmctl.load")
                .asText())
        .isEqualTo(load.replace("$", "$$"));
  }

  @Test
  void itOffersCpuAndChecksIt() {
    assertThat(doctor("--platform kubernetes").out())
        .contains("doctor --load cpu --namespace NAMESPACE --app WORKLOAD");
    assertThat(doctor("--platform kubernetes cpu --namespace prod --app web").out())
        .contains("cores on 1 replicas", "a warm replica uses 50 %", "name: \"cpu\"")
        .containsPattern(
            "note +limit +none is known; if replicas have one, set load.maxCpuUtilization");
    assertThat(doctor("--platform kubernetes cpu --namespace prod --app other").out())
        .containsPattern("fault +load .*/metrics/cadvisor");
    assertThat(doctor("cpu").err()).contains("--load cpu needs --job JOB --group GROUP");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "micrometer:shop;note better load .* set load = \"traefik:shop@nomad\"",
        "micrometer:quiet;note better load .* set load = \"traefik:quiet@nomad\"",
        "micrometer:billing;ok proxy traefik:billing@nomad counts only 10.0 requests/s",
        "traefik:billing@nomad;note better load .* set load = \"micrometer:billing\""
      })
  void itNamesTheBetterLoadAndPrintsTheNamedOne(String load, String finding) {
    assertThat(doctor(load).out().replaceAll(" +", " "))
        .containsPattern(finding)
        .contains("\n load = \"" + load + "\"\n");
  }

  @Test
  void aCounterInsideTheReplicasSaysWhatItCannotSee() {
    assertThat(doctor("micrometer:billing").out())
        .contains(
            "counted inside the replicas",
            "cannot see waiting, refusals or clients that leave",
            "and plans keep more replicas",
            "sees_overload to true");
    assertThat(doctor("traefik:shop@nomad").out())
        .doesNotContain("and plans keep more replicas", "better load");
  }

  /** Six pods at 25 % need three at 70 %. A single pod is below the minimum of the resource. */
  @ParameterizedTest
  @CsvSource({"cpu", "traefik:billing@nomad"})
  void itSaysWhatALimitWouldSave(String load) {
    String options = "--platform kubernetes --namespace prod --load " + load;

    assertThat(doctor(options + " --app idle").out())
        .containsPattern(
            "saving +the line load.maxCpuUtilization: 70 would save about 50 % .* only if nothing else");
    assertThat(doctor(options + " --app web").out()).doesNotContain("would save");
  }
}
