package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** The page of {@code optimizer report} on a real Prometheus, in a real browser. */
@Tag("real-chromium")
class FleetReportTest {
  private static final int SERVICES = 5;
  private static final int PROVEN_COLUMN = 7;
  private static final int LIKELY_COLUMN = 9;

  /** Adds up the drawn line of a plan, by the scale that its axis shows. */
  private static final String DRAWN_HOURS =
      """
      (() => {
        const figure = document.querySelector('#service-%d figure');
        const top = Number(figure.querySelector('text').textContent);
        const steps = [...figure.querySelector('path.planned').getAttribute('d').matchAll(/V(\\d+)/g)];
        return 168 * steps.reduce((sum, step) => sum + top * (1 - step[1] / 400), 0) / steps.length;
      })()\
      """;

  private static Scene scene;
  private static Browser browser;

  @BeforeAll
  static void report() {
    scene = new Scene(Parts.fromSystemProperties(), "fleet-report");
    Instant end = Instant.now().truncatedTo(ChronoUnit.HOURS);
    PrometheusServer prometheus =
        PrometheusServer.holding(scene, "prometheus", FleetHistory.openMetrics(end));
    ChildProcess report =
        scene.start(
            "report",
            List.of(
                scene.parts().optimizer().toString(),
                "report",
                "--prometheus=" + prometheus.address(),
                "--from=" + end.minus(FleetHistory.DAYS, ChronoUnit.DAYS),
                "--to=" + end,
                "--queries-per-second=1000",
                "--core-price=0.03",
                "--memory-price=0.004",
                "--out=" + scene.directory()),
            Map.of("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", "" + FleetHistory.SCRAPE_SECONDS));
    assertThat(report.awaitExit()).as(report.log().tail(5)).hasValue(0);
    browser = scene.own(Browser.start(scene.path("pictures")));
  }

  @AfterAll
  static void end() {
    scene.close();
  }

  @BeforeEach
  void open() {
    browser.open(scene.path("fleet-report.html").toUri().toString(), 1280, 900);
  }

  private static double number(String text) {
    return text.equals("-") ? Double.NaN : Double.parseDouble(text.replace(",", ""));
  }

  private static String cell(WebElement row, int column) {
    return row.findElement(By.cssSelector("td:nth-child(" + column + ")")).getText();
  }

  private static double figure(String text, String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
    return number(found.group(1));
  }

  @Test
  void thePlannedHoursAboveAChartAreThoseOfItsLine() {
    for (int service = 1; service <= SERVICES; service++) {
      String text = browser.text("#service-" + service);
      assertThat(figure(text, "the plan in the chart has ([\\d,]+)"))
          .as(text)
          .isCloseTo(browser.number(DRAWN_HOURS.formatted(service)), withinPercentage(1));
    }
  }

  @Test
  void aRowWithoutAProvenSavingShowsNone() {
    assertThat(browser.all("tbody tr"))
        .filteredOn(row -> cell(row, 2).matches("(?s)(no saving|likely|too few).*"))
        .isNotEmpty()
        .allMatch(row -> number(cell(row, PROVEN_COLUMN)) <= 0);
  }

  @Test
  void anEstimatedCountHasItsConditionInTheSameCell() {
    assertThat(browser.all("tbody tr").stream().map(row -> cell(row, 3)))
        .filteredOn(counts -> counts.contains("perhaps"))
        .isNotEmpty()
        .allMatch(counts -> counts.contains("pool"));
  }

  @Test
  void aReplicaThatHadNoOverloadIsNotSaidToBeFarFromItsLimit() {
    assertThat(browser.text("main"))
        .contains("get slower or fail at its peaks", "no overload has shown its limit")
        .doesNotContain("never approached", "never near");
  }

  @Test
  void eachPolicyExplainsItsServiceLevelAndLeadsToWhatToInstall() {
    browser.all("section summary").forEach(WebElement::click);

    assertThat(browser.all("[id^=service] pre").stream().map(WebElement::getText))
        .hasSize(SERVICES)
        .allSatisfy(policy ->
            assertThat(figure(policy, "# The service level of ([\\d.]+) %.* your SLO"))
                .isEqualTo(figure(policy, "serviceLevel: ([\\d.]+)")));
    browser.find("section details a").click();
    assertThat(browser.text(":target"))
        .contains("Helm chart", "plugin", "swarmctl", "docs/README.md");
  }

  @Test
  void theFirstScreenHasTheSavingOfSizesAndCountsAndTheThreeLargestChanges() {
    String sums = browser.text(".sums");

    assertThat(figure(sums, "^([\\d,]+) USD a month"))
        .isEqualTo(figure(sums, "([\\d,]+) by sizes") + figure(sums, "([\\d,]+) by counts"));
    assertThat(
            browser.all("main > ol li").stream()
                .map(each -> figure(each.getText(), "saves ([\\d,]+) USD")))
        .hasSize(3)
        .isSortedAccordingTo(Comparator.reverseOrder());
    assertThat(browser.number("document.querySelector('main > ol').getBoundingClientRect().bottom"))
        .isLessThan(600);
    assertThat(browser.text("#sizes")).contains("instead of", "The patch");
  }

  @Test
  void rowsAreRankedByTheLikelySavingInMoneyWhichTheHeadlineAddsUp() {
    List<WebElement> rows = browser.all("tbody tr");

    assertThat(
            rows.stream()
                .filter(row -> !cell(row, 2).matches("(?s)(too few|other bottleneck).*"))
                .map(FleetReportTest::likelyMoney))
        .hasSizeGreaterThan(2)
        .isSortedAccordingTo(Comparator.reverseOrder());
    double sum =
        rows.stream().mapToDouble(FleetReportTest::likelyMoney).filter(money -> money > 0).sum();
    assertThat(figure(browser.text(".sums"), "(?s)Likely .*?\\(([\\d,]+) USD a month"))
        .isBetween(sum, sum + SERVICES);
  }

  private static double likelyMoney(WebElement row) {
    double likely = number(cell(row, LIKELY_COLUMN + 1));
    return Double.isNaN(likely) ? number(cell(row, PROVEN_COLUMN + 1)) : likely;
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 400})
  void onlyThePageScrollsDownAlsoInALowWindow(int width) {
    browser.size(width, 250);

    assertThat(
            browser.number(
                "(box => box.scrollHeight - box.clientHeight)(document.querySelector('.scroll'))"))
        .isZero();
    assertThat(browser.sideways()).isZero();
    assertThat(
            browser.holds(
                "(box => box.scrollWidth > box.clientWidth)(document.querySelector('.scroll'))"))
        .as("the table scrolls sideways")
        .isEqualTo(width < 1280);
    assertThat(browser.complaints()).isEmpty();
    browser.size(width, 1700);
    browser.picture("fleet-report-" + width);
  }
}
