package io.productify.swarm.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.swarm.Made;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Service;
import io.productify.swarm.drain.Move;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two replicas with a limit of half a CPU. The lines are those of cAdvisor 0.53 and Traefik 3, with
 * fewer labels.
 */
class SignalsTest {

  private static final Json SERVICE =
      Made.service(2).with("Spec/TaskTemplate/Resources/Limits/NanoCPUs", 500_000_000);
  private static final Cluster CLUSTER =
      Made.cluster(
          SERVICE, List.of(Made.task(1, "a"), Made.task(2, "b")), Made.node("a"), Made.node("b"));

  private static Stream<String> cpu(String sample) {
    return Stream.of("t1", "gone")
        .map(task ->
            "container_cpu_usage_seconds_total{container_label_com_docker_swarm_task_id=\"%s\",cpu=\"total\"} %s"
                .formatted(task, sample));
  }

  private static Map<String, Double> signals(Exposition cadvisor, Exposition... proxies) {
    return new Signals(List.of(cadvisor), List.of(proxies))
        .of(Service.of(SERVICE), CLUSTER, Made.NOW, Duration.ZERO);
  }

  @ParameterizedTest(name = "{0} read at {1} ms: {2} %")
  @CsvSource({
    "13 30000, 3, 20",
    "12 20000, 120001, 40",
    "12 20000, 120002,",
    "1 30000, 3,",
    "NaN 30000, 3,",
    "+Inf 30000, 3,"
  })
  void anOldSampleKeepsItsRateAndAnOddOneHasNone(String third, long readAt, Double percent) {
    Map<String, Double> signals =
        signals(
            Exposition.NONE
                .next(cpu("10 10000"), 1)
                .next(cpu("12 20000"), 2)
                .next(cpu(third), readAt));

    assertThat(signals.get("average_cpu")).isEqualTo(percent);
    assertThat(signals).containsEntry("measured", percent == null ? 0.0 : 1.0);
  }

  private static Stream<String> traffic(int seconds) {
    return Stream.of(
            "requests_total{code=\"200\",service=\"shop_web\"} " + 9 * seconds,
            "requests_total{code=\"502\",service=\"shop_web\"} " + seconds,
            "request_duration_seconds_sum{code=\"200\",service=\"shop_web\"} " + 2 * seconds)
        .map("traefik_service_"::concat);
  }

  @Test
  void trafficIsTheSumOfAllProxiesAndUnknownWhileOneIsSilentOrNew() {
    Exposition first = Exposition.NONE.next(traffic(1), 1000);
    Exposition proxy = first.next(traffic(2), 2000);

    assertThat(signals(Exposition.NONE, proxy, proxy))
        .containsAllEntriesOf(
            Map.of("request_rate", 20.0, "error_rate", 2.0, "response_ms", 200.0));
    assertThat(signals(Exposition.NONE, proxy, Exposition.NONE)).doesNotContainKey("request_rate");
    assertThat(signals(Exposition.NONE, proxy, first)).doesNotContainKey("request_rate");
  }

  /** Returns a second of a proxy; each line has the growth of its series as its value. */
  private static Exposition second(String... lines) {
    Stream<String> zeros =
        Stream.of(lines).map(line -> "traefik_service_" + line.replaceFirst(" [0-9.]+$", " 0"));
    return Exposition.NONE
        .next(zeros, 1000)
        .next(Stream.of(lines).map("traefik_service_"::concat), 2000);
  }

  @ParameterizedTest
  @CsvSource({"websocket", "sse"})
  void theLifetimeOfAStreamIsNoResponseTime(String protocol) {
    String stream = "{protocol=\"" + protocol + "\",service=\"shop_web\"} ";
    String request = "{protocol=\"http\",service=\"shop_web\"} ";

    assertThat(
            signals(
                Exposition.NONE,
                second(
                    "requests_total" + request + 20,
                    "request_duration_seconds_sum" + request + 0.5,
                    "requests_total" + stream + 1,
                    "request_duration_seconds_sum" + stream + 300)))
        .containsEntry("response_ms", 25.0);
    assertThat(signals(Exposition.NONE, second("requests_total" + stream + 1)))
        .containsEntry("request_rate", 1.0)
        .doesNotContainKey("response_ms");
  }

  @ParameterizedTest
  @CsvSource({"@docker", "@swarm"})
  void allServicesOfTraefik2Or3AreAddedUp(String provider) {
    Service service =
        Service.of(
            SERVICE.with(
                "Spec/Labels",
                Map.of(
                    "traefik.http.services.admin.loadbalancer.server.port",
                    "81",
                    "traefik.http.services.shop.loadbalancer.server.port",
                    "80")));
    Signals measured =
        new Signals(
            List.of(),
            List.of(
                second(
                    "requests_total{service=\"admin" + provider + "\"} 1",
                    "requests_total{service=\"shop" + provider + "\"} 900")));

    assertThat(measured.of(service, CLUSTER, Made.NOW, Duration.ZERO))
        .containsEntry("request_rate", 901.0);
  }

