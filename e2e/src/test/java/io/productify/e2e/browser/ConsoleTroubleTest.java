package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.e2e.process.FreePorts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The console in a real browser, from the first visit to an outage. */
@Tag("real-chromium")
class ConsoleTroubleTest {

  private static final String MARKUP =
      "<img src=x onerror=\"document.title='hurt'\"><script>1</script>";

  private final ConsoleStage stage = new ConsoleStage("console-trouble");
  private final Browser browser = stage.browser;

  @AfterEach
  void end() {
    stage.close();
  }

  /** One test, because each state follows from the one before. */
  @Test
  void everyStateSaysWhatHappensToTheReplicasAndWhatToDo() {
    aWrongTokenCanBeMended();
    browser.awaitText("#notice", "No application has asked");
    browser.picture("nothing-yet");
    manyApplicationsComeInPages();
    namesAreNeverMarkup();
    theCostOfAnHpaHasTheTimeZoneOfItsPage();
    anObservedApplicationHasBothCountsAndTheirHours();
    aNewCauseGetsALineAndAPauseKeepsTheAdvice();
    aRefusedPolicyIsShown();
    anHourOfLastWeekCanBeChosen();
    aStoppedAgentIsNoticed();
    theOptimizerGoesAndComesBackWithoutItsPrometheus();
    signingOutForgetsTheTokenAndTheData();
  }

  private void aWrongTokenCanBeMended() {
    browser.open(stage.optimizer.address() + "/", 1280, 900);
    stage.giveToken("wr€ng");
    browser.awaitText("#token-problem", "does not accept this token");
    stage.giveToken("wrong");
    browser.awaitText("#token-problem", "does not accept this token");
    browser.await("the dialog is open", () -> browser.find("#token-cancel").isDisplayed());
    browser.find("#token-cancel").click();
    browser.awaitText("#notice", "button Token");
    browser.tabTo("document.activeElement.id === 'token-button'");
    browser.press(Keys.ENTER);
    stage.giveToken(ConsoleStage.TOKEN);
  }

  private void manyApplicationsComeInPages() {
    IntStream.range(0, 120)
        .parallel()
        .forEach(i ->
            stage.ask(
                ConsoleStage.request("group-%03d".formatted(i), "idle", 1).put("engine", "hold")));
    stage.open("", 390, 800);
    assertThat(browser.value("location.href")).asString().doesNotContain(ConsoleStage.TOKEN);
    browser.find("#next").click();
    browser.awaitText("#pages", "51 to 100 of 120");
    browser.press("/", "group-119");
    browser.awaitText("#list", "group-119");
  }

  private void namesAreNeverMarkup() {
    stage.open(
        "#/web/" + URLEncoder.encode(MARKUP, StandardCharsets.UTF_8).replace("+", "%20"),
        1280,
        900);
    browser.awaitText("#notice", MARKUP);
    ObjectNode named = ConsoleStage.request("web", "diurnal", 2);
    named.withObject("/check").put("name", MARKUP);
    stage.ask(named);
    stage.open("#/web/diurnal", 1280, 900);
    browser.awaitText("#decisions", "1 decision");
    browser.find("#decisions summary").click();
    browser.awaitText("#decisions", MARKUP);
    assertThat(browser.all("main img, main script")).isEmpty();
  }

  private void theCostOfAnHpaHasTheTimeZoneOfItsPage() {
    ObjectNode request = ConsoleStage.request("web", "diurnal", 2);
    request
        .putObject("assist")
        .put("min_replicas", 2)
        .putArray("surplus")
        .addObject()
        .put("setting", "minimum")
        .put("value", 2)
        .put("replica_hours", 40)
        .put("since", "2026-01-12T12:00:00Z");
    stage.clock.advance(ConsoleStage.STEP);
    stage.ask(request);

    browser.zone("America/New_York");
    browser.reload();

    browser.awaitText("#observation", "since 12 Jan 2026, 12:00");
    browser.zone("");
  }

  private void anObservedApplicationHasBothCountsAndTheirHours() {
    ObjectNode request = ConsoleStage.request("web", "diurnal", 2).put("observe", true);
    request
        .putObject("observation")
        .put("since", "2026-01-12T12:00:00Z")
        .put("replica_hours", 200)
        .put("recommended_replica_hours", 150);
    stage.clock.advance(ConsoleStage.STEP);

    int recommended = stage.ask(request).path("recommended").asInt(-1);

    browser.reload();
    browser.awaitText("#observation", "Jan 2026");
    assertThat(browser.text("#observation"))
        .containsSubsequence("2", "" + recommended, "200", "150", "25", "fewer");
    browser.picture("observed");
  }

