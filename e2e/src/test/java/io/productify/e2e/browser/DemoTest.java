package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The demo as {@code make demo} runs it. */
class DemoTest {

  private final Parts parts = Parts.fromSystemProperties();
  private final Scene scene = new Scene(parts, "demo-test");

  @AfterEach
  void stop() {
    scene.close();
  }

  @Test
  @Tag("real-chromium")
  void playsTheDayAsTheQuickStartShowsItAndTheConsoleAgrees() throws IOException {
    ChildProcess demo = demo("--stay", "--outage");
    awaitTheDay(demo, "^fixed count");

    List<String> lines = demo.log().lines();
    assertThat(lines.get(0))
        .matches("console: http://127\\.0\\.0\\.1:\\d+/#/web/shop\\?token=\\w+");
    assertThat(String.join("\n", lines))
        .containsSubsequence("before the load", "has opened", "No count prevents the errors")
        .doesNotContain("\u001b");
    List<String> closing = lines.subList(lines.size() - 3, lines.size());
    assertThat(Files.readString(parts.home().resolve("docs/start.md"))).contains(closing);

    // The optimizer has found the slower release by itself, and blames no replica for the database.
    String[] address = lines.get(0).split(" |/#|=", -1);
    Await.until("the last decision in the log", () -> hasLoggedTheDay(address[1], address[3]));
    JsonNode page =
        new ObjectMapper().readTree(Http.get(address[1] + "/applications/web/shop", address[3]));
    assertThat(page.at("/capacity/drop/release").asBoolean()).isTrue();
    String withTheOutage =
        lines.stream().filter(line -> line.startsWith("With them")).findFirst().orElseThrow();
    assertThat(page.at("/summary/service_level/served").asDouble())
        .isLessThan(99)
        .isCloseTo(Double.parseDouble(withTheOutage.split(" ", -1)[2]), within(0.05));
    assertThat(100 - page.at("/summary/service_level/lost").asDouble())
        .isCloseTo(Double.parseDouble(closing.get(0).split(" +", -1)[1]), within(0.05));

    assertThat(
            Http.postJson(
                    address[1] + "/optimize?dry_run=true",
                    address[3],
                    page.get("request").toString())
                .body())
        .as("the console's what-if")
        .contains("until the release at");

    statesOneHeadroom(
        new ObjectMapper().readTree(Http.get(address[1] + "/decisions?limit=1000", address[3])));
    restsAtNight(
        new ObjectMapper().readTree(Http.get(address[1] + "/decisions?limit=300", address[3])));
    showsWhatAReplicaServesAndTotalsThatAgreeWithTheRow(lines.get(0).split(" ", -1)[1]);
  }

  @Test
  @Tag("real-chromium")
  @Tag("nightly")
  void playsADayOfModelServersWhoseConsolePlotsTheFirstTokens() throws IOException {
    ChildProcess demo = demo("--llm", "--stay");
    awaitTheDay(demo, "^KEDA .* GPU-hours");
    List<String> lines = demo.log().lines();
    assertThat(Files.readString(parts.home().resolve("docs/loads.md")))
        .contains(lines.subList(lines.size() - 2, lines.size()));

    Browser browser = scene.own(Browser.start(scene.path("pictures")));
    browser.open(lines.get(0).split(" ", -1)[1], 1280, 2200);
    browser.awaitText("#capacity", "Waiting requests");
    browser.picture("model");
    assertThat(browser.text("#capacity")).contains("first token", "limit: 2.5", "tokens/s");
    assertThat(browser.text("#capacity dl"))
        .containsPattern("First token\n[\\d.]+ s")
        .containsPattern("Waiting requests\n\\d");
    assertThat(browser.all("#capacity line")).as("only the limit").hasSize(1);
    assertThat(browser.all("#capacity rect")).hasSize(240);
    assertThat(browser.text("main")).doesNotContain("NaN", "undefined", "null", "Invalid");
    assertThat(browser.complaints()).isEmpty();
    downloadsARecordingThatReplays(browser);
  }

