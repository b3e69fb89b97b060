package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PlayedClock;
import io.productify.e2e.parts.PostgresqlServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The commands of operators, on recorded load for which forty replicas are too many. */
class OperatorCommandsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TOKEN = "hush-commands";
  private static final String READER = "hush-reader";
  private static final Instant START = Instant.parse("2026-01-14T07:30:00Z");
  private static final Duration STEP = Duration.ofMinutes(2);
  private static final String FORGOTTEN =
      "pfy_optimizer_forgotten_info{app=\"blog\",group=\"web\"} 1.0";
  private static final String REQUEST =
      """
      {"check": {"name": "load", "source": "prometheus", "group": "web", "metric_app_name": "%s", "task": "server"},
       "current_replicas": 40, "min_replicas": 1, "max_replicas": 50}
      """;

  @Test
  void aPauseSurvivesARestartIsLoggedReplaysAndEnds() {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "commands")) {
      PlayedClock clock = new PlayedClock(scene, START);
      Map<String, String> settings = new HashMap<>(clock.settings(STEP));
      settings.put("OPTIMIZER_READ_TOKEN", READER);
      OptimizerService optimizer = OptimizerService.start(scene, TOKEN, settings);
      assertThat(count(optimizer, "shop@nomad")).isLessThan(40);
      assertThat(optimizer.ask("/serving/web/shop").path("app").asText()).isEqualTo("shop@nomad");
      refusesMistakes(optimizer);
      aReaderChangesNothing(optimizer);
      assertThat(optimizer.ask("/commands").path("in_force")).isEmpty();

      assertThat(
              optimizer.order(
                  "pause", "shop", "--direction=down", "--until=1h", "--comment=freeze; ticket 7"))
          .startsWith("Paused scale-down of web/shop@nomad until 2026-01-14 08:30 UTC: freeze");
      optimizer.kill();
      optimizer.restart();
      clock.advance(STEP);
      JsonNode paused = plan(optimizer, "shop@nomad");

      assertThat(paused.at("/desired/0").asInt()).isEqualTo(40);
      assertThat(optimizer.order("decisions", "--app=shop"))
          .contains("08:30 UTC: freeze; ticket 7");
      aRefusedPolicyKeepsItsPause(optimizer);
      optimizer.process().stop();
      ChildProcess replay =
          scene.start(
              "replay",
              List.of(
                  scene.parts().optimizer().toString(),
                  "decisions",
                  "replay",
                  paused.path("decision_id").asText(),
                  "--store=" + optimizer.decisions()),
              Map.of("JAVA_HOME", System.getProperty("java.home")));
      replay.awaitSuccess();
      assertThat(replay.log().lines()).anyMatch(line -> line.contains("is paused until"));

      clock.advance(Duration.ofHours(1));
      optimizer.restart();
      assertThat(count(optimizer, "shop@nomad")).isLessThan(40);
    }
  }

  @Test
  void nothingIsScaledDownUntilTheStoredCommandsAreRead() throws IOException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "commands-unread")) {
      Path inPlaceOfTheFolder = scene.write("data", "");
      PlayedClock clock = new PlayedClock(scene, START);
      Map<String, String> settings = new HashMap<>(clock.settings(STEP));
      // The start waits so long for the database. A late plan keeps the count too.
      settings.put("OPTIMIZER_REQUEST_TIMEOUT_MS", "5000");
      settings.put("OPTIMIZER_DECISIONS_URL", "jdbc:sqlite:" + scene.path("data/decisions.db"));
      OptimizerService optimizer = OptimizerService.start(scene, TOKEN, settings);

      for (int step = 0; step < 10; step++) {
        assertThat(count(optimizer, "shop")).isEqualTo(40);
        clock.advance(STEP);
      }
      assertThat(optimizer.ask("/commands").toString()).contains("read its database");

      Files.delete(inPlaceOfTheFolder);
      Await.until("the end of the pause", () -> count(optimizer, "shop") < 40);
    }
  }

  private static void refusesMistakes(OptimizerService optimizer) {
    assertThat(optimizer.command("pause", "shop", "--until=2026-01-15"))
        .satisfies(ended -> assertThat(ended.code()).isEqualTo(2))
        .satisfies(ended ->
            assertThat(ended.text())
                .contains("--until must be a time with its offset", "was 2026-01-15"));
    Map.of(
            "{'command':'pause','app':'shop','until':'2025-01-15T08:00:00Z'}",
                "must be in the future",
            "{'command':'pause','app':'shop','until':'2026-02-30T08:00:00Z'}", "must be a time",
            "{'command':'pause','app':'shop','directon':'down'}", "is unknown",
            "{'command':'pause'}", "or else a group or all",
            "{'command':'pause','app':'shop','all':true}", "excludes",
            "{'command':'forget','all':true}", "is required",
            "{'command':'resume','all':true,'until':'1h'}", "only for pause and observe",
            "{'command':'pause','app':'shpo'}", "known are: web/shop@nomad",
            "{'command':'pause','group':'wbe'}", "known are: web")
        .forEach((body, message) -> {
          HttpResponse<String> answer = post(optimizer, "/commands", TOKEN, body);
          assertThat(answer.statusCode()).as(body).isIn(404, 422);
          assertThat(answer.body()).contains(message);
        });
  }

  private static void aRefusedPolicyKeepsItsPause(OptimizerService optimizer) {
    plan(optimizer, "blog");
    String mistaken =
        REQUEST.formatted("blog").replace("50}", "50, 'overrides': {'service_level': 999}}");
    assertThat(post(optimizer, "/optimize", TOKEN, mistaken).statusCode()).isEqualTo(422);

    give(optimizer, "{'command':'pause','app':'blog','direction':'up'}");
    JsonNode held =
        Unchecked.io(() -> JSON.readTree(post(optimizer, "/optimize", TOKEN, mistaken).body()));

    assertThat(held.path("no_change").asBoolean()).isTrue();
    assertThat(held.at("/floors/counts")).hasToString("[0]");
    assertThat(held.path("load_rule").has("query")).isFalse();
    assertThat(held.path("reason").asText()).contains("Paused scale-up", "refused: service_level");
    give(optimizer, "{'command':'resume','app':'blog'}");
    assertThat(post(optimizer, "/optimize", TOKEN, mistaken).statusCode()).isEqualTo(422);
  }

  private static void aReaderChangesNothing(OptimizerService optimizer) {
    String request = REQUEST.formatted("shop@nomad");
    assertThat(Http.json(optimizer.address() + "/commands", READER).path("read_only").asBoolean())
        .isTrue();
    assertThat(post(optimizer, "/optimize?dry_run=true", READER, request).statusCode())
        .isEqualTo(200);
    String byQuery = request.replace("\"task\"", "'load': 'query', 'query': 'sum(up)', 'task'");
    assertThat(post(optimizer, "/optimize?dry_run=true", READER, byQuery).statusCode())
        .isEqualTo(403);
    assertThat(
            post(optimizer, "/optimize", TOKEN, byQuery.replace("shop@nomad", "mail")).statusCode())
        .isEqualTo(200);
    assertThat(post(optimizer, "/optimize?dry_run=true", READER, byQuery).statusCode())
        .isEqualTo(200);
    for (String path :
        List.of(
            "/optimize",
            "/optimize?dry_run=false&dry_run=true",
            "/optimize?DRY_RUN=true",
            "/commands?dry_run=true",
            "/events",
            "/decisions/a/outcome",
            "/hosts/scale-in-request")) {
      assertThat(post(optimizer, path, READER, request).statusCode()).as(path).isEqualTo(403);
    }
  }

  @Test
  void instancesWithOneDatabaseObeyEachOthersCommands() {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "commands-shared")) {
      Map<String, String> settings = new HashMap<>(new PlayedClock(scene, START).settings(STEP));
      settings.putAll(PostgresqlServer.start(scene).settings());
      OptimizerService told = OptimizerService.start(scene, TOKEN, settings);
      OptimizerService serving = OptimizerService.start(scene, TOKEN, settings);
      plan(serving, "blog");
      Await.until(
          "the decision in the log", () -> !told.ask("/decisions").path("decisions").isEmpty());

      give(told, "{'command':'pause','group':'web'}");
      Await.until("the pause", () -> count(serving, "blog") == 40);
      give(told, "{'command':'resume','all':true}");
      Await.until("its end", () -> count(serving, "blog") < 40);
      aTaskGroupIsKnownToBoth(told, serving);
      told.order("observe", "blog");
      Await.until("observe mode", () -> plan(serving, "blog").path("no_change").asBoolean());
      told.order("observe", "blog", "--off");
      Await.until("its end", () -> count(serving, "blog") < 40);

      told.order("forget", "blog");
      Await.until("the mark", () -> seriesOfBlog(serving).equals(List.of(FORGOTTEN)));
      assertThat(serving.ask("/serving").path("applications")).hasSize(1);
      serving.kill();
      serving.restart();
      Await.until("the mark", () -> seriesOfBlog(serving).equals(List.of(FORGOTTEN)));

      plan(serving, "blog");
      Await.until("the end of the mark", () -> seriesOfBlog(told).isEmpty());
      assertThat(seriesOfBlog(serving))
          .anyMatch(line -> line.startsWith("pfy_optimizer_desired_replicas"));
    }
  }

  /** The policy states no group, and the instance that is told has never served it. */
  private static void aTaskGroupIsKnownToBoth(OptimizerService told, OptimizerService serving) {
    String request =
        REQUEST
            .formatted("shop")
            .replace(
                "\"group\": \"web\"",
                "'policy_id': 'id', 'nomad_namespace': 'default', 'nomad_job': 'shop', 'nomad_group': 'front'");
    assertThat(post(serving, "/optimize", TOKEN, request).statusCode()).isEqualTo(200);

    Await.until(
        "a pause of the task group",
        () ->
            post(told, "/commands", TOKEN, "{'command':'pause','group':'front'}").statusCode()
                == 200);
    give(told, "{'command':'resume','app':'shop'}");

    assertThat(told.ask("/commands").path("in_force")).hasSize(2);
    give(told, "{'command':'resume','all':true}");
  }

  private static List<String> seriesOfBlog(OptimizerService optimizer) {
    return Unchecked.io(() -> Http.get(optimizer.address() + "/metrics"))
        .lines()
        .filter(line -> line.contains("app=\"blog\""))
        .toList();
  }

  private static void give(OptimizerService optimizer, String command) {
    HttpResponse<String> answer = post(optimizer, "/commands", TOKEN, command);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private static int count(OptimizerService optimizer, String app) {
    return plan(optimizer, app).at("/desired/0").asInt();
  }

  private static JsonNode plan(OptimizerService optimizer, String app) {
    HttpResponse<String> answer = post(optimizer, "/optimize", TOKEN, REQUEST.formatted(app));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return Unchecked.io(() -> JSON.readTree(answer.body()));
  }

  private static HttpResponse<String> post(
      OptimizerService optimizer, String path, String token, String body) {
    return Unchecked.io(
        () -> Http.postJson(optimizer.address() + path, token, body.replace('\'', '"')));
  }
}
