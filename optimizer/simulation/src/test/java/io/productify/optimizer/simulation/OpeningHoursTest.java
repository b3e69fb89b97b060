package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.SLOW_PROMETHEUS;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ReplicaKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A shop whose load grows fivefold within five minutes at 08:00. */
class OpeningHoursTest {

  private static Scenario shop() {
    return new Scenario().load(Scenario.shop(200));
  }

  @Test
  @Tag("slow")
  @Tag("nightly")
  void fromTheThirdMorningOnTheReplicasRunBeforeTheLoadIsThere() {
    Run shop = shop().coarse(ReplicaKind.SHEDDING).startup(300).start();
    assertThat(shop.play("9h").good()).as("the first morning").isLessThan(99.9);
    shop.play("39h");

    Timeline night = shop.play("7h");
    Timeline morning = shop.play("2h");

    assertThat(morning.good()).as("%s", morning).isGreaterThan(99.9);
    assertThat(2 * night.lastCount()).isLessThan(morning.lastCount());
  }

  @Test
  @Tag("slow")
  void aRestartOfTheOptimizerRaisesNothing() {
    Run shop = shop().history("1d").start();
    // The floor of this half hour covers the opening, and the plan does not yet.
    int planned = shop.play("455m").lastCount();

    assertThat(shop.play("45s", Fault.RESTART.lasting("45s")).counts()).containsOnly(planned);
    assertThat(shop.play("3m", Fault.RESTART.lasting("3m")).lastCount()).isGreaterThan(planned);
  }

  @ParameterizedTest
  @EnumSource(names = {"PROMETHEUS_AWAY", "SLOW_PROMETHEUS", "OPTIMIZER_CRASH"})
  @Tag("slow")
  void blindFromTheNightOnTheCountStillRisesForTheDay(Fault fault) {
    Run shop = shop().history("1d").start();
    Timeline planned = shop.play("2h");
    int night = planned.lastCount();

    Timeline early = shop.play("5h", fault.of(fault == SLOW_PROMETHEUS ? 60 : 1).lasting("15h"));
    Timeline day = shop.play("10h");
    Timeline evening = shop.play("6h");

    assertThat(early.lastCount()).as("%s", early).isBetween(night, 2 * night);
    assertThat(day.good()).as("%s", day).isGreaterThan(99.9);
    assertThat(day.counts()).isSorted();
    assertThat(day.lastCount())
        .as("a peak below 200 requests/s, on 80 % of the capacity that was known")
        .isLessThanOrEqualTo((int) Math.ceil(200 / (0.8 * planned.capacity())));
    assertThat(evening.lastCount()).as("%s", evening).isLessThanOrEqualTo(2 * night);
  }
}
