package io.productify.optimizer.tools.decisions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.productify.optimizer.adapters.sql.Database;
import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.adapters.sql.Retention;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.tools.Outcome;
import io.productify.optimizer.tools.options.RemoteOptimizer;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code decisions}, run as the command line runs it, on a log of five decisions. */
class DecisionsTest {

  @TempDir private static Path folder;

  @BeforeAll
  static void writeLog() {
    LogWriter.Settings settings =
        new LogWriter.Settings(
            100,
            new Retention(Duration.ofDays(10_000), Duration.ofDays(10_000), OptionalInt.empty(), 0),
            100,
            Await.LIMIT);
    try (LogWriter writer =
        new LogWriter(
            new Database(store(), Optional.empty()),
            settings,
            InstantSource.fixed(Instant.EPOCH),
            System::nanoTime)) {
      writer.start(facts -> {});
      writer.add(Decisions.planned(1, 5));
      writer.add(Decisions.planned(2, 2));
      writer.add(Decisions.failed(3));
      writer.add(
          new ShadowPlan(
              Decisions.id(1),
              Decisions.planned(1, 5).target(),
              "proportional",
              ShadowPlan.Outcome.PLANNED,
              List.of(6, 6),
              "",
              0.25));
      writer.add(Decisions.planned(4, 5));
      writer.add(Decisions.planned(5, 5));
    }
  }

  private static String store() {
    return "jdbc:sqlite:" + folder.resolve("log.db");
  }

  private static Outcome run(String... arguments) {
    return Outcome.of(List.of(arguments));
  }

  private static Outcome decisions(String... arguments) {
    List<String> all = new ArrayList<>(List.of("decisions"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--store", store()));
    return run(all.toArray(String[]::new));
  }

  @Test
  void listsDecisionsNewestFirstWithTheirReasons() {
    Outcome outcome = decisions();
    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.code()).isZero();
    List<String> lines = outcome.out().lines().toList();
    assertThat(lines).hasSize(6);
    assertThat(lines.get(0)).startsWith("time UTC").contains("application", "count", "reason");
    assertThat(lines.get(1)).startsWith("2026-01-01 12:00:05").contains(Decisions.id(5));
    assertThat(lines.get(3))
        .contains("web/shop", "3 ! none", "metrics unavailable: connection refused");
    assertThat(lines.get(5)).contains("3 -> 5", "milp", "250 requests/s now");
  }

  @Test
  void columnsStandInLine() {
    List<String> lines = decisions().out().lines().toList();
    int reason = lines.get(0).indexOf("reason");
    assertThat(lines.subList(1, lines.size()))
        .allSatisfy(line -> assertThat(line.substring(reason - 2, reason)).isEqualTo("  "))
        .allSatisfy(line -> assertThat(line.charAt(reason)).isNotEqualTo(' '));
  }

  @Test
  void answersWhyItScaledAndWhyItDidNot() {
    assertThat(decisions("--direction", "down").out())
        .contains(Decisions.id(2))
        .doesNotContain(Decisions.id(1));
    assertThat(decisions("--at", "2026-01-01T12:00", "--direction", "none", "--app", "shop").out())
        .contains("metrics unavailable")
        .doesNotContain(Decisions.id(1));
    assertThat(decisions("--at", "2026-01-01T13:00", "--zone", "Europe/Berlin").out())
        .contains("2026-01-01 13:00:01");
    assertThat(decisions("--at", "2026-01-01T12:03").out()).isEqualTo("no decisions\n");
    assertThat(decisions("--group", "other").out()).isEqualTo("no decisions\n");
  }

  @Test
  void saysHowToSeeOlderOnes() {
    assertThat(decisions("--limit", "2").out())
        .endsWith(
            "there are older ones: ask with --to 2026-01-01T12:00:04Z, or a larger --limit\n");
    assertThat(decisions("--to", "2026-01-01T12:00:04Z", "--limit", "3").out())
        .contains(Decisions.id(3), Decisions.id(1))
        .doesNotContain("older");
  }

  @Test
  void jsonIsWhatTheApiAnswers() throws IOException {
    JsonNode json = new ObjectMapper().readTree(decisions("--json").out());
    assertThat(json.at("/decisions")).hasSize(5);
    assertThat(json.at("/decisions/4/decision_id").asText()).isEqualTo(Decisions.id(1));
    assertThat(json.at("/decisions/4/reason_details/1/label").asText()).isEqualTo("Capacity");
    assertThat(json.at("/decisions/4/answer/desired").asInt()).isEqualTo(5);
    assertThat(json.at("/decisions/4/shadows/0/engine").asText()).isEqualTo("proportional");
    assertThat(json.at("/decisions/4/service_level/error_budget_left").asDouble()).isEqualTo(0.4);
    assertThat(json.at("/decisions/2/answer").isNull()).isTrue();
    assertThat(json.at("/decisions/2/service_level").isNull()).isTrue();
  }

  @Test
  void showsEverythingAboutADecision() {
    Outcome outcome = decisions("show", Decisions.id(1));
    assertThat(outcome.code()).isZero();
    assertThat(outcome.out())
        .contains(
            "  Load       250 requests/s now, rise to 310 by 14:05 (upper 330)",
            "  Capacity   5 replicas, 81.0 requests/s each",
            "replicas     3 running, 1 starting, 1 to 20 allowed, 4 asked for before",
            "engine       milp by canary, mode serve, parameters 0123456789abcdef",
            "response     5 (up)",
            "planned      5 5, one each 15 s",
            "bound by     max, ramp_up",
            "blocked by   cooldown",
            "load, rps    250.3 measured, 260.5 expected, 310.1 upper band",
            "demand       15.50, one replica serves 5.000",
            "SLO          99.940 % served (estimated; the SLO is 99.9 % over 7 days), 40 % of the error budget"
                + " left, still learning",
            "stages, ms   metrics 12.1, forecast 0.5, solve 4.3",
            "shadow       proportional: 6 6 (planned, 0.3 ms)");
  }

  @Test
  void aMissingDecisionIsToldInOneLine() {
    Outcome outcome = decisions("show", "never");
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err())
        .isEqualTo("optimizer decisions show: there is no decision never" + System.lineSeparator());
  }

