package io.productify.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One optimizer reads the requests that real Traefiks, HAProxy, Caddy and Micrometer count. */
@Tag("nomad")
class RealProgramsTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TOKEN = "sources";
  private static final int STEP_SECONDS = 5;
  private static final int REQUESTS = 300;

  @Test
  void eachSourceIsFoundAndCountsTheRequestsThatTheClientSent() throws IOException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "sources")) {
      Backend backend = new Backend(scene);
      int server = backend.port();
      List<Proxy> proxies =
          List.of(
              Proxy.traefik(scene, "traefik", server),
              Proxy.traefik(scene, "traefik2", server),
              Proxy.haproxy(scene, server),
              Proxy.caddy(scene, server));
      PrometheusServer prometheus =
          PrometheusServer.start(scene, "prometheus", proxies.get(0).metricsPort());
      proxies.stream().skip(1).forEach(proxy -> prometheus.scrape(proxy.metricsPort()));
      OptimizerService optimizer =
          OptimizerService.reading(
              scene,
              TOKEN,
              prometheus,
              Map.of(
                  "OPTIMIZER_SCRAPE_INTERVAL_SECONDS",
                  "" + STEP_SECONDS,
                  "OPTIMIZER_ENGINE",
                  "proportional"));
      // The optimizer is itself a service with Micrometer's series.
      prometheus.scrape(optimizer.port());
      Map<Load, String> addresses = new HashMap<>();
      proxies.forEach(
          proxy -> addresses.put(new Load(optimizer, proxy.load(), ""), proxy.address()));
      addresses.put(
          new Load(optimizer, "micrometer:demo", "uri=/models"), optimizer.address() + "/models");
      Http.get(optimizer.address() + "/models", TOKEN);
      // The scrape interval is detected at the first plan, and then not for a minute.
      Await.until("twelve scrapes of the newest series", () -> hasScrapes(prometheus, 12));

      for (Load load : addresses.keySet()) {
        Await.until("a rate of " + load.name(), () -> !load.rates().isEmpty());
      }
      assertThat(
              JSON.readTree(Http.get(optimizer.address() + "/loads", TOKEN))
                  .findValuesAsText("load"))
          .containsAll(addresses.keySet().stream().map(Load::name).toList());

      for (int i = 0; i < REQUESTS; i++) {
        for (String address : addresses.values()) {
          Http.get(address, TOKEN);
        }
      }
      for (Load load : addresses.keySet()) {
        Await.until("the end of the requests to " + load.name(), load::hasEnded);
        // Prometheus extrapolates a rate to the ends of its span. Counted retries would add 50 % or
        // more.
        assertThat(load.requests()).as(load.name()).isBetween(0.75 * REQUESTS, 1.35 * REQUESTS);
      }
      assertEachEndIsCountedOrNamedAsABlindSpot(backend, proxies, optimizer, prometheus);
    }
  }

  private static boolean hasScrapes(PrometheusServer prometheus, int scrapes) {
    return hasResult(
        prometheus,
        "count_over_time(http_server_requests_seconds_count{uri='/models'}[1m]) >= " + scrapes);
  }

  /** Tells whether each proxy had counted its timeout and both errors three steps ago. */
  private static boolean haveRested(PrometheusServer prometheus, int proxies) {
    String counters =
        "traefik_router_requests_total|haproxy_backend_http_responses_total|caddy_http_request_duration_seconds_count";
    return hasResult(
        prometheus,
        "count(sum by (instance) ({__name__=~'%s',code=~'500|504|5xx'} offset %ds) >= 3) == %d"
            .formatted(counters, 3 * STEP_SECONDS, proxies));
  }

  private static boolean hasResult(PrometheusServer prometheus, String query) {
    try {
      String address =
          prometheus.address()
              + "/api/v1/query?query="
              + URLEncoder.encode(query, StandardCharsets.UTF_8);
      return !JSON.readTree(Http.get(address)).at("/data/result").isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sends 11 good requests, 1 that times out, 2 errors, 4 aborts and 8 refusals, so that the sum
   * tells which were counted as bad.
   */
  private static void assertEachEndIsCountedOrNamedAsABlindSpot(
      Backend backend, List<Proxy> proxies, OptimizerService optimizer, PrometheusServer prometheus)
      throws IOException {
    List<Load> loads =
        proxies.stream().map(proxy -> new Load(optimizer, proxy.load(), "")).toList();
    for (Load load : loads) {
      Await.until(
          "a promise for " + load.name(), () -> load.promise().path("measured").asBoolean());
    }
    List<CompletableFuture<Integer>> timeouts =
        proxies.stream().map(proxy -> Backend.get(proxy, "timeout")).toList();
    for (Proxy proxy : proxies) {
      assertThat(Stream.generate(() -> Backend.get(proxy, "").join()).limit(11)).containsOnly(200);
      assertThat(Stream.generate(() -> Backend.get(proxy, "error").join()).limit(2))
          .containsOnly(500);
      assertThat(Stream.generate(() -> Backend.get(proxy, "refusal").join()).limit(8))
          .containsOnly(429);
      for (int i = 0; i < 4; i++) {
        backend.abort(proxy);
      }
    }
    assertThat(timeouts).map(CompletableFuture::join).containsOnly(504);
    // One plan then reads all of them, with no request near the ends of its span.
    Await.until("three steps after the last answers", () -> haveRested(prometheus, proxies.size()));
    for (Load load : loads) {
      Await.until(
          "the bad requests of " + load.name(),
          () -> load.promise().path("served").asDouble(100) < 100);
      JsonNode page =
          JSON.readTree(
              Http.get(
                  optimizer.address() + "/applications/-/" + load.name().split(":", 2)[1], TOKEN));
      String blind = page.path("blind_spots").toString();
      int seen = 1 + 2 + (blind.contains("up to Caddy") ? 0 : 4) + (blind.contains("429") ? 0 : 8);
      assertThat(26 * (1 - page.at("/summary/service_level/served").asDouble() / 100))
          .as(load.name())
          .isCloseTo(seen, within(0.1));
    }
  }

  /** A load as the optimizer reads it for a plan. */
  private record Load(OptimizerService optimizer, String name, String matchers) {

    /** Returns the newest rates; none while there is no plan. */
    JsonNode rates() {
      return plan(JSON.createObjectNode()).at("/explanation/observed_tail");
    }

    /** Returns the service level of a plan that counts the requests. */
    JsonNode promise() {
      return plan(JSON.createObjectNode()
              .put("service_level", 99.9)
              .put("refusals_are_overload", true))
          .path("service_level");
    }

    private JsonNode plan(ObjectNode overrides) {
      ObjectNode request = JSON.createObjectNode();
      request
          .putObject("check")
          .put("name", "load")
          .put("source", "test")
          .put("load", name)
          .put("load_matchers", matchers);
      request.set("overrides", overrides.put("requests_per_second_per_replica", 10));
      request.put("current_replicas", 1).put("min_replicas", 1).put("max_replicas", 100);
      try {
        String address = optimizer.address() + "/optimize?explain=true&tail=60";
        return JSON.readTree(Http.postJson(address, TOKEN, request.toString()).body());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    boolean hasEnded() {
      JsonNode rates = rates();
      return requests(rates) > REQUESTS / 10.0 && rates.get(rates.size() - 1).asDouble() == 0;
    }

    double requests() {
      return requests(rates());
    }

    private static double requests(JsonNode rates) {
      double sum = 0;
      for (JsonNode rate : rates) {
        sum += STEP_SECONDS * rate.asDouble();
      }
      return sum;
    }
  }
}
