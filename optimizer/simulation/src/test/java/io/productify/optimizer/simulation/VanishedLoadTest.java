package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.OPTIMIZER_CRASH;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.ServiceProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A steady load of two days is drained to another region. */
class VanishedLoadTest {

  private static final String VANISHED = "the load vanished at ";

  private final Scenario scenario =
      new Scenario()
          .coarse(ReplicaKind.SHEDDING)
          .service(new ServiceProfile().workers(10, 0.1))
          .history("49h");

  private Run drained(int minutes) {
    return scenario
        .load(second -> second >= 7200 && second < 7200 + 60 * minutes ? 1 : 1000)
        .start();
  }

  @Test
  @Tag("slow")
  void theUsualCountStaysAlsoThroughACrashAndServesTheLoadThatReturns() {
    Run shop = drained(45);
    int usual = shop.play("2h").lastCount();

    Timeline away = shop.play("45m", OPTIMIZER_CRASH.once().at("20m"));

    assertThat(away.counts()).as("%s", away).allMatch(count -> count == usual);
    assertThat(away.lastDecision().reason())
        .contains(VANISHED + "0", "so the usual count stays for 1");
    Timeline back = shop.play("20m");
    assertThat(back.good()).isGreaterThan(99.8);
    assertThat(back.lastDecision().reason()).doesNotContain(VANISHED);
  }

  @Test
  void afterAnHourItFallsInSteps() {
    Run shop = drained(600);
    int usual = shop.play("179m").lastCount();

    Timeline falling = shop.play("65m");

    assertThat(falling.counts().stream().distinct().toList())
        .as("%s", falling)
        .hasSizeGreaterThan(5)
        .startsWith(usual)
        .endsWith(2);
    assertThat(falling.reasons()).anyMatch(reason -> reason.contains("falls in steps"));
  }

  @ParameterizedTest
  @CsvSource({"0s, false", "10m, false", "3h, true"})
  @Tag("slow")
  void oneSettingChangesTheHour(String hold, boolean stays) {
    scenario.policy(Parameter.VANISHED_LOAD_HOLD, hold);
    Run shop = drained(600);
    int usual = shop.play("2h").lastCount();

    assertThat(shop.play("90m").lastCount()).isEqualTo(stays ? usual : 2);
  }

  @Test
  void withAMinimumOfZeroTheCountFollowsTheLoad() {
    scenario.limits(0, 100);
    assertThat(drained(600).play("150m").reasons()).noneMatch(reason -> reason.contains(VANISHED));
  }

  @Test
  void aFallThatComesEveryDayIsNoIncident() {
    Timeline day =
        scenario
            .load(second -> Math.floorMod(second, 86_400) < 7200 ? 1000 : 1)
            .start()
            .play("150m");

    assertThat(day.reasons()).noneMatch(reason -> reason.contains(VANISHED));
    assertThat(day.lastCount()).isEqualTo(2);
  }
}
