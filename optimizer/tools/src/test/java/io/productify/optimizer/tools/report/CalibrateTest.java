package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.testing.FreePorts;
import io.productify.optimizer.tools.Outcome;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code calibrate} without a Prometheus. */
class CalibrateTest {

  private static Outcome run(String options) {
    List<String> arguments = new ArrayList<>(List.of("calibrate"));
    arguments.addAll(List.of(options.trim().split(" ")));
    return Outcome.of(arguments);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "--group web | --app must not be empty",
        "--group web --app shop --utilization 0 | --utilization must be above 0 and at most 1, was 0.0",
        "--group web --app shop --prometheus ftp://x | --prometheus must be http://host",
        "--group web --app shop --from yesterday | --from must be a time such as 2026-01-01T14:03:00Z",
        "--group web --app shop --from 2026-01-02T00:00:00Z --to 2026-01-01T00:00:00Z | there must be 2 to 1000000 steps of 300 s, were -288",
      })
  void aMistakeInTheOptionsIsOneLine(String options, String message) {
    Outcome outcome = run(options);
    assertThat(outcome.code()).isEqualTo(2);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err().lines())
        .singleElement()
        .asString()
        .startsWith("optimizer calibrate: ")
        .contains(message);
  }

  @Test
  void aNameThatIsBlankIsOneLine() {
    StringWriter err = new StringWriter();
    int code =
        Outcome.commandLine().setErr(new PrintWriter(err, true)).execute("calibrate", "--app", " ");
    assertThat(code).isEqualTo(2);
    assertThat(err.toString())
        .isEqualTo(
            "optimizer calibrate: --app must not be empty, unless --load is given (see --help)\n");
  }

  @Test
  void aPrometheusThatIsNotThereIsOneLine() {
    int nobody = FreePorts.next();
    Outcome outcome = run("--group web --app shop --prometheus http://127.0.0.1:" + nobody);
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err())
        .hasLineCount(1)
        .startsWith("optimizer calibrate: Prometheus cannot be reached")
        .endsWith(" (asked at http://127.0.0.1:%d)\n".formatted(nobody));
  }

  @Test
  void helpNamesEveryOption() {
    Outcome outcome = run("--help");
    assertThat(outcome.code()).isZero();
    assertThat(outcome.out())
        .contains(
            "--group=NAME",
            "--app=NAME",
            "--task=NAME",
            "--prometheus=URL",
            "--from=TIME",
            "--to=TIME",
            "--utilization=SHARE",
            "--json",
            "Exit code");
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource({"optimizer.scrape-interval-seconds, often", "optimizer.platform, mesos"})
  void aBadKeyOfTheConfigurationIsOneLine(String key, String value) {
    System.setProperty(key, value);
    try {
      Outcome outcome = run("--group web --app shop");
      assertThat(outcome.code()).isEqualTo(2);
      assertThat(outcome.err().lines())
          .singleElement()
          .asString()
          .contains(key, value)
          .doesNotContain("Exception: ");
    } finally {
      System.clearProperty(key);
    }
  }
}