  private static boolean hasLoggedTheDay(String optimizer, String token) {
    try {
      return Http.get(optimizer + "/decisions?limit=1", token).contains("2026-01-15T07:28");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The load of the last ten hours is steady, and just what two replicas serve. */
  private static void restsAtNight(JsonNode night) {
    assertThat(night.get("decisions"))
        .hasSize(300)
        .filteredOn(step -> !step.at("/counts/current").equals(step.at("/answer/desired")))
        .as("changes of the count")
        .hasSizeLessThanOrEqualTo(10);
  }

  private void showsWhatAReplicaServesAndTotalsThatAgreeWithTheRow(String console) {
    Browser browser = scene.own(Browser.start(scene.path("pictures")));
    browser.open(console, 1280, 2200);
    browser.awaitText("#capacity", "until the release at");
    assertThat(browser.all("#capacity circle")).isNotEmpty();
    assertThat(browser.text("#answers")).contains("good", "lost for lack of replicas");
    assertThat(browser.text("main")).doesNotContain("NaN", "undefined", "null", "Invalid");
    assertThat(browser.complaints()).isEmpty();
    assertThat(browser.all("#capacity text"))
        .as("labels among the points")
        .allMatch(label -> "130".equals(label.getDomAttribute("y")));
    browser.picture("capacity");
    findsTheOutage(browser);
    downloadsARecordingThatReplays(browser);

    browser.open(console.replace("web/shop", ""), 1280, 900);
    browser.awaitText("#totals", "measured");
    assertThat(browser.text("#list")).contains(browser.find("#totals .value").getText());
  }

  private static void statesOneHeadroom(JsonNode day) {
    String headline = "the forecast with headroom is ";
    assertThat(day.get("decisions"))
        .filteredOn(step -> step.get("short_reason").asText().contains(headline))
        .isNotEmpty()
        .allSatisfy(step ->
            assertThat(figureAfter(headline, step.get("short_reason").asText()))
                .isCloseTo(
                    figureAfter("needs room for ", step.get("reason").asText()), within(0.5)));
  }

  private static double figureAfter(String words, String text) {
    return Double.parseDouble(text.split(words, 2)[1].split(" ", 2)[0]);
  }

  private static void findsTheOutage(Browser browser) {
    assertThat(browser.text("#reason"))
        .contains("the error budget is spent")
        .doesNotContain("higher than any known");
    assertThat(figureAfter("with headroom is ", browser.text("#headline h1")))
        .isCloseTo(figureAfter("needs room for ", browser.text("#reason")), within(0.5));

    browser.find("#show-when").click();

    browser.awaitText("#chosen", "more replicas did not help");
    assertThat(browser.text("#chosen"))
        .containsPattern("14 Jan 16:0\\d to 16:\\d\\d: 100 % of the requests failed")
        .contains("a scale-up test");
    assertThat(browser.find("#range-24").getDomAttribute("aria-pressed")).isEqualTo("true");
    browser.awaitText("#decisions", "Show these decisions");
    assertThat(browser.all("#chart path.failed")).isNotEmpty();
    assertThat(browser.all("#chart rect.failed")).isNotEmpty();
    assertThat(browser.all("#chart .scale_up_test")).isNotEmpty();
    browser.picture("outage");
  }

  private void downloadsARecordingThatReplays(Browser browser) {
    Path downloads = scene.emptyDirectory("downloads");
    Path file = downloads.resolve("shop.recording.gz");
    browser.downloadTo(downloads);
    browser.find("#record-named").click();
    browser.awaitText("#recorded", "optimizer decisions replay " + file.getFileName());
    Await.until("the whole download", () -> file.toFile().length() > 0);

    ChildProcess replay =
        scene.start(
            "replay",
            List.of(parts.optimizer().toString(), "decisions", "replay", file.toString()),
            Map.of());
    assertThat(replay.awaitExit()).as(() -> replay.log().tail(5)).hasValue(0);
  }

  @Test
  void refusesOptionsItDoesNotKnow() {
    ChildProcess demo = demo("--speed", "2");

    assertThat(demo.awaitExit()).hasValue(2);
    assertThat(demo.log().lines()).singleElement().asString().contains("--speed");
  }

  private ChildProcess demo(String... arguments) {
    List<String> command = new ArrayList<>(List.of(parts.optimizer().toString(), "demo"));
    command.addAll(List.of(arguments));
    // A demo calculates for long, so it needs the optimizing compiler that other tests switch off.
    return scene.start("demo", command, Map.of("TZ", "UTC", "OPTIMIZER_JAVA_OPTS", "-Xms128m"));
  }

  /** Each line has its own time limit, so that a slow machine may take long for the whole day. */
  private static void awaitTheDay(ChildProcess demo, String lastLine) {
    Pattern last = Pattern.compile(lastLine);
    int line = 0;
    while (!last.matcher(demo.awaitLine(line, "")).find()) {
      line++;
    }
  }
}