  private void aNewCauseGetsALineAndAPauseKeepsTheAdvice() {
    ObjectNode request = ConsoleStage.request("web", "bookshop", 1);
    request
        .putObject("overrides")
        .put("service_level", 99.9)
        .put("requests_per_second_per_replica", 1)
        .put("pause_scale_up", true);
    stage.ask(request);
    stage.open("#/web/bookshop", 1280, 900);
    assertThat(browser.text("#answers")).contains("End the pause").doesNotContain("Watch");

    stage.clock.advance(ConsoleStage.STEP);
    request
        .put("max_replicas", 1)
        .withObject("/overrides")
        .put("pause_scale_up", false)
        .put("pause_scale_down", true);
    assertThat(stage.ask(request).path("short_reason").asText())
        .endsWith(". Raise it. Scale-down is paused");
    stage.clock.advance(ConsoleStage.STEP);
    request.withObject("/overrides").put("pause_scale_down", false);
    stage.ask(request);

    browser.reload();
    browser.await("three lines", () -> browser.all("#decisions details").size() == 3);
    assertThat(browser.text("#decisions details"))
        .contains("that is the maximum")
        .doesNotContain("paused");
  }

  private void aRefusedPolicyIsShown() {
    for (String app : List.of("bookshop", "new")) {
      ObjectNode request = ConsoleStage.request("web", app, 2);
      request.putObject("overrides").put("service_levl", 99.9);
      stage.clock.advance(Duration.ofSeconds(10));
      stage.refused(request, 422);

      stage.open("#/web/" + app, 1280, 900);

      assertThat(browser.text("#headline"))
          .contains("Holding 2 replicas", "service_levl is unknown");
      assertThat(browser.text("#answers"))
          .containsSubsequence("Is it working?\nNo\n", "Correct the policy");
      browser.awaitText("#decisions", "the policy is refused");
    }
    browser.picture("refused");
    stage.refused(ConsoleStage.request("web", "other", 2).put("engine", "exakt"), 400);
    stage.open("#/web/other", 1280, 900);
    assertThat(browser.text("#headline")).contains("engine must be one of");
  }

  private void anHourOfLastWeekCanBeChosen() {
    stage.clock.advance(Duration.ofDays(6));
    stage.ask(ConsoleStage.request("web", "bookshop", 2));
    stage.ask(ConsoleStage.request("web", "diurnal", 2));
    stage.open("#/web/bookshop", 1280, 1400);

    browser.find("#range-168").click();
    browser.clickAt("#chart .pause");
    browser.awaitText("#chosen", "Scale-up is paused");
    browser.picture("last-week");

    browser.find("#range-1").click();
    browser.awaitText("#decisions", "the policy is refused");
    assertThat(browser.text("#chart")).doesNotContain("Now");
  }

  private void signingOutForgetsTheTokenAndTheData() {
    browser.find("#token-button").click();
    browser.find("#sign-out").click();

    browser.awaitText("#notice", "needs the token");
    assertThat(browser.value("sessionStorage.getItem('productify.token')")).isEqualTo("");
    assertThat(browser.all("#list a")).isEmpty();
  }

  private void aStoppedAgentIsNoticed() {
    stage.clock.advance(Duration.ofMinutes(20));
    stage.open("#/web/diurnal", 1280, 900);
    browser.awaitText("#headline", "Holding 2 replicas");
    assertThat(browser.text("#answers")).contains("Check the agent");
    browser.picture("held");
    stage.open("#/", 1280, 900);
    browser.awaitText("#totals h1", "not evaluated any more");
    stage.refused(ConsoleStage.request("web", "bookshop", 2).put("engine", "exakt"), 400);
    browser.reload();
    browser.awaitText(
        "#totals h1", "122 of 122 applications need you, and 121 of them are not evaluated");
    stage.open("#/web/diurnal", 1280, 900);
    browser.awaitText("#headline", "Holding 2 replicas");
  }

  private void theOptimizerGoesAndComesBackWithoutItsPrometheus() {
    stage.optimizer.kill();
    browser.awaitText("#alarm", "the optimizer does not respond");
    assertThat(browser.text("#headline")).as("the last state stays").contains("2 replicas");
    browser.picture("gone");

    stage.optimizer.restartWith(
        Map.of(
            "OPTIMIZER_ONLY_TEST_DATA",
            "false",
            "OPTIMIZER_PROMETHEUS_URL",
            "http://127.0.0.1:" + FreePorts.next()));
    stage.refused(ConsoleStage.request("web", "diurnal", 2), 503);
    browser.awaitText("#answers", "Bring the metrics back");
    assertThat(browser.text("#why")).contains("Prometheus cannot be reached");
    assertThat(browser.find("#alarm").isDisplayed()).isFalse();
    browser.picture("metrics-missing");

    stage.open("#/", 1280, 900);
  }
}
