package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.pipeline.ShortReason;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShortReasonTest {

  private static List<String> reasons(Run run, int steps) {
    return Stream.generate(run::step)
        .limit(steps)
        .flatMap(step -> step.decision().stream())
        .map(ShortReason::of)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"requests", "hybrid", "queue", "cpu"})
  @Tag("slow")
  void itHasTheDecisionAndOneCauseInAtMost140CharactersAndFourNumbers(String kind) {
    Scenario scenario =
        new Scenario()
            .load(second -> 30)
            .limits(2, 8)
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .with(
                Fault.SURGE.of(5).at("10m").lasting("10m"),
                Fault.LOST_SCRAPES.of(1).at("25m").lasting("2m"));
    Run run =
        switch (kind) {
          case "hybrid" -> scenario.hybrid().start();
          case "queue" -> scenario.service(new ServiceProfile()).queue("2m").start();
          case "cpu" -> scenario.byCpu().start();
          default -> scenario.start();
        };

    assertThat(reasons(run, 160))
        .as("the symptom, and whether to act")
        .anyMatch(
            text -> text.matches(".*: .*\\d (%|ms|s|cores|GHz).*\\. (No action yet|Raise it)"))
        .allMatch(text ->
            text.length() <= 140
                && Pattern.compile("\\d[\\d.]*").matcher(text).results().count() <= 4)
        .noneMatch(text -> text.contains("score"))
        .allMatch(text -> text.matches("(Keeping \\d+ replicas?|Scaling \\d+ → \\d+): [^;]+"));
  }

  @Test
  void aScaleDownOfHybridIsNotExplainedByARuleThatWouldWait() {
    Run shop =
        new Scenario()
            .load(second -> 30)
            .limits(2, 20)
            .earlierCount(12)
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 10.0)
            .policy(Parameter.LEARN_CAPACITY, false)
            .hybrid()
            .start();

    assertThat(reasons(shop, 20))
        .filteredOn(text -> text.startsWith("Scaling"))
        .isNotEmpty()
        .allMatch(text -> text.contains("that the load needs"));
  }

  @Test
  void theCauseIsTheNeedTheLimitOrTheFloorThatWon() {
    Run shop =
        new Scenario()
            .limits(2, 20)
            .earlierUtilization(0.7)
            .with(
                Fault.FAILING_DEPENDENCY.of(0.2).at("10m").lasting("2m"),
                Fault.SURGE.of(5).at("25m").lasting("5m"))
            .start();

    assertThat(reasons(shop, 120))
        .anyMatch(text ->
            text.matches(
                ".*: the load is \\d+ requests/s, and a replica (has served|is estimated to serve|serves) \\d+"))
        .anyMatch(text ->
            text.matches(
                ".*: \\d+ % of the requests fail, so more replicas are being tried. No action yet"))
        .anyMatch(
            text -> text.matches(".* 20( replicas)?: .*\\d.*, and that is the maximum. Raise it"));
  }

  @Test
  @Tag("slow")
  void aShareNamesTheTimeThatItCovers() {
    Run shop = new Scenario().history("1d").load(second -> 10).start();

    assertThat(shop.play("340s").lastDecision().reason()).contains("% good in 5 min,");
    assertThat(shop.play("3h").lastDecision().reason()).contains("% good in 3 h,");
  }
}