  @ParameterizedTest
  @CsvSource({"shop@docker", "shop@swarm"})
  void theConnectionsThatTraefik2CountsAreRead(String app) {
    Service service = Service.of(SERVICE.with("Spec/Labels/swarmctl.app", app));
    Signals measured =
        new Signals(
            List.of(),
            List.of(
                second(
                    "requests_total{service=\"shop@docker\"} 900",
                    "open_connections{protocol=\"websocket\",service=\"shop@docker\"} 40")));

    assertThat(measured.of(service, CLUSTER, Made.NOW, Duration.ZERO))
        .containsEntry("connections", 40.0);
    assertThat(measured.lacksConnections()).isFalse();
    assertThat(new Signals(List.of(), List.of(second())).lacksConnections()).isTrue();
    assertThat(new Signals(List.of(), List.of(Exposition.NONE)).lacksConnections())
        .as("while the proxy is silent")
        .isFalse();
  }

  @Test
  void aLabelIsFoundByItsWholeNameAndItsValueStaysText() {
    Exposition proxy =
        second(
            "requests_total{note=\"a \\\"} 7, \\\\\",service=\"shop_web\",to_service=\"other\",zipcode=\"5\"} 3",
            "requests_total{service=\"shop_web 1");

    assertThat(signals(Exposition.NONE, proxy))
        .containsEntry("request_rate", 3.0)
        .containsEntry("error_rate", 0.0);
  }

  @Test
  void aReplicaInItsWarmUpGivesNoSignal() {
    Signals measured = Measured.of(CLUSTER.tasks(), 0.5);
    Duration warmUp = Duration.ofSeconds(60);

    assertThat(measured.of(Service.of(SERVICE), CLUSTER, Made.NOW.plusSeconds(59), warmUp))
        .containsEntry("warming_up", 2.0)
        .doesNotContainKeys("max_cpu", "average_cpu", "max_limit_memory");
    assertThat(measured.of(Service.of(SERVICE), CLUSTER, Made.NOW.plusSeconds(60), warmUp))
        .containsEntry("max_cpu", 100.0);
  }

  private static String memory(int bytes) {
    return "container_memory_working_set_bytes{container_label_com_docker_swarm_task_id=\"t1\"} "
        + bytes;
  }

  @Test
  void aDrainCountsTwiceTheMemoryThatReplicasUseWithoutAReservation() {
    Signals measured =
        new Signals(List.of(Exposition.NONE.next(Stream.of(memory(51)), 1)), List.of());

    assertThatThrownBy(() -> Move.drain(CLUSTER.requireNode("a"), CLUSTER, measured, Made.NOW))
        .hasMessageContaining("room");
  }

  @Test
  void aNodeThatHangsDoesNotHideTheOthers() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/hangs", exchange -> {});
    server.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(memory(40).getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    try {
      URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
      Log log = new Log(line -> {});
      Scraper cadvisor = new Scraper(List.of(url.resolve("/hangs"), url.resolve("/metrics")), log);
      Instant end = Instant.now().plusSeconds(300);

      assertThat(
              Stream.generate(
                      () -> Signals.read(cadvisor, Instant.EPOCH, new Scraper(List.of(), log)))
                  .takeWhile(read -> Instant.now().isBefore(end))
                  .anyMatch(read -> read.memoryBytes(CLUSTER.tasks().get(0)) == 40))
          .isTrue();
    } finally {
      server.stop(0);
    }
  }

  /** Tells whether a selector in a field of the first source, which is Traefik, matches. */
  private static boolean selects(List<String> sources, String field, Map<String, String> labels) {
    String line =
        sources.stream()
            .filter(one -> one.strip().startsWith(field + ":"))
            .findFirst()
            .orElseThrow();
    return Pattern.compile("\\{.*?}")
        .matcher(line)
        .results()
        .anyMatch(selector ->
            Pattern.compile("(\\w+)([=!])~\"(.*?)\"")
                .matcher(selector.group())
                .results()
                .allMatch(one ->
                    labels.getOrDefault(one.group(1), "").matches(one.group(3))
                        == one.group(2).equals("=")));
  }

  @ParameterizedTest
  @CsvSource({"http", "grpc", "grpc-web", "websocket", "sse"})
  void everyStatusCountsAsInTheSourcesOfTheOptimizer(String protocol) throws IOException {
    List<String> sources =
        Files.readAllLines(Path.of("../optimizer/adapters/src/main/resources/load-sources.yml"));
    for (int code = 0; code < 600; code++) {
      Map<String, String> labels = Map.of("code", "" + code, "protocol", protocol);
      String series =
          "{code=\"%d\",protocol=\"%s\",service=\"shop_web\"} 1".formatted(code, protocol);

      Map<String, Double> signals =
          signals(
              Exposition.NONE,
              second("requests_total" + series, "request_duration_seconds_sum" + series));

      assertThat(signals)
          .as(series)
          .containsEntry("request_rate", 1.0)
          .containsEntry("error_rate", selects(sources, "errors", labels) ? 1.0 : 0.0);
      assertThat(signals.containsKey("response_ms"))
          .as(series)
          .isEqualTo(
              selects(sources, "histogram", labels)
                  && !selects(sources, "refused", labels)
                  && !selects(sources, "without_work", labels));
    }
  }

  @Test
  void aRetriedRequestCountsOnceWhereItsRouterCountsIt() {
    IntFunction<Stream<String>> lines =
        second ->
            Stream.concat(
                traffic(second),
                Stream.of(
                    "traefik_router_requests_total{code=\"200\",service=\"shop_web\"} "
                        + 9 * second));

    assertThat(
            signals(
                Exposition.NONE,
                Exposition.NONE.next(lines.apply(1), 1000).next(lines.apply(2), 2000)))
        .containsEntry("request_rate", 9.0)
        .containsEntry("error_rate", 0.0);
  }
}
