package io.productify.e2e.sources;

import static io.productify.e2e.sources.Snapshot.STEP_SECONDS;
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
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One optimizer reads the requests that real Traefiks, HAProxy, Caddy and Micrometer count. */
@Tag("nomad")
class RealProgramsTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TOKEN = "sources";

  private static final int REQUESTS = 300;

  /** In Prometheus the requests are spread over this time. */
  private static final int RISE_SECONDS = 150;

  /** The second up to which Prometheus has samples. */
  private long written;

  @Test
  void eachSourceIsFoundAndCountsTheRequestsThatTheClientSent() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "sources")) {
      Backend backend = new Backend(scene);
      int server = backend.port();
      List<Proxy> proxies =
          List.of(
              Proxy.traefik(scene, "traefik", server),
              Proxy.traefik(scene, "traefik2", server),
              Proxy.haproxy(scene, server),
              Proxy.caddy(scene, server));
      PrometheusServer prometheus = PrometheusServer.start(scene, "prometheus", Map.of());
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

      Map<Load, String> addresses = new HashMap<>();
      proxies.forEach(
          proxy -> addresses.put(new Load(optimizer, proxy.load(), ""), proxy.address()));
      // The optimizer is itself a service with Micrometer's series.
      addresses.put(
          new Load(optimizer, "micrometer:demo", "uri=/models"), optimizer.address() + "/models");
      Http.get(optimizer.address() + "/models", TOKEN);
      List<Snapshot> before =
          Stream.concat(proxies.stream().map(Proxy::metricsPort), Stream.of(optimizer.port()))
              .map(port -> Snapshot.after(1, port))
              .toList();

      for (int i = 0; i < REQUESTS; i++) {
        for (String address : addresses.values()) {
          Http.get(address, TOKEN);
        }
      }
      List<Snapshot> served = before.stream().map(each -> each.afterFurther(REQUESTS)).toList();
      written = now() - 6 * STEP_SECONDS;
      for (int i = 0; i < served.size(); i++) {
        served.get(i).writeRiseFrom(before.get(i), prometheus, written - RISE_SECONDS, written);
      }

      for (Load load : addresses.keySet()) {
        // Counted retries would add 50 % or more.
        assertThat(RISE_SECONDS * askWhile(prometheus, served, load::highestRate))
            .as(load.name())
            .isCloseTo(REQUESTS, within(1.0));
      }
      assertThat(
              JSON.readTree(Http.get(optimizer.address() + "/loads", TOKEN))
                  .findValuesAsText("load"))
          .containsAll(addresses.keySet().stream().map(Load::name).toList());

      for (Proxy proxy : proxies) {
        sendEachEnd(scene, backend, proxy);
      }
      List<Load> loads =
          proxies.stream().map(proxy -> new Load(optimizer, proxy.load(), "")).toList();
      assertEachEndIsCountedOrNamedAsABlindSpot(loads, served.subList(0, loads.size()), prometheus);
    }
  }

  private static long now() {
    return Instant.now().getEpochSecond();
  }

  private void write(PrometheusServer prometheus, List<Snapshot> snapshots, long until)
      throws Exception {
    for (Snapshot snapshot : snapshots) {
      snapshot.write(prometheus, written, until);
    }
    written = Math.max(written, until);
  }

  /** Returns an answer from a time at which Prometheus had these samples up to the present. */
  private <T> T askWhile(
      PrometheusServer prometheus, List<Snapshot> snapshots, Supplier<T> question)
      throws Exception {
    for (int ahead = STEP_SECONDS; ; ahead *= 2) {
      write(prometheus, snapshots, now() + ahead);
      T answer = question.get();
      if (now() < written) {
        return answer;
      }
    }
  }

  /**
   * Sends 11 good requests, 1 that times out, 2 errors, 4 aborts and 8 refusals, so that the sum
   * tells which were counted as bad.
   */
  private static void sendEachEnd(Scene scene, Backend backend, Proxy proxy) throws IOException {
    assertThat(Stream.generate(() -> Backend.get(proxy, "").join()).limit(11)).containsOnly(200);
    assertThat(Stream.generate(() -> Backend.get(proxy, "error").join()).limit(2))
        .containsOnly(500);
    assertThat(Stream.generate(() -> Backend.get(proxy, "refusal").join()).limit(8))
        .containsOnly(429);
    for (int i = 0; i < 4; i++) {
      backend.abort(proxy);
    }
    proxy.shortenTimeout(scene);
    assertThat(Backend.get(proxy, "timeout").join()).isEqualTo(504);
  }

  private void assertEachEndIsCountedOrNamedAsABlindSpot(
      List<Load> loads, List<Snapshot> before, PrometheusServer prometheus) throws Exception {
    for (Load load : loads) {
      assertThat(askWhile(prometheus, before, load::promise).path("measured").asBoolean())
          .as(load.name())
          .isTrue();
    }
    // One plan reads all of them, with no request near the ends of its span.
    long rested = written + 4 * STEP_SECONDS;
    write(
        prometheus,
        before.stream().map(each -> each.afterFurther(26)).toList(),
        rested + Await.LIMIT.toSeconds());
    Await.until("three steps after the last answers", () -> now() > rested);
    for (Load load : loads) {
      Await.until(
          "the bad requests of " + load.name(),
          () -> load.promise().path("served").asDouble(100) < 100);
      JsonNode page =
          JSON.readTree(
              Http.get(
                  load.optimizer().address() + "/applications/-/" + load.name().split(":", 2)[1],
                  TOKEN));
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

    double highestRate() {
      double highest = 0;
      for (JsonNode rate : rates()) {
        highest = Math.max(highest, rate.asDouble());
      }
      return highest;
    }
  }
}
