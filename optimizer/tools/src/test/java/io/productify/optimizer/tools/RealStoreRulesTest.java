package io.productify.optimizer.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.PrometheusPodLoads;
import io.productify.optimizer.adapters.prometheus.PrometheusSignals;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.ScrapedSetup;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.LoadSourceFile;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.ResourceFile;
import io.productify.optimizer.adapters.prometheus.settings.ResourceSeries;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.learn.objectives.ObjectivesCache;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.load.source.PodNames;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.tools.doctor.Doctor;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.mutiny.core.Vertx;
import io.vertx.mutiny.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Every query of every source, command and report keeps the rules of the usual stores. A proxy
 * notes them on their way to a real Prometheus 2.42.
 */
@Tag("real-prometheus")
class RealStoreRulesTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:07:11Z");

  /**
   * The members of a batch have names of Kubernetes' greatest length, which no single query can
   * list.
   */
  private static final int BATCH = 24;

  private static final List<String> WORKLOADS =
      IntStream.range(0, BATCH).mapToObj(i -> i + "-" + "w".repeat(57)).toList();

  /** A call, a range, a selector, a join or a modifier. */
  private static final Pattern PROMQL =
      Pattern.compile(
          "[a-z_]{3}\\(|\\[%|\\{%|__name__| offset | @ |\\b(by|on|without|ignoring) \\(");

  /** Parts of a regular expression and of a message that look like PromQL. */
  private static final List<String> OTHER_TEXT = List.of("grafana(", "a trailing or vector(0)");

  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
  private static final Pattern NAMELESS =
      Pattern.compile("(?<![\\w:])\\{(?!__name__=\")|__name__(=~|!)");
  private static final Pattern DAYS_BACK = Pattern.compile("(?:\\[|offset )(\\d+)([smhd])\\b");

  private record Sent(
      Map<String, String> parameters, int addressLength, String cacheControl, int status) {

    String query() {
      return parameters.getOrDefault("query", "");
    }

    String withoutStrings() {
      return STRING.matcher(query()).replaceAll("\"\"");
    }

    long number(String name) {
      return Long.parseLong(parameters.getOrDefault(name, "1"));
    }

    long secondsBack() {
      return DAYS_BACK
          .matcher(withoutStrings())
          .results()
          .mapToLong(time ->
              Long.parseLong(time.group(1))
                  * Map.of("s", 1, "m", 60, "h", 3600, "d", 86_400).getOrDefault(time.group(2), 1))
          .max()
          .orElse(0);
    }
  }

  private record Rule(String text, String reference, Predicate<Sent> holds) {}

  private static final List<Rule> RULES =
      List.of(
          new Rule(
              "each selector has one exact metric name",
              "Google, PromQL compatibility: Matching on metric names; Azure, Query Prometheus metrics: API limitations",
              sent -> !NAMELESS.matcher(sent.withoutStrings()).find()),
          new Rule(
              "Prometheus 2.42 evaluates it, unless it tries quoted labels",
              "Google, PromQL compatibility: at parity with Prometheus 2.44",
              sent ->
                  sent.status() == 200
                      || Pattern.compile("[{,(]\"\"[=!,)]")
                          .matcher(sent.withoutStrings().replace(",\"\",\"\",\"\",\"\")", ")"))
                          .find()),
          new Rule(
              "it has no @ and no negative offset",
              "Thanos, query: --enable-feature; Prometheus before 2.33, Feature flags",
              sent -> !Pattern.compile("@|offset -").matcher(sent.withoutStrings()).find()),
          new Rule(
              "it has at most 16,384 bytes",
              "VictoriaMetrics, -search.maxQueryLen",
              sent -> sent.query().getBytes(UTF_8).length <= 16_384),
          new Rule(
              "its address has at most 8 kB",
              "nginx, large_client_header_buffers",
              sent -> sent.addressLength() < 8192),
          new Rule(
              "it covers at most 32 days",
              "Azure, Azure Monitor service limits: Prometheus queries; Amazon, Managed Service for Prometheus service quotas",
              sent ->
                  sent.number("end") - sent.number("start") + sent.secondsBack() <= 32 * 86_400),
          new Rule(
              "it has at most 11,000 points",
              "Prometheus, web/api/v1; the query front ends of Thanos and Mimir",
              sent -> (sent.number("end") - sent.number("start")) / sent.number("step") < 11_000),
          new Rule(
              "its range begins and ends at multiples of its step",
              "Thanos, --query-range.align-range-with-step; Mimir, -query-frontend.align-queries-with-step",
              sent ->
                  sent.number("start") % sent.number("step") == 0
                      && sent.number("end") % sent.number("step") == 0),
          new Rule(
              "its result is not cached",
              "Thanos, Query Frontend: Excluded from caching; Mimir, Results cache",
              sent -> sent.cacheControl().equals("no-store")));

  private final List<Sent> sent = Collections.synchronizedList(new ArrayList<>());
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void everyQueryKeepsEveryRule(@TempDir Path folder) throws Exception {
    Vertx vertx = Vertx.vertx();
    try (RealPrometheus prometheus = RealPrometheus.receiving(Store.PROMETHEUS_2, folder)) {
      List<List<String>> fleets = write(prometheus);
      int port =
          vertx
              .createHttpServer(new HttpServerOptions().setMaxInitialLineLength(1 << 20))
              .requestHandler(request ->
                  request
                      .body()
                      .subscribe()
                      .with(body -> pass(request, body.toString(), prometheus)))
              .listenAndAwait(0, "127.0.0.1")
              .actualPort();
      String url = "http://127.0.0.1:" + port;
      for (List<String> fleet : fleets) {
        plan(
            vertx,
            url,
            fleet.stream()
                .map(load ->
                    target(
                        "app", "job", NamedLoad.parse(load, "sum(rate(pfy_total_requests[1m]))")))
                .toList());
      }
      for (Orchestrator orchestrator : Orchestrator.values()) {
        plan(
            vertx,
            url,
            WORKLOADS.stream()
                .map(name ->
                    target(
                        name,
                        orchestrator == Orchestrator.NOMAD ? name : "statefulset",
                        NamedLoad.cpu(orchestrator)))
                .toList());
      }
      resources(vertx, url);
      try (PrometheusPodLoads pods = new PrometheusPodLoads(vertx, settings(url))) {
        pods.of("prod", new PodNames("deployment", WORKLOADS.get(0)), NOW)
            .toCompletableFuture()
            .join();
      }
      awaited(ScrapedSetup.read(vertx, settings(url), NOW));
      commands(url, folder);
    } finally {
      vertx.closeAndAwait();
    }

    for (Rule rule : RULES) {
      assertThat(sent.stream().filter(rule.holds().negate()).limit(1))
          .as("%s (%s)", rule.text(), rule.reference())
          .isEmpty();
    }
    assertThat(templates().filter(template -> !wasSent(template)))
        .as("PromQL of the adapter that this test has not sent")
        .isEmpty();
    LoadSourceFile.SHIPPED.stream()
        .flatMap(source -> source.conventions().stream())
        .forEach(convention ->
            assertThat(
                    sent.stream()
                        .anyMatch(one ->
                            one.query().contains(convention.presence().metric())
                                && one.query().contains("last_over_time")))
                .as("%s is read", convention.presence().metric())
                .isTrue());
  }

  /**
   * Returns the strings of the adapter's source that are PromQL, so that no new query is missed.
   */
  private static Stream<String> templates() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files =
        Files.walk(
            Path.of("../adapters/src/main/java/io/productify/optimizer/adapters/prometheus"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines.stream()
        .filter(line ->
            !line.contains("Pattern.compile")
                && !line.contains("'\"'")
                && OTHER_TEXT.stream().noneMatch(line::contains))
        .flatMap(line -> STRING.matcher(line).results())
        .map(found -> found.group().substring(1, found.group().length() - 1).translateEscapes())
        .filter(PROMQL.asPredicate())
        .distinct();
  }

  private boolean wasSent(String template) {
    List<String> parts = List.of(template.split("%(\\d\\$)?[sd]", -1));
    return sent.stream()
        .map(Sent::query)
        .anyMatch(query -> parts.stream().allMatch(query::contains));
  }

  private static void writeCpu(RemoteWrite series, String name) {
    series
        .counter(
            "container_cpu_usage_seconds_total{namespace=prod,container=server,pod=%s-0}"
                .formatted(name),
            1)
        .counter(
            "container_cpu_usage_seconds_total{container_label_com_docker_swarm_service_name=%1$s,container_label_com_docker_swarm_task_id=%1$s}"
                .formatted(name),
            1)
        .gauge(
            "nomad_client_allocs_cpu_total_ticks{namespace=prod,exported_job=%1$s,task_group=%1$s,task=server,alloc_id=%1$s}"
                .formatted(name),
            500);
  }

  private static void writeResources(RemoteWrite series, String name) {
    for (ResourceSeries resource : ResourceFile.SHIPPED) {
      Stream.concat(resource.use().stream(), resource.limit().gauges().stream())
          .forEach(one ->
              series.gauge(
                  "%s{namespace=prod,pod=%s-0%s}"
                      .formatted(
                          one.metric(),
                          name,
                          one.matchers().stream()
                              .map(each -> "," + each)
                              .collect(Collectors.joining())),
                  1));
    }
  }

  /** Reads each resource by pods and by matchers: alone, in a batch, and after a shared search. */
  private static void resources(Vertx vertx, String url) {
    PrometheusSettings all = settings(url);
    for (ResourceSeries resource : ResourceFile.SHIPPED) {
      PrometheusSettings settings =
          new PrometheusSettings(
              all.endpoint(), all.window(), all.series().withResources(List.of(resource)));
      try (PrometheusMetricsSource source =
          new PrometheusMetricsSource(vertx, settings, () -> {})) {
        for (int second : List.of(0, 15, 330)) {
          for (String name : WORKLOADS) {
            Optional<String> matchers =
                Optional.of("pod=" + name + "-0").filter(any -> name.length() % 2 == 1);
            assertThat(
                    source
                        .readResources(
                            new MetricsSource.ResourceQuery(
                                target(name, "statefulset", new NamedLoad("traefik", name)),
                                Orchestrator.KUBERNETES,
                                matchers,
                                NOW.plusSeconds(second)))
                        .toCompletableFuture()
                        .join())
                .as(resource.id())
                .hasSize(1);
          }
        }
      }
    }
  }

  private static ScalingTarget target(String name, String job, NamedLoad load) {
    return ScalingTarget.of(name, new Identity(name, "prod", job, Optional.of(load), List.of()), "")
        .withRefusalsApart();
  }

  private static PrometheusSettings settings(String url) {
    return new PrometheusSettings(
        new Endpoint(url, Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
        new WindowSettings(15, 10, 3600),
        new SeriesSettings("app", List.of("path!=/health"), Map.of(), Map.of()));
  }

  /** Writes a fleet for each convention, and returns their loads. */
  private static List<List<String>> write(RealPrometheus prometheus)
      throws IOException, InterruptedException {
    RemoteWrite series =
        new RemoteWrite(NOW.plusSeconds(900))
            .counter("pfy_total_requests{app=shop}", 5)
            .counter("traefik_router_requests_total{service=shop}", 5)
            .gauge("kube_deployment_status_replicas_available{namespace=prod,deployment=shop}", 3)
            .gauge("kube_statefulset_status_replicas_ready{namespace=prod,statefulset=cart}", 3)
            .gauge("kube_pod_owner{namespace=prod,owner_kind=Job,owner_name=dump-29460130}", 1)
            .counter("traefik_router_requests_total{service=cart}", 5)
            .counter("traefik_router_requests_total{service=stall@swarm}", 5)
            .gauge("container_last_seen{container_label_com_docker_swarm_service_name=stall}", 2e9)
            .series(
                "traefik_router_requests_total{service=shop,instance=ends}",
                ago -> ago < 700 ? Double.NaN : 1e6 - ago)
            .counter("traefik_router_requests_total{service=till@nomad}", 5)
            .gauge(
                "nomad_client_allocs_cpu_allocated{namespace=prod,exported_job=till,task_group=web,task=server,alloc_id=a}",
                500);
    List<List<String>> fleets =
        new ArrayList<>(
            List.of(
                List.of(
                    "default:shop", "default:missing", "otel:missing", "traefik:shop", "query")));
    for (LoadSource source : LoadSourceFile.SHIPPED) {
      for (Convention convention : source.conventions()) {
        int size = convention.equals(source.conventions().get(0)) ? BATCH : 1;
        List<String> names =
            IntStream.range(0, size)
                .mapToObj(i -> "%d-%d-%s".formatted(fleets.size(), i, "x".repeat(57)))
                .toList();
        for (String name : names) {
          String value =
              convention
                  .naming()
                  .pattern()
                  .replace("(?:http|grpc)", "http")
                  .replace(".+", "0")
                  .replaceAll("\\[(\\w)\\w*]\\{1,10}", "$1")
                  .replace("NAME", name);
          String fixed =
              convention.presence().matchers().stream()
                  .filter(each -> each.operator().equals("="))
                  .map(each -> "," + each)
                  .collect(Collectors.joining());
          series.counter(
              "%s{%s=%s%s}"
                  .formatted(
                      convention.presence().metric(),
                      convention.naming().labels().get(0),
                      value,
                      fixed),
              5);
        }
        fleets.add(names.stream().map(name -> source.name() + ":" + name).toList());
      }
    }
    WORKLOADS.forEach(name -> writeCpu(series, name));
    WORKLOADS.forEach(name -> writeResources(series, name));
    series.to(prometheus);
    return fleets;
  }

  /**
   * Reads all that plans read: first alone, then in a batch, and then when names and intervals are
   * due again.
   */
  private static void plan(Vertx vertx, String url, List<ScalingTarget> targets) {
    PrometheusSettings settings = settings(url);
    ScalingTarget first = targets.get(0);
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, settings, () -> {});
        PrometheusSignals signals =
            new PrometheusSignals(vertx, settings, SignalSettings.defaults(), () -> {})) {
      Outcomes.Query newest =
          new Outcomes.Query(15, OptionalDouble.of(1), 0, 0, 0, Optional.empty());
      for (int second : List.of(0, 15, 330)) {
        targets.forEach(target ->
            awaited(
                source.read(
                    new MetricsQuery(
                        target,
                        2,
                        NOW.plusSeconds(second),
                        MetricsSource.Size.REPORTED,
                        false,
                        Optional.of(newest)))));
      }
      Outcomes.Query all =
          new Outcomes.Query(
              45, OptionalDouble.of(1), 3, 45, 120, Optional.of(new Outcomes.Span(200, 100)));
      awaited(
          source.read(
              new MetricsQuery(
                  first,
                  2,
                  NOW.plusSeconds(345),
                  MetricsSource.Size.REQUIRED,
                  true,
                  Optional.of(all))));
      awaited(source.history(first, TimeGrid.endingAt(NOW, 3600, 24 * 60)));
      awaited(source.ping(NOW));
      if (first.isCpu()) {
        awaited(source.readWitness(first, 2, NOW.plusSeconds(360)));
      }
      if (source.isQueue(first)) {
        awaited(source.readQueue(first, 3600, NOW));
      }
      awaited(
          new ObjectivesCache(signals, 1)
              .earlier(first, 99.9, Optional.of(new LatencyObjective(0.5, 95)), NOW));
      // Their queries are sent although there are no nodes.
      awaited(signals.nodes(NOW).exceptionally(none -> List.of()));
      awaited(signals.usage("default", NOW).exceptionally(none -> Map.of()));
    }
  }

  private void commands(String url, Path folder) {
    String span = " --from %s --to %s".formatted(NOW.minus(Duration.ofDays(40)), NOW);
    for (String command :
        List.of(
            "backtest --trace prometheus --load traefik:shop --step-seconds 900 --capacity 100 --engine exact"
                + span,
            "calibrate --group web --load traefik:shop" + span,
            "report --name shop,cart,till,stall,dump --queries-per-second 100 --out "
                + folder.resolve("report")
                + span)) {
      int before = sent.size();
      Outcome outcome = Outcome.of(List.of((command + " --prometheus " + url).split(" ", -1)));
      assertThat(sent.size()).as(outcome.err()).isGreaterThan(before);
    }
    for (String load : List.of("traefik:shop", "traefik:shpo")) {
      new CommandLine(new Doctor(Clock.fixed(NOW, ZoneOffset.UTC)))
          .setOut(new PrintWriter(new StringWriter()))
          .setErr(new PrintWriter(new StringWriter()))
          .execute("--prometheus", url, load);
    }
  }

  private static void awaited(CompletionStage<?> stage) {
    stage.toCompletableFuture().join();
  }

  private void pass(HttpServerRequest request, String body, RealPrometheus prometheus) {
    String form = body.isEmpty() ? request.query() : body;
    Map<String, String> parameters =
        Stream.of(form.split("&", -1))
            .map(pair -> pair.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    HttpRequest passed =
        HttpRequest.newBuilder(URI.create(prometheus.url() + request.path()))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    var _ =
        http.sendAsync(passed, HttpResponse.BodyHandlers.ofString())
            .thenAccept(response -> {
              sent.add(
                  new Sent(
                      parameters,
                      request.uri().length(),
                      String.valueOf(request.getHeader("Cache-Control")),
                      response.statusCode()));
              request.response().setStatusCode(response.statusCode()).endAndForget(response.body());
            });
  }
}
