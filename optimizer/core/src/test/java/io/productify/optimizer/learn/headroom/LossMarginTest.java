package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A million requests in each slot of six hours, so 4,000 may be lost in a day at 99.9 %. */
class LossMarginTest {

  /** The slots end with the given ones, and have no loss before. */
  private static double margin(int slots, double... newestLost) {
    double[] requests = new double[slots];
    Arrays.fill(requests, 1e6);
    double[] lost = new double[slots];
    System.arraycopy(newestLost, 0, lost, slots - newestLost.length, newestLost.length);
    return new LossMargin(requests, lost, Arrays.stream(lost).sum(), 4).at(99.9, 0);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "750, 0", "1150, 0.1", "1750, 0.25", "1000000, 0.25"})
  void theLossesOfASlotRaiseItByAtMostAQuarter(double lost, double margin) {
    assertThat(margin(28, lost)).isCloseTo(margin, within(1e-6));
  }

  @Test
  void lossesThatGoOnRaiseItFurther() {
    assertThat(margin(28, 3000, 3000, 3000)).isCloseTo(0.45, within(1e-6));
  }

  @Test
  void slotsWithoutLossesTakeItAway() {
    assertThat(margin(28, 3000, 0)).isCloseTo(0.0625, within(1e-6));
    assertThat(margin(28, 3000, 0, 0)).isZero();
  }

  @Test
  void aBudgetThatLossesHaveSpentKeepsATenth() {
    assertThat(margin(28, 30_000, 0, 0, 0, 0)).isEqualTo(0.1);
  }

  @Test
  void lossesThatNoMarginWouldHavePreventedKeepHalfOfThat() {
    double[] requests = new double[28];
    Arrays.fill(requests, 1e6);

    assertThat(new LossMargin(requests, new double[28], 30_000, 4).at(99.9, 0)).isEqualTo(0.05);
  }
}
