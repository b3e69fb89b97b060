package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Callers that send what nobody expects, and callers whose token changes, on one optimizer. */
class HostileCallersTest {
  private static final String TOKEN = "first-of-all";
  private static final String TOKEN_FILE = "tokens\n2026-01-01 ERROR forged";
  private static final String REQUEST =
      """
      {"check": {"name": "load", "source": "prometheus", "group": "web", "metric_app_name": "shop"},
       "current_replicas": 3, "min_replicas": 1, "max_replicas": 9, "overrides": {%s}}
      """;
  private static final Pattern LOG_LINE =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}\\S+ (INFO|WARN) .*");

  private static Scene scene;
  private static OptimizerService optimizer;

  @BeforeAll
  static void start() {
    scene = new Scene(Parts.fromSystemProperties(), "hostile-callers");
    optimizer = startIn(scene);
  }

  private static OptimizerService startIn(Scene place) {
    return OptimizerService.start(
        place,
        "",
        Map.of(
            "OPTIMIZER_ONLY_TEST_DATA",
            "true",
            // On a busy machine, Vert.x would add the lines of a stack trace to the log.
            "QUARKUS_VERTX_WARNING_EXCEPTION_TIME",
            "1H",
            "OPTIMIZER_TOKEN_FILE",
            place.write(TOKEN_FILE, TOKEN).toString()));
  }

  @AfterAll
  static void end() {
    scene.close();
  }

  private static int optimize(String overrides) throws IOException {
    return Http.postJson(optimizer.address() + "/optimize", TOKEN, REQUEST.formatted(overrides))
        .statusCode();
  }

  /** An empty request: 422 for a caller with a valid token, 401 for all others. */
  private static int status(String token) throws IOException {
    return Http.postJson(optimizer.address() + "/optimize", token, "{}").statusCode();
  }

  @Test
  void whileATokenChangesTheOldAndTheNewOneAreValidAndALostFileLocksNobodyOut() throws IOException {
    assertThat(status(TOKEN)).isEqualTo(422);
    assertThat(status("then-this-one")).isEqualTo(401);
    scene.write(TOKEN_FILE, "then-this-one\n" + TOKEN + "\n");
    assertThat(status("then-this-one")).isEqualTo(422);
    assertThat(status(TOKEN)).isEqualTo(422);
    scene.write(TOKEN_FILE, "then-this-one\n");
    assertThat(status(TOKEN)).isEqualTo(401);
    Files.delete(scene.path(TOKEN_FILE));
    assertThat(status("then-this-one")).isEqualTo(422);
    assertThat(status("")).isEqualTo(401);
    scene.write(TOKEN_FILE, TOKEN);
    assertThat(status(TOKEN)).isEqualTo(422);
    optimizer.process().awaitLine(0, "optimizer.token-file cannot be read");
    assertThat(optimizer.process().log().lines())
        .noneMatch(line -> line.contains("is set: every request"))
        .noneMatch(line -> line.contains("then-this-one") || line.contains(TOKEN));
  }

  @Test
  void noTextFromOutsideBeginsALineOfTheLog() throws IOException {
    scene.write(TOKEN_FILE, TOKEN + "\nanother");
    assertThat(optimize("\"x\\n2026-01-01 ERROR forged\": 1")).isEqualTo(422);
    optimizer.process().awaitLine(0, "refused: .*overrides");
    assertThat(optimizer.process().log().lines())
        .allMatch(line -> LOG_LINE.matcher(line).matches())
        .anyMatch(line -> line.contains("tokens\\n2026-01-01 ERROR forged was read again"));
  }

  /**
   * Schemathesis makes requests of the OpenAPI document, right and wrong ones, and compares every
   * answer with it. All of its checks are on, for every route. The commands have their own test.
   */
  @Test
  @Tag("real-schemathesis")
  void everyAnswerIsAsTheOpenApiDocumentSays() throws IOException {
    assertThat(optimize("")).isEqualTo(200);
    compareWithTheDocument(scene, optimizer, "--exclude-path=/commands");
  }

  /** A command changes the answer to a wrong policy, so no other test may meet these. */
  @Test
  @Tag("real-schemathesis")
  void everyAnswerToACommandIsAsTheOpenApiDocumentSays() {
    try (Scene own = new Scene(Parts.fromSystemProperties(), "hostile-commands")) {
      compareWithTheDocument(own, startIn(own), "--include-path=/commands");
    }
  }

  private static void compareWithTheDocument(
      Scene scene, OptimizerService optimizer, String routes) {
    String program = scene.parts().installed("schemathesis/bin/schemathesis").toString();
    Path hooks = scene.parts().home().resolve("e2e/src/test/resources/schemathesis/hooks.py");
    ChildProcess requests =
        scene.start(
            "schemathesis",
            List.of(
                program,
                "run",
                optimizer.address() + "/openapi?format=json",
                "--header=Authorization: Bearer " + TOKEN,
                routes,
                "--checks=all",
                "--mode=all",
                "--request-timeout=" + Await.LIMIT.toSeconds(),
                "--max-response-time=" + Await.LIMIT.toSeconds(),
                "--continue-on-failure",
                "--max-examples=" + (System.getenv("CI") == null ? 4 : 10),
                "--seed=1",
                "--suppress-health-check=too_slow",
                "--generation-database=none",
                "--no-color"),
            Map.of("SCHEMATHESIS_HOOKS", hooks.toString()));
    assertThat(requests.awaitExit()).as(() -> requests.log().tail(200)).hasValue(0);
    requests.awaitLine(0, "[1-9]\\d+ generated");
    assertThat(optimizer.process().log().lines())
        .allMatch(line -> LOG_LINE.matcher(line).matches());
    RealParts.ran("schemathesis", program, "--version");
  }
}
