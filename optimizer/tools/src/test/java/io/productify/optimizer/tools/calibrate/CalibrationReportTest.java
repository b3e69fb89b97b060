package io.productify.optimizer.tools.calibrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.tools.calibrate.estimate.Calibration;
import io.productify.optimizer.tools.calibrate.estimate.SyntheticService;
import io.productify.optimizer.tools.calibrate.estimate.TargetLoad;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.tools.output.TextTable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalibrationReportTest {

  /** Two replicas on a wave between 5 and 130 requests/s, and four more for a while, four times. */
  private static CalibrationReport report(int pointsUntilReady) {
    int[] asked = new int[5760];
    Arrays.fill(asked, 2);
    for (int rise = 1000; rise < 5000; rise += 1000) {
      Arrays.fill(asked, rise, rise + 300, 6);
    }
    double[] load = SyntheticService.wave(5760, 5, 130);
    return report(new SyntheticService(load, asked, pointsUntilReady, 0).history(), "web");
  }

  private static CalibrationReport report(UsageHistory history, String group) {
    return new CalibrationReport(
        new ScalingTarget(group, "shop", "server"),
        history.grid(),
        Calibration.of(history, new TargetLoad(0.75, 1.5)),
        0.05,
        15,
        0.1,
        OptionalDouble.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void theJsonHasEveryFigure() throws IOException {
    JsonNode json = new ObjectMapper().readTree(Json.text(report(2).json()));
    assertThat(json.get("app").asText()).isEqualTo("shop");
    assertThat(json.get("group").asText()).isEqualTo("web");
    assertThat(json.at("/levels/0").fieldNames())
        .toIterable()
        .containsExactly("stretches", "utilization", "requests_per_second", "response_seconds");
    assertThat(json.get("replica").fieldNames())
        .toIterable()
        .contains("requests_per_second", "capacity_per_replica", "slow_from_utilization")
        .doesNotContain("not_enough");
    assertThat(json.at("/replica/slow_from_utilization").isNull()).isTrue();
    assertThat(json.at("/startup/startup_delay_steps").asInt()).isEqualTo(2);
    assertThat(json.at("/startup/starts/0/delay_seconds").asInt()).isEqualTo(30);
    assertThat(json.get("policy").asText()).isEqualTo(report(2).policy());
  }

  /** A replica serves 59.17 requests/s; the estimate is within one percent of it. */
  @Test
  void theBlockHasWhatIsKnown() {
    assertThat(report(2).policy())
        .matches(
            """
            strategy "productify-scaler" \\{
              metric_app_name = "shop"
              group = "web"
              task = "server"
              # min and max: repeat those of the policy
              # (58|59)\\.\\d+ requests/s a replica at 75 % of its processor, 0\\.05 s a request
              requests_per_second_per_replica = (58|59)\\.\\d+
              # steps of 15 s: 9 of 10 starts took at most 30 s
              override_startup_delay = 2
            }
            """);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 40, 230})
  void everyOverrideIsAParameterOfThePlanAndInItsRange(int pointsUntilReady) {
    List<MatchResult> overrides =
        Pattern.compile("(?:override_|(?=requests_))(\\w+) = (\\S+)")
            .matcher(report(pointsUntilReady).policy())
            .results()
            .toList();
    assertThat(overrides).hasSize(2);
    for (MatchResult override : overrides) {
      Parameter parameter = Parameter.of(override.group(1)).orElseThrow();
      assertThat(parameter.accept(Double.valueOf(override.group(2)))).isNotNull();
    }
  }

  /** The plugin's own grace is 120 s; one and a half of a start must fit in, in half minutes. */
  @ParameterizedTest
  @CsvSource({"5, none", "6, 150s", "12, 270s", "230, 3600s"})
  void aSlowStartHasALongerGrace(int pointsUntilReady, String grace) {
    String snippet = report(pointsUntilReady).policy();
    if (grace.equals("none")) {
      assertThat(snippet).doesNotContain("startup_grace");
    } else {
      assertThat(snippet).contains("  startup_grace = \"" + grace + "\"\n");
    }
  }

  @Test
  void namesAreTextInHclAndNothingElse() {
    assertThat(report(SyntheticService.ofDays(1).history(), "a\"${b}\\%{c}").policy())
        .contains("  group = \"a\\\"$${b}\\\\%%{c}\"\n");
  }

  @ParameterizedTest
  @CsvSource({
    "0.14791666, 0.1479",
    "59.166666, 59.17",
    "12345.6, 12350",
    "0.000001234567, 0.000001235",
    "100, 100",
    "0, 0",
    "NaN, -"
  })
  void figuresHaveFourDigitsThatCount(double value, String text) {
    assertThat(TextTable.four(value)).isEqualTo(text);
  }
}
