package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.e2e.process.FreePorts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
    anObservedApplicationHasBothCountsAndTheirHours();
    aStoppedAgentIsNoticed();
    theOptimizerGoesAndComesBackWithoutItsPrometheus();
  }

  private void aWrongTokenCanBeMended() {
    browser.open(stage.optimizer.address() + "/", 1280, 900);
    stage.giveToken("wrong");
    browser.awaitText("#token-problem", "does not accept this token");
    browser.press(Keys.ESCAPE);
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

  private void aStoppedAgentIsNoticed() {
    stage.clock.advance(Duration.ofMinutes(20));
    browser.reload();
    browser.awaitText("#headline", "Holding 2 replicas");
    assertThat(browser.text("#answers")).contains("Check the agent");
    browser.picture("held");
    stage.open("#/", 1280, 900);
    browser.awaitText("#totals h1", "not evaluated any more");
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
    stage.refused("web", "diurnal");
    browser.awaitText("#answers", "Bring the metrics back");
    assertThat(browser.text("#why")).contains("Prometheus cannot be reached");
    assertThat(browser.find("#alarm").isDisplayed()).isFalse();
    browser.picture("metrics-missing");
  }
}
