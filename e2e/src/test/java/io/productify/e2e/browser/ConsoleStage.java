package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PlayedClock;
import io.productify.e2e.parts.Scene;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.openqa.selenium.Keys;

/** An optimizer with recorded load, and a browser with its console. */
final class ConsoleStage implements AutoCloseable {
  static final String TOKEN = "a-token-for-the-console";
  static final Duration STEP = Duration.ofMinutes(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  final OptimizerService optimizer;
  final Browser browser;
  final PlayedClock clock;
  private final Scene scene;

  ConsoleStage(String name) {
    this(name, Map.of());
  }

  /**
   * @param more further variables of the optimizer
   */
  ConsoleStage(String name, Map<String, String> more) {
    scene = new Scene(Parts.fromSystemProperties(), name);
    try {
      clock = new PlayedClock(scene, Instant.parse("2026-01-14T07:30:00Z"));
      Map<String, String> settings = new HashMap<>(clock.settings(STEP));
      settings.putAll(more);
      optimizer = OptimizerService.start(scene, TOKEN, settings);
      browser = scene.own(Browser.start(scene.path("pictures")));
    } catch (RuntimeException e) {
      scene.close();
      throw e;
    }
  }

  /** Opens the console at a place such as "#/web/diurnal" and gives it the token. */
  void open(String place, int width, int height) {
    browser.open(
        optimizer.address() + "/" + (place.isEmpty() ? "#/" : place) + "?token=" + TOKEN,
        width,
        height);
    browser.awaitText("#status", "Live");
  }

  void giveToken(String token) {
    browser.await(
        "the dialog is open", () -> browser.holds("document.querySelector('dialog').open"));
    browser.press(token, Keys.ENTER);
  }

  /** Returns a request with a count of 1 to 20. */
  static ObjectNode request(String group, String app, int running) {
    ObjectNode request = JSON.createObjectNode();
    request.putObject("check").put("name", "load").put("source", "prometheus").put("group", group);
    request.withObject("/check").put("metric_app_name", app).put("task", "server");
    return request.put("current_replicas", running).put("min_replicas", 1).put("max_replicas", 20);
  }

  JsonNode ask(ObjectNode request) {
    try {
      HttpResponse<String> answer =
          Http.postJson(optimizer.address() + "/optimize", TOKEN, request.toString());
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      return JSON.readTree(answer.body());
    } catch (IOException e) {
      throw new UncheckedIOException("the optimizer was not asked", e);
    }
  }

  /** Sends a request that gets no plan. */
  void refused(ObjectNode request, int status) {
    try {
      HttpResponse<String> answer =
          Http.postJson(optimizer.address() + "/optimize", TOKEN, request.toString());
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    } catch (IOException e) {
      throw new UncheckedIOException("the optimizer was not asked", e);
    }
  }

  /** Returns the JSON of a path. */
  JsonNode get(String path) throws IOException {
    return JSON.readTree(Http.get(optimizer.address() + path, TOKEN));
  }

  @Override
  public void close() {
    scene.close();
  }
}
