package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The report of {@code optimizer backtest --out} in a real browser, opened as a file. */
@Tag("real-chromium")
class BacktestReportTest {
  private static final int POINTS_A_DAY = 288;

  /** Counts the columns of a chart that have the colour of a line; the charts are canvases. */
  private static final String PAINTED =
      """
      (() => {
        const plot = charts.find((plot) => plot.root.parentElement.dataset.chart === '%s');
        const probe = document.createElement('canvas').getContext('2d');
        probe.fillStyle = plot.series.find((line) => line.label === '%s').stroke();
        probe.fillRect(0, 0, 1, 1);
        const colour = probe.getImageData(0, 0, 1, 1).data;
        const { width, height } = plot.ctx.canvas;
        const { data } = plot.ctx.getImageData(0, 0, width, height);
        const has = (at) => data[at + 3] > 0 && [0, 1, 2].every((i) => Math.abs(data[at + i] - colour[i]) < 25);
        const columns = Array.from({ length: width }, (none, x) => x)
          .filter((x) => Array.from({ length: height }, (none, y) => 4 * (y * width + x)).some(has));
        return columns.length / devicePixelRatio;
      })()\
      """;

  /** Shows only those lines of the chart of the load that fit: they may lie on each other. */
  private static final String SHOW =
      """
      ((load) => load.series.forEach((line, i) => i > 0 && load.setSeries(i, { show: %s })))(
        charts.find((plot) => plot.root.parentElement.dataset.chart === 'load'))\
      """;

  private static Scene scene;
  private static Browser browser;

  @BeforeAll
  static void play() {
    scene = new Scene(Parts.fromSystemProperties(), "backtest-report");
    String trace = scene.write("a-shop-with-a-rather-long-name.csv", threeDays()).toString();
    ChildProcess backtest =
        scene.start(
            "backtest",
            List.of(
                scene.parts().java(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                scene.parts().optimizerJar().toString(),
                "backtest",
                "--trace",
                trace,
                "--out",
                scene.directory().toString(),
                "--most-steps",
                "150"),
            Map.of());
    assertThat(backtest.awaitExit()).as(backtest.log().tail(5)).hasValue(0);
    browser = scene.own(Browser.start(scene.path("pictures")));
  }

  @AfterAll
  static void end() {
    scene.close();
  }

  /** A load between 20 and 180 requests a second with a period of a day, every 300 s. */
  private static String threeDays() {
    return IntStream.range(0, 3 * POINTS_A_DAY)
        .mapToObj(
            i -> 300 * i + "," + Math.round(100 + 80 * Math.sin(2 * Math.PI * i / POINTS_A_DAY)))
        .collect(Collectors.joining("\n", "timestamp_seconds,value\n", "\n"));
  }

  @ParameterizedTest
  @CsvSource({"1280, light", "1280, dark", "400, light"})
  void isWholeInItsFileDrawnAndAsWideAsTheWindow(int width, String scheme) {
    browser.open(scene.path("report.html").toUri().toString(), width, 900);
    browser.scheme(scheme);

    assertThat(browser.complaints()).isEmpty();
    assertThat(browser.requests()).isEqualTo(Set.of("file://"));
    assertThat(browser.sideways()).as("pixels to scroll sideways").isZero();
    assertThat(browser.text("h2")).isEqualTo("a-shop-with-a-rather-long-name");
    browser.await(
        "the charts in these colours",
        () -> drawnWidth("frontier", "exact") > 0 && drawnWidth("replicas", "exact") > width / 2.0);
    for (String line : List.of("observed", "forecast", "band")) {
      browser.value(SHOW.formatted("line.label === '" + line + "'"));
      assertThat(drawnWidth("load", line))
          .as("width of the line %s in pixels", line)
          .isGreaterThan(width / 2.0);
    }
    browser.value(SHOW.formatted("true"));
    browser.size(width, 2200);
    browser.picture("report-" + width + "-" + scheme);
  }

  private static double drawnWidth(String chart, String line) {
    return browser.number(PAINTED.formatted(chart, line));
  }

  @Test
  void aNameInTheLegendHidesAndShowsItsLines() {
    browser.open(scene.path("report.html").toUri().toString(), 1280, 900);
    assertThat(drawnWidth("replicas", "exact")).isPositive();

    browser.tabTo("document.activeElement.matches('.legend button[data-line=\"0\"]')");
    browser.press(" ");
    assertThat(drawnWidth("replicas", "exact")).isZero();
    browser.press(" ");
    assertThat(drawnWidth("replicas", "exact")).isPositive();
  }
}
