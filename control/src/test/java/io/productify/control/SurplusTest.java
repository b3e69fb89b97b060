package io.productify.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurplusTest {

  private static final Duration HOUR = Duration.ofHours(1);

  /** Ten pods run at the HPA's target. */
  private static Surplus.Look look(int own, int need, double target, OptionalDouble utilization) {
    return new Surplus.Look(
        own,
        Math.max(own, need),
        10,
        new Surplus.Need(need, utilization),
        List.of(new Surplus.Metric("cpu", target, target, OptionalDouble.of(100))));
  }

  private static Surplus after(Surplus.Look... looks) {
    Surplus surplus = Surplus.NONE;
    for (Surplus.Look look : looks) {
      surplus = surplus.after(look, HOUR, Instant.EPOCH);
    }
    return surplus;
  }

  /** 50 * 10 / 8 / 0.9 is 69.4; 100 / 1.1 is 90.9; and 50 / 0.8 / 1.1 is 56.8. */
  @ParameterizedTest
  @CsvSource({"8, 0, 69", "2, 0, 90", "8, 0.8, 56"})
  void theAdvisedTargetFreesTheReplicasAsFarAsTheHpaCanStillAct(
      int need, double utilization, double advised) {
    Surplus.Look look = look(1, need, 50, OptionalDouble.of(utilization));

    assertThat(look.holder()).isEqualTo(Surplus.Holder.TARGET);
    assertThat(after(look).accounts().get(0).advised()).hasValue(advised);
    assertThat(after(look).accounts().get(0).replicaHours()).isEqualTo(10 - need);
  }

  @Test
  void noTargetIsAdvisedForMemoryOrBeyondTheLimit() {
    Surplus.Look memory =
        new Surplus.Look(
            1,
            2,
            10,
            new Surplus.Need(2, OptionalDouble.empty()),
            List.of(new Surplus.Metric("memory", 50, 50, OptionalDouble.empty())));

    assertThat(after(memory, look(1, 2, 95, OptionalDouble.empty())).accounts())
        .hasSize(2)
        .allMatch(account -> account.advised().isEmpty() && account.replicaHours() == 8);
  }

  @Test
  void aStaticMinimumIsFreedByTheLowestNeed() {
    Surplus.Look night = look(10, 3, 50, OptionalDouble.empty());

    Surplus.Account account =
        after(night, look(10, 8, 50, OptionalDouble.empty())).accounts().get(0);

    assertThat(night.holder()).isEqualTo(Surplus.Holder.MINIMUM);
    assertThat(account.advised()).hasValue(3);
    assertThat(account.replicaHours()).isEqualTo(9);
  }

  @Test
  void aChangedSettingBeginsAnewAndThePlanCostsNothing() {
    Surplus.Look planned = look(1, 10, 70, OptionalDouble.empty());

    assertThat(planned.holder()).isEqualTo(Surplus.Holder.PLAN);
    assertThat(after(look(1, 5, 50, OptionalDouble.empty()), planned).accounts()).isEmpty();
  }
}
