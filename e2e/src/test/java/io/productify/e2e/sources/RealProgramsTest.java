package io.productify.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.LocalServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One optimizer reads the requests that real Traefiks, HAProxy, Caddy and Micrometer count. */
@Tag("nomad")
class RealProgramsTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TOKEN = "sources";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int STEP_SECONDS = 5;
  private static final int REQUESTS = 300;

  @Test
  void eachSourceIsFoundAndCountsTheRequestsThatTheClientSent() throws IOException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "sources")) {
      int server = server(scene);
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
                  "proportional",
                  "OPTIMIZER_PROMETHEUS_TIMEOUT_MS",
                  "10000",
                  "OPTIMIZER_REQUEST_TIMEOUT_MS",
                  "25000"));
      // The optimizer is itself a service with Micrometer's series.
      prometheus.scrape(optimizer.port());
      Map<Load, String> addresses = new HashMap<>();
      proxies.forEach(
          proxy -> addresses.put(new Load(optimizer, proxy.load(), ""), proxy.address()));
      addresses.put(
          new Load(optimizer, "micrometer:demo", "uri=/models"), optimizer.address() + "/models");
      Http.get(optimizer.address() + "/models", TOKEN);
      // The scrape interval is detected at the first plan, and then not for a minute.
      Await.until("twelve scrapes of the newest series", LIMIT, () -> hasScrapes(prometheus, 12));

      for (Load load : addresses.keySet()) {
        Await.until("a rate of " + load.name(), LIMIT, () -> !load.rates().isEmpty());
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
        Await.until("the end of the requests to " + load.name(), LIMIT, load::hasEnded);
        // Prometheus extrapolates a rate to the ends of its span. Counted retries would add 50 % or
        // more.
        assertThat(load.requests()).as(load.name()).isBetween(0.75 * REQUESTS, 1.35 * REQUESTS);
      }
    }
  }

  private static boolean hasScrapes(PrometheusServer prometheus, int scrapes) {
    String query =
        "count_over_time(http_server_requests_seconds_count{uri='/models'}[1m]) >= " + scrapes;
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

  private static int server(Scene scene) {
    HttpServer server = LocalServer.open();
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    scene.own(() -> server.stop(0));
    return server.getAddress().getPort();
  }

  /** A load as the optimizer reads it for a plan. */
  private record Load(OptimizerService optimizer, String name, String matchers) {

    /** Returns the newest rates; none while there is no plan. */
    JsonNode rates() {
      ObjectNode request = JSON.createObjectNode();
      request
          .putObject("check")
          .put("name", "load")
          .put("source", "test")
          .put("load", name)
          .put("load_matchers", matchers);
      request.putObject("overrides").put("requests_per_second_per_replica", 10);
      request.put("current_replicas", 1).put("min_replicas", 1).put("max_replicas", 100);
      try {
        String address = optimizer.address() + "/optimize?explain=true&tail=60";
        return JSON.readTree(Http.postJson(address, TOKEN, request.toString()).body())
            .at("/explanation/observed_tail");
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
