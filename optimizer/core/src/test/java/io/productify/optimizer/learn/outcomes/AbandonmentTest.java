package io.productify.optimizer.learn.outcomes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.Outcomes;
import org.junit.jupiter.api.Test;

/** 20 requests/s in steps of 15 s. */
class AbandonmentTest {

  private Abandonment known = Abandonment.UNKNOWN;

  /** Returns the bad requests of some steps. */
  private double play(int steps, double share, double slowdown) {
    double bad = 0;
    for (int step = 0; step < steps; step++) {
      known =
          known.after(
              new Outcomes.Rates(20 * (1 - share), 0, 0, 20 * share, 0, 0, 0), 15, slowdown);
      bad += known.bad();
    }
    return bad;
  }

  @Test
  void aSmallExcessCountsWholeOnceItLasts() {
    assertThat(play(100, 0.02, 1)).isZero();

    assertThat(play(1, 0.04, 1.5)).isZero();
    assertThat(play(99, 0.04, 1.5)).isCloseTo(100 * 6, within(1e-6));
  }

  @Test
  void timeoutsAtTheFirstPlanAreNotUsual() {
    assertThat(play(10, 0.08, 5)).isCloseTo(10 * 24, within(1e-6));
  }

  @Test
  void aHigherShareOfHealthyTimesBecomesUsual() {
    play(100, 0.01, 1);
    play(1000, 0.05, 1);

    assertThat(play(100, 0.05, 1)).isZero();
  }
}
