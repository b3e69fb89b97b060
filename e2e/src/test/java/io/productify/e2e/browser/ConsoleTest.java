package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The console in a real browser, after 80 minutes of five applications. One is at its maximum. */
@Tag("real-chromium")
class ConsoleTest {

  private static final int WIDE = 1440;

  /** WCAG 2.2, success criterion 1.4.3: the least contrast of text. */
  private static final double READABLE = 4.5;

  /** A hundredth of what counts as good (Web Vitals, CLS under 0.1). */
  private static final double STILL = 0.001;

  private static ConsoleStage stage;
  private static Browser browser;

  @BeforeAll
  static void start() {
    stage = new ConsoleStage("console", Map.of("OPTIMIZER_RECORDING_APPLICATIONS", "bookshop"));
    browser = stage.browser;
    List<ObjectNode> requests =
        List.of(
            promising("bookshop").put("max_replicas", 5),
            paused(promising("diurnal").put("current_replicas", 12)),
            promising("search").put("min_replicas", 3),
            ConsoleStage.request("web", "idle", 0).put("min_replicas", 0).put("max_replicas", 0),
            ConsoleStage.request("", "held", 4).put("engine", "hold"));
    for (int step = 0; step < 40; step++) {
      stage.clock.advance(ConsoleStage.STEP);
      requests.get(2).put("rolling_out", step >= 20 && step < 23);
      requests.forEach(
          request -> request.set("current_replicas", stage.ask(request).at("/desired/0")));
    }
  }

  private static ObjectNode promising(String app) {
    ObjectNode request = ConsoleStage.request("web", app, 3);
    request
        .putObject("overrides")
        .put("service_level", 99.9)
        .put("requests_per_second_per_replica", 100);
    return request;
  }

  private static ObjectNode paused(ObjectNode request) {
    request.withObject("/overrides").put("pause_scale_down", "2026-01-15T08:00:00Z");
    return request;
  }

  @AfterAll
  static void end() {
    stage.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {WIDE, 768, 390})
  void bothPagesFitAndLoadFromTheOptimizerAloneWithoutMoving(int width) {
    for (String place : List.of("", "#/web/bookshop")) {
      stage.open(place, width, width == WIDE ? 1900 : 3400);

      assertThat(browser.sideways()).as("pixels to scroll sideways").isNotPositive();
      assertThat(browser.complaints()).isEmpty();
      assertThat(browser.requests()).containsExactly(stage.optimizer.address());
      assertThat(browser.shifted()).as(browser.shifts()).isLessThan(STILL);
      browser.picture((place.isEmpty() ? "overview-" : "application-") + width);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "web/bookshop, Short, the maximum is 5, Raise the maximum",
    "web/search, Steady, Keeping 3 replicas, 'the SLO is 99.9 %'",
    "web/idle, Off, No replica, Set service_level",
    "-/held, Steady, Keeping 4 replicas, current signals"
  })
  void eachStateHasItsSentenceAndAnswers(
      String place, String status, String sentence, String answer) {
    stage.open("#/" + place, WIDE, 900);
    browser.awaitText("#decisions", " min, ");

    assertThat(browser.text("#headline")).contains(status, sentence);
    assertThat(browser.text("#answers")).contains(answer);
    assertThat(browser.text("main")).doesNotContain("NaN", "undefined", "null", "Invalid");
    assertThat(browser.all("#chart .short").isEmpty())
        .as("no red")
        .isEqualTo(!status.equals("Short"));
    assertThat(browser.complaints()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"bookshop, false", "diurnal, true"})
  void aPageSaysIfItsApplicationIsPausedAndIfItIsNotRecorded(String app, boolean both) {
    stage.open("#/web/" + app, WIDE, 1900);
    browser.awaitText("#headline", app);

    assertThat(browser.text("#headline").contains("is paused until 2026-01-15 08:00 UTC"))
        .isEqualTo(both);
    assertThat(browser.text("#recording").contains("is not being recorded")).isEqualTo(both);
    browser.picture("notices-" + app);
  }

  @Test
  void theListIsWorstFirstAndFiltered() {
    stage.open("", WIDE, 900);
    assertThat(browser.text("#totals")).startsWith("1 of 5 applications");
    assertThat(listed()).startsWith("bookshop").endsWith("idle");

    browser.find("#filter-off").click();
    browser.await("only the idle one", () -> listed().equals(List.of("idle")));
    assertThat(browser.value("document.activeElement.id"))
        .as("focus after a refresh")
        .isEqualTo("filter-off");
  }

  private static List<String> listed() {
    return browser.all("#list a").stream().map(WebElement::getText).toList();
  }

  @Test
  void theKeyboardAloneFindsAnApplicationReadsItsChartAndTriesAValue() {
    stage.open("", WIDE, 900);
    browser.press("/", "search");
    browser.await("one application", () -> listed().size() == 1);
    browser.tabTo("document.activeElement.matches('#list a')");
    assertThat(browser.number("parseFloat(getComputedStyle(document.activeElement).outlineWidth)"))
        .isGreaterThanOrEqualTo(2);
    browser.press(Keys.ENTER);
    browser.awaitText("#headline", "search");

    browser.tabTo("document.activeElement.id === 'chart'");
    browser.press(Keys.ARROW_LEFT);
    browser.awaitText("#readout", "3 replicas, capacity 300");
    browser.press(Keys.TAB, Keys.ARROW_RIGHT);
    browser.awaitText("#what-if-result", "min = 4");
    browser.press(Keys.END);
    browser.awaitText("#what-if-result", "the minimum of 40 is above the maximum of 20");
    browser.find("#reset").click();
    assertThat(browser.text("#value-min")).isEqualTo("3");
  }