  @ParameterizedTest
  @CsvSource({
    "--limit=0, --limit must be 1 to 1000",
    "--limit=1001, --limit must be 1 to 1000",
    "--direction=sideways, '--direction must be up, down or none, was sideways'",
    "--zone=Mars, --zone must be a time zone",
    "--at=late, --at must be a time",
    "--at=12:00 --from=11:00, --at and --from or --to exclude each other",
    "--store=mysql, optimizer.decisions.url must be none"
  })
  void aMistakeIsToldInOneLine(String options, String says) {
    List<String> all = new ArrayList<>(List.of("decisions"));
    all.addAll(List.of(options.split(" ")));
    Outcome outcome = run(all.toArray(String[]::new));
    assertThat(outcome.code()).isEqualTo(2);
    assertThat(outcome.err()).startsWith("optimizer decisions: " + says).endsWith("(see --help)\n");
    assertThat(outcome.err().lines()).hasSize(1);
  }

  @Test
  void aLogThatIsNotThereIsToldInOneLineAndNotMade() {
    Path missing = folder.resolve("missing.db");
    Outcome outcome = run("decisions", "--store", "jdbc:sqlite:" + missing);
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.err())
        .isEqualTo(
            "optimizer decisions: " + missing + ": there is no such file" + System.lineSeparator());
    assertThat(missing).doesNotExist();
  }

  @Test
  void anOptimizerThatDoesNotAnswerIsToldInOneLine() {
    Outcome outcome = run("decisions", "--url", "http://127.0.0.1:1");
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.err())
        .isEqualTo(
            "optimizer decisions: http://127.0.0.1:1 cannot be reached" + System.lineSeparator());
  }

  @ParameterizedTest
  @CsvSource({
    "http://optimizer:8080, true",
    "HTTP://localhost.example/, true",
    "https://optimizer, false",
    "http://localhost, false",
    "http://[::1]:8080/, false"
  })
  void plainHttpToAnotherMachineGetsAWarning(String url, boolean warns) {
    assertThat(new RemoteOptimizer(url).warning().isPresent()).isEqualTo(warns);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://me:hush@127.0.0.1:1", "http://127.0.0.1:1/?token=hush"})
  void anAddressWithASecretIsRefusedAndNotRepeated(String url) {
    assertThatThrownBy(() -> new RemoteOptimizer(url))
        .hasMessageContaining("OPTIMIZER_TOKEN")
        .hasMessageNotContaining("hush");
  }

  private static HttpServer answering(int status, String body) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/decisions",
        exchange -> {
          byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    return server;
  }

  @Test
  void textThatALogRepeatsSteersNoTerminalAndForgesNoRow() throws IOException {
    String forged = "\n2026-01-01 12:00:00  web/shop\u001b[2J\u009b2J\u202e";
    String log =
        decisions("--json", "--limit", "1")
            .out()
            .replaceFirst(
                "\"short_reason\" : \"",
                Matcher.quoteReplacement(
                    "\"short_reason\" : \""
                        + new ObjectMapper().writeValueAsString(forged).replace("\"", "")));
    for (int status : new int[] {200, 500}) {
      HttpServer server = answering(status, status == 200 ? log : forged);
      try {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Outcome table = run("decisions", "--url", url);
        assertThat(table.out() + table.err())
            .contains("\\n2026-01-01 12:00:00  web/shop\\u001b[2J\\u009b2J\\u202e")
            .doesNotContain("\n2026-01-01 12:00:00  web/shop", "\u001b", "\u009b", "\u202e");
        assertThat(run("decisions", "--json", "--url", url).out())
            .doesNotContain("\u001b", "\u009b", "\u202e");
      } finally {
        server.stop(0);
      }
    }
  }

  @Test
  void aTokenThatIsRefusedIsToldInOneLineThatSaysWhichWasSent() throws IOException {
    HttpServer refusing = answering(401, "");
    try {
      String url = "http://127.0.0.1:" + refusing.getAddress().getPort();
      Outcome outcome = run("decisions", "--url", url);
      assertThat(outcome.code()).isEqualTo(1);
      assertThat(outcome.err())
          .startsWith("optimizer decisions: " + url + " refused the token (401)")
          .contains("OPTIMIZER_TOKEN_FILE")
          .containsOnlyOnce(System.lineSeparator());
    } finally {
      refusing.stop(0);
    }
  }
}
