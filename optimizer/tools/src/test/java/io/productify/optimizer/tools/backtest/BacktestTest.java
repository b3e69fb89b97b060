package io.productify.optimizer.tools.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code backtest}, run as the command line runs it. */
class BacktestTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String QUICK = "--most-steps 40 --engine exact,hold --capacity 10";

  @TempDir private Path directory;
  private Path trace;

  /** A wave between 50 and 150 with noise, a row a minute, seed 3, one row missing. */
  @BeforeEach
  void writeTrace() throws IOException {
    trace = directory.resolve("wave.csv");
    Random random = new Random(3);
    StringBuilder text = new StringBuilder("timestamp_seconds,value\n");
    for (int t = 0; t < 300; t++) {
      double rate = 100 + 50 * Math.sin(t / 30.0) + 5 * random.nextGaussian();
      text.append(t == 230 ? "" : "%d,%.4f%n".formatted(60 * t, rate));
    }
    Files.writeString(trace, text);
  }

  private static Outcome run(List<String> arguments) {
    return Outcome.of(arguments);
  }

  private JsonNode enginesOf(String options) throws IOException {
    JsonNode report = JSON.readTree(backtest(QUICK + " --baseline none --json " + options).out());
    return report.at("/traces/0/autoscalers");
  }

  @Test
  @Tag("slow")
  void enginesPlanForTheDelayThatReplicasHave() throws IOException {
    for (String[] delayAndSteps : new String[][] {{"0", "0"}, {"61", "2"}, {"180", "3"}}) {
      String delay = "--startup-delay " + delayAndSteps[0];
      assertThat(enginesOf(delay))
          .isEqualTo(enginesOf(delay + " --set startup_delay=" + delayAndSteps[1]))
          .isNotEqualTo(enginesOf(delay + " --set startup_delay=8"));
    }
    assertThat(enginesOf("--startup-steps 3")).isEqualTo(enginesOf("--startup-delay 180"));
  }

  @Test
  @Tag("slow")
  void enginesThatGoBySignalsSeeTheirProcessor() throws IOException {
    String play = "--most-steps 40 --capacity 10 --baseline none --json --engine ";
    JsonNode idle = JSON.readTree(backtest(play + "reactive --cpu-at-capacity 1").out());
    JsonNode busy = JSON.readTree(backtest(play + "reactive --cpu-at-capacity 150").out());
    assertThat(hours(idle)).isLessThan(hours(busy));
    JsonNode calm =
        JSON.readTree(
            backtest(play + "reactive:scale_up_cpu_avg=99:scale_up_cpu_max=99 --cpu-at-capacity 90")
                .out());
    JsonNode keen = JSON.readTree(backtest(play + "reactive --cpu-at-capacity 90").out());
    assertThat(hours(calm)).isLessThan(hours(keen));
  }

  @Test
  @Tag("slow")
  void onReplicasThatQueueALearnedCapacityKeepsMoreRequestsGoodThanTheThroughput()
      throws IOException {
    String play =
        "--capacity 10 --service-level 99.9 --baseline hpa --json --replica single --release 20%:0.5 --dependency-failure 60m:10m";
    JsonNode typed = JSON.readTree(backtest(play).out()).at("/traces/0/autoscalers");
    JsonNode learned =
        JSON.readTree(backtest(play + " --learn-capacity").out()).at("/traces/0/autoscalers");

    assertThat(learned.at("/0/good_share").asDouble())
        .isGreaterThan(typed.at("/0/good_share").asDouble());
    assertThat(typed.at("/1/good_share").asDouble())
        .as("a reactive rule's requests queue too")
        .isLessThan(1 - typed.at("/1/unserved_share").asDouble());
  }

  @Test
  void onIdealReplicasServedRequestsAreGood() throws IOException {
    JsonNode engine = enginesOf("").get(0);

    assertThat(engine.get("good_share").asDouble())
        .isEqualTo(1 - engine.get("unserved_share").asDouble());
  }

  @ParameterizedTest
  @CsvSource({
    "--replica queue, 'ideal, pool, single or shedding'",
    "--release soon, a part such as 55%",
    "--release 50%:0, the speed of --release",
    "--release 9d, after the end of the replay",
    "--dependency-failure 5%:1m:2, the share of --dependency-failure",
    "--learn-capacity, add --service-level",
    "--replica pool --carried, --carried needs ideal replicas"
  })
  void aWrongServiceIsRefusedWithItsRemedy(String options, String remedy) {
    Outcome outcome = backtest(QUICK + " " + options);

    assertThat(outcome.code()).isNotZero();
    assertThat(outcome.err()).contains(remedy);
  }

  private static double hours(JsonNode report) {
    return report.at("/traces/0/autoscalers/0/replica_hours").asDouble();
  }

  private Outcome backtest(String options) {
    return run(List.of(("backtest --trace " + trace + " " + options).trim().split(" ")));
  }

  @Test
  void theTableHasARowForEverybodyAndForTheCheapestInHindsight() {
    Outcome outcome =
        backtest(QUICK + " --baseline target-value:target=0.8,hpa,last-week,threshold");
    assertThat(outcome.code()).isZero();
    assertThat(outcome.problems()).isEmpty();
    List<String> lines = outcome.out().lines().toList();
    assertThat(lines.get(0))
        .isEqualTo("wave: 40 steps of 60 s, one replica serves 10.0000 requests/s");
    assertThat(lines.subList(2, 9))
        .extracting(line -> line.strip().replaceFirst(" {2,}.*", ""))
        .containsExactly(
            "exact",
            "hold",
            "target-value:target=0.8",
            "hpa",
            "last-week",
            "threshold",
            "in hindsight");
    assertThat(lines.get(8)).contains(" 1.000");
    assertThat(outcome.out())
        .contains("forecast  1 steps ahead: MASE ", "forecast 20 steps ahead: MASE ");
  }

  @Test
  void theJsonIsTheSameEveryTimeButForTheTiming() throws IOException {
    JsonNode first = json(QUICK);
    assertThat(json(QUICK)).isEqualTo(first);
    JsonNode played = first.get("traces").get(0);
    assertThat(played.get("steps").asInt()).isEqualTo(40);
    assertThat(played.get("autoscalers")).hasSize(4);
    JsonNode exact = played.get("autoscalers").get(0);
    assertThat(exact.get("name").asText()).isEqualTo("exact");
    assertThat(exact.get("plans").asInt()).isEqualTo(40);
    assertThat(exact.get("relative_cost").asDouble()).isGreaterThanOrEqualTo(1);
    assertThat(exact.get("cost").asDouble())
        .isEqualTo(
            exact.get("cost_of_replicas").asDouble()
                + exact.get("cost_of_shortfall").asDouble()
                + exact.get("cost_of_changes").asDouble());
    assertThat(played.get("in_hindsight").get("relative_cost").asDouble()).isEqualTo(1);
    assertThat(played.get("forecast"))
        .extracting(at -> at.get("steps_ahead").asInt())
        .containsExactly(1, 4, 11, 20);
  }

  @Test
  void theJsonHasEveryFigure() throws IOException {
    JsonNode played = json(QUICK).at("/traces/0");
    assertThat(played.fieldNames())
        .toIterable()
        .containsExactly(
            "trace",
            "step_seconds",
            "first_epoch_second",
            "steps",
            "requests_per_second_per_replica",
            "unit",
            "autoscalers",
            "in_hindsight",
            "frontier",
            "forecast");
    List<String> ofAll =
        List.of(
            "name",
            "replica_hours",
            "unserved_share",
            "good_share",
            "lacking_seconds",
            "largest_deficit",
            "mean_utilization",
            "waiting_at_the_end",
            "changes",
            "reversals",
            "replicas_started",
            "replicas_stopped",
            "cost",
            "cost_of_replicas",
            "cost_of_shortfall",
            "cost_of_changes",
            "relative_cost",
            "relative_replica_hours",
            "replica_hours_over_fewest",
            "elasticity");
    assertThat(played.at("/autoscalers/2").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrderElementsOf(ofAll);
    assertThat(played.at("/in_hindsight").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrderElementsOf(ofAll);
    assertThat(played.at("/autoscalers/0").fieldNames())
        .toIterable()
        .hasSize(ofAll.size() + 3)
        .contains("plans", "fallbacks", "trials");
    assertThat(played.at("/forecast/0").fieldNames())
        .toIterable()
        .containsExactly(
            "steps_ahead",
            "forecasts",
            "mase",
            "bias",
            "under_the_band",
            "under_the_band_above_zero");
  }

  @Test
  void theJsonHasTheElasticityMetricsByTheirNames() throws IOException {
    assertThat(json(QUICK).at("/traces/0/autoscalers/0/elasticity").fieldNames())
        .toIterable()
        .containsExactly(
            "under_provisioning_accuracy",
            "over_provisioning_accuracy",
            "under_provisioning_timeshare",
            "over_provisioning_timeshare",
            "instability");
  }

  @Test
  void eachServiceLevelHasItsCostBesideTheBestReactiveRule() {
    String cell = " +\\d+\\.\\d\\d, \\d+\\.\\d{3} \\(\\d+\\.\\d\\d\\)";
    assertThat(backtest("--most-steps 40 --capacity 10 --service-level 50,99").out())
        .containsPattern("\nexact: .*\n +50 % +99 %\nwave" + cell + cell + "\ngeometric mean ");
  }

  /** Five replicas serve 50 requests/s, which is less than half of the load that is played. */
  @Test
  void whereNoReactiveRuleKeptTheServiceLevelTheTableSaysNone() {
    assertThat(backtest("--most-steps 40 --capacity 10 --service-level 50 --max 5").out())
        .containsPattern("\nwave .* \\(none\\)\n");
  }

  @Test
  void theJsonNamesTheBestReactiveRuleOfEachServiceLevel() throws IOException {
    String options = "--most-steps 40 --capacity 10 --json --engine exact,hold:service_level=0";
    JsonNode frontier =
        JSON.readTree(backtest(options + " --service-level 50,99").out()).at("/traces/0/frontier");
    List<String> rules = frontier.get("reactive_rules").findValuesAsText("name");
    assertThat(rules).hasSize(36);
    assertThat(frontier.get("service_levels").findValuesAsText("autoscaler"))
        .as("an engine with a level of its own has no other")
        .containsExactly("exact:service_level=50", "exact:service_level=99");
    assertThat(frontier.get("service_levels").findValuesAsText("best_rule"))
        .hasSize(2)
        .isSubsetOf(rules);
  }

  private JsonNode json(String options) throws IOException {
    Outcome outcome = backtest(options + " --json");
    assertThat(outcome.code()).isZero();
    ObjectNode report = (ObjectNode) JSON.readTree(outcome.out());
    JsonNode timing = report.remove("timing").get(0).get("millis_per_plan");
    assertThat(timing.get("exact").asDouble()).isPositive();
    return report;
  }

  @Test
  void thePageNeedsNothingBesideItself() throws IOException {
    Path out = directory.resolve("made/here");
    Outcome outcome = backtest(QUICK + " --out " + out);
    assertThat(outcome.code()).isZero();
    String page = Files.readString(out.resolve("report.html"));
    String uPlot =
        page.substring(page.indexOf("<script>/*! https"), page.indexOf("<script>\n'use strict'"));
    assertThat(uPlot).hasSizeGreaterThan(40_000).contains("var uPlot=");
    assertThat(page.replace(uPlot, ""))
        .startsWith("<!doctype html>")
        .endsWith("</html>\n")
        .doesNotContain("http://", "https://", "src=", "href=", "url(", "@import", "NaN");
    JsonNode data = JSON.readTree(page.substring(page.indexOf("{\"re"), page.indexOf("</script>")));
    JsonNode report = JSON.readTree(out.resolve("report.json").toFile());
    assertThat(report.get("traces")).hasSize(1);
    assertThat(data.get("report")).isEqualTo(report);
    assertThat(data.at("/report/traces/0/trace").asText()).isEqualTo("wave");
    assertThat(data.at("/report/traces/0/autoscalers/0/name").asText()).isEqualTo("exact");
    assertThat(data.at("/report/traces/0/in_hindsight/name").asText()).isEqualTo("in hindsight");
    assertThat(data.at("/series/0/replicas"))
        .as("two engines, two baselines and the counts in hindsight")
        .hasSize(5)
        .allSatisfy(counts -> assertThat(counts).hasSize(40));
  }

  @Test
  void severalTracesAreSummedUp() throws IOException {
    Path other = Files.copy(trace, directory.resolve("other.csv"));
    Outcome outcome =
        run(List.of(("backtest --trace " + trace + " " + other + " " + QUICK).split(" ")));
    assertThat(outcome.code()).isZero();
    assertThat(outcome.out())
        .contains("A  exact\nB  hold\nC  target-value\nD  hpa\n")
        .containsPattern(
            "cost over the cheapest in hindsight\n +A +B +C +D\nwave .*\nother .*\nmedian ")
        .contains("unserved, %", "changes\n", "reversals\n");
  }

  @Test
  @Tag("slow")
  void theFlagsOfTheFirstReleaseAct() throws IOException {
    String quick = "--most-steps 40 --capacity 10 --baseline none ";
    JsonNode usual = unnamed(quick);
    assertThat(
            unnamed(quick + "--cooldown 0 --replica-cost 1 --surge-guard true --window-points 960"))
        .isEqualTo(usual);
    assertThat(unnamed(quick + "--cooldown 10m"))
        .isEqualTo(unnamed(quick + "--engine exact:cooldown=600"))
        .isNotEqualTo(usual);
    assertThat(unnamed(quick + "--window-points 5")).isNotEqualTo(usual);
    String cost = "/traces/0/autoscalers/0/cost_of_replicas";
    assertThat(unnamed(quick + "--replica-cost 3").at(cost).asDouble())
        .isEqualTo(3 * usual.at(cost).asDouble());
    Random noise = new Random(5);
    Files.write(
        trace,
        IntStream.range(0, 300)
            .mapToObj(t -> 60 * t + "," + (noise.nextInt(30) + (t % 20 == 0 && t > 210 ? 160 : 90)))
            .toList());
    assertThat(unnamed(quick + "--surge-guard false")).isNotEqualTo(unnamed(quick));
  }

  @Test
  void itSaysWhatItReadAndWhatItDoubts() {
    assertThat(backtest(QUICK + " --service-level 99,9").err().lines())
        .containsExactly(
            "optimizer backtest: warning: --service-level 9 is below 50 %: a comma separates levels, so write 99.9 with a point",
            "optimizer backtest: wave.csv: read \"value\" as requests per second, by \"timestamp_seconds\" (seconds since the epoch): 300 steps of 60 s from 1970-01-01T00:00:00Z, 0.3 % missing",
            "optimizer backtest: warning: wave: 1 of the 40 played steps from 1970-01-01T03:30:00Z are missing, and count neither as served nor as unserved");
  }

  @Test
  void aPlayedPartWithoutLoadIsRefused() throws IOException {
    Files.writeString(trace, Files.readString(trace) + "600000,5\n");
    Outcome outcome = backtest(QUICK);
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.err()).contains("follows line 300", "no load in the played part");
  }

  @Test
  void progressSaysHowLongIsLeft() {
    assertThat(backtest(QUICK + " --progress").err())
        .containsPattern("\\[#*\\.*\\] \\d+ of 40, \\d+:\\d\\d left")
        .endsWith("\r\u001b[K");
  }

  @Test
  @Tag("slow")
  void aSettingOfTheReportIsOneOfItsPrices() throws IOException {
    double cheap = costOfShortfall(QUICK + " --set sla_soft=2 --set sla_hard=2");
    double dear = costOfShortfall(QUICK + " --set sla_soft=200 --set sla_hard=200");
    assertThat(dear).isCloseTo(100 * cheap, org.assertj.core.data.Percentage.withPercentage(1e-6));
  }

  /** Of the engine that holds, whose counts no price changes. */
  private double costOfShortfall(String options) throws IOException {
    return json(options)
        .get("traces")
        .get(0)
        .get("autoscalers")
        .get(1)
        .get("cost_of_shortfall")
        .asDouble();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "--engine oracle | unknown engine 'oracle'",
        "--engine exact:risk=mad | risk must be one of mean, band, expected, was mad",
        "--engine exact:speed=1 | there is no planning parameter speed, there are service_level",
        "--engine node-share | node-share needs nodes",
        "--engine reactive:scale_up_cpu_avg=x | scale_up_cpu_avg must be a number above 0",
        "--cpu-at-capacity 0 | --cpu-at-capacity must be above 0 and at most 1000 %, was 0.0",
        "--cpu-at-capacity NaN | --cpu-at-capacity must be above 0 and at most 1000 %, was NaN",
        "--engine exact:risk | exact:risk: a setting must be key=value, was 'risk'",
        "--baseline keda | there is no baseline keda, there are target-value, threshold, hpa",
        "--baseline hpa:target=x | hpa:target=x: target must be a number above 0 and at most 100, was 'x'",
        "--baseline hpa:cooldown=1 | there is no setting cooldown, there are [stabilization, target",
        "--baseline hpa:target=0 | target must be a number above 0 and at most 100, was '0'",
        "--baseline last-week:target=-1 | target must be a number above 0 and at most 100, was '-1'",
        "--baseline threshold:within_bounds_trigger=0.5 | must be a whole number from 1 to 1000, was '0.5'",
        "--set startup_delay=-1 | startup_delay must be a whole number from 0 to 120 steps, or a duration",
        "--replayed 1 | --replayed must be above 0 and below 1, was 1.0",
        "--most-steps 0 | --most-steps must be at least 1, was 0",
        "--capacity 0 | --capacity must be above 0 requests/s, was 0.0",
        "--step-seconds 0 | --step-seconds must be 1 to 86400, was 0",
        "--min 9 --max 3 | limits must hold 0 <= min <= max",
        "--startup-delay -1 | the startup delay must be at least 0 s, was -1",
        "--startup-steps -1 | the startup delay must be at least 0 s, was -60",
        "--service-level 100 | service_level must be 0 or a number from ",
        "--service-level 99 --carried | --service-level needs load that is lost if it is not served",
        "--evaluation-interval 0 | the evaluation interval must be at least 1 s, was 0",
        "--plan-interval 0 | --plan-interval must be 1 to 3600 s, was 0",
        "--trace prometheus | --app must not be empty",
      })
  void aMistakeInTheOptionsIsToldInOneLine(String options, String message) {
    Outcome outcome = backtest(options);
    assertThat(outcome.code()).isEqualTo(2);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.problems().lines())
        .singleElement()
        .asString()
        .startsWith("optimizer backtest: ")
        .contains(message);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "--evaluation-interval 70 | the evaluation interval must be a part or a multiple of the step",
      })
  void aTraceThatCannotBePlayedIsToldInOneLine(String options, String message) {
    Outcome outcome = backtest(options);
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.problems().lines()).singleElement().asString().contains(message);
  }

  @Test
  void aFileThatIsNotThereIsToldInOneLine() {
    Outcome outcome = run(List.of("backtest", "--trace", directory.resolve("no.csv").toString()));
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.problems()).endsWith("no.csv: there is no such file\n");
  }

  @Test
  void aFileOfOptionsIsTheSameAsTheOptions() throws IOException {
    String strict = "--set sla_soft=100 --engine exact:risk=band --baseline hpa:stabilization=60";
    Path file = Files.writeString(directory.resolve("options"), "# a strict service\n" + strict);
    String options = "--most-steps 40 --capacity 10 ";
    assertThat(unnamed(options + "@" + file))
        .isEqualTo(unnamed(options + strict))
        .isNotEqualTo(unnamed(options));
  }

  /** Without what differs from run to run, and names, which repeat what was typed. */
  private JsonNode unnamed(String options) throws IOException {
    Outcome outcome = backtest(options.strip() + " --json");
    assertThat(outcome.problems()).isEmpty();
    ObjectNode report = (ObjectNode) JSON.readTree(outcome.out());
    report.remove("timing");
    report
        .get("traces")
        .get(0)
        .get("autoscalers")
        .forEach(autoscaler -> ((ObjectNode) autoscaler).remove("name"));
    return report;
  }
}