  @Test
  void whatIfIsDrawnIntoTheChartEndsInLinesToCopyAndAppliesNothing() throws IOException {
    JsonNode before = stage.get("/applications/web/bookshop");
    stage.open("#/web/bookshop", WIDE, 900);
    assertThat(browser.all("#chart .load, #chart .forecast, #chart .band")).hasSize(3);
    assertThat(browser.text("#compared")).contains("Reactive rule", "Fixed count");
    assertThat(browser.text("#budget")).contains("Used up");

    browser.find("#see-it").click();
    browser.awaitText("#what-if-result", "max = ");
    assertThat(browser.number("document.querySelector('#chart .tried').getBBox().y"))
        .as("distance of the tried capacity from the top")
        .isLessThan(browser.number("document.querySelector('#chart .capacity').getBBox().y"));
    assertThat(browser.text(".legend")).contains("What if");
    browser.picture("what-if");
    assertThat(stage.get("/applications/web/bookshop")).isEqualTo(before);

    browser.find("#reset").click();
    assertThat(browser.all("#chart .tried")).isEmpty();
  }

  @Test
  void whatIfSaysThatAPlanMissesTheSloOrStaysTheSameAndWritesATimeAsAPolicyDoes() {
    stage.open("#/web/bookshop", WIDE, 900);

    browser.find("#try-service_level").sendKeys(Keys.END);
    browser.awaitText("#what-if-result", "This plan misses the SLO of 99.99");
    assertThat(browser.text("#what-if-result"))
        .contains("the maximum is 5", "The plan stays the same");

    browser.find("#try-startup_delay").sendKeys(Keys.END);
    browser.awaitText("#what-if-result", "startup_delay = \"10m\"");
    browser.find("#try-startup_delay").sendKeys(Keys.HOME);
    browser.awaitText("#what-if-result", "startup_delay = \"0s\"");
  }

  @Test
  void aPauseShowsInTheOverviewInTheWayToTheCountAndInTheChart() {
    stage.open("", WIDE, 900);
    assertThat(browser.text("#totals")).contains("1 application paused");
    assertThat(browser.text("tr:has(a[href$=diurnal])"))
        .contains("Paused", "scale-down is paused until 2026-01-15 08:00 UTC");

    stage.open("#/web/diurnal", WIDE, 1900);

    assertThat(browser.text("#why"))
        .contains(
            "Why 12 replicas?", "because scale-down is paused", "12 replicas, 100 requests/s each");
    assertThat(browser.text("#answers")).contains("It is paused", "It still adds replicas");
    browser.await("its bar", () -> browser.all("#chart .pause").size() == 1);
    browser.picture("paused");
  }

  @Test
  void aClickOnADeployAndTheKeyboardOpenTheDecisionsOfThatTime() {
    stage.open("#/web/search", WIDE, 1400);

    browser.clickAt("#chart .deploy");
    browser.awaitText("#chosen", "08:12 to 08:18: a deploy");
    assertThat(browser.text("#chosen details[open]")).contains("Load", "Capacity");

    browser.press(Keys.ESCAPE);
    assertThat(browser.find("#chosen").isDisplayed()).isFalse();
    browser.press(Keys.ARROW_LEFT, Keys.ENTER);
    browser.awaitText("#chosen", "a deploy");
  }

  @Test
  void limitsThatNomadHasNotToldAreNotKnown() {
    stage.open("#/web/idle", WIDE, 1900);
    assertThat(browser.text("#why")).containsSubsequence("Your limits", "Not known");
    assertThat(browser.text("main")).doesNotContain("0 or more", "without a maximum");

    stage.open("#/web/search", WIDE, 1900);
    assertThat(browser.text("#why")).contains("3 to 20");
  }

  @Test
  void aPageHasTheTimeZoneOfItsReasonsAndEachPageNamesItsZone() {
    stage.open("#/web/search", WIDE, 900);
    browser.zone("America/New_York");
    browser.reload();
    browser.awaitText("#status", "08:50 UTC");
    browser.awaitText("#decisions", "to 14 Jan 08:50");

    browser.find("#to-overview").click();

    browser.awaitText("#status", "03:50 America/New_York");
    browser.zone("");
  }

  @Test
  void aPhoneShowsTheErrorBudgetsAndSeveralTimes() {
    stage.open("", 390, 900);
    assertThat(browser.text("#list")).contains("used up");

    stage.open("#/web/search", 390, 900);
    assertThat(Pattern.compile("\\d\\d:\\d\\d").matcher(browser.text("#chart")).results())
        .hasSizeGreaterThanOrEqualTo(3);
  }

  @Test
  void noLabelOfAReasonTouchesItsText() {
    stage.open("#/web/search", WIDE, 900);

    assertThat(
            browser.number(
                """
                Math.min(...[...document.querySelectorAll('#reason .detail')].map(({ children: [label, text] }) =>
                  text.getBoundingClientRect().left - label.getBoundingClientRect().left - label.scrollWidth))\
                """))
        .isBetween(8.0, 24.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void isReadableInLightAndInDark(String scheme) {
    stage.open("", WIDE, 900);
    browser.scheme(scheme);

    for (String ground : List.of("ground", "card")) {
      for (String text : List.of("ink", "quiet", "accent", "good", "bad", "warn", "what-if")) {
        assertThat(Contrast.ratio(colour(text), colour(ground)))
            .as("%s on %s", text, ground)
            .isGreaterThan(READABLE);
      }
    }
    assertThat(Contrast.luminance(colour("ground")) > 0.5).isEqualTo(scheme.equals("light"));
    browser.picture(scheme);
  }

  private static String colour(String name) {
    return String.valueOf(
        browser.value(
            "getComputedStyle(document.documentElement).getPropertyValue('--" + name + "')"));
  }
}
