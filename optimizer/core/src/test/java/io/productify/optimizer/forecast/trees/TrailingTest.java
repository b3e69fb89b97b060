package io.productify.optimizer.forecast.trees;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The expected numbers are computed by hand. */
class TrailingTest {
  @Test
  void theFirstMeansAreOfFewerPoints() {
    assertThat(Trailing.mean(new double[] {2, 4, 9, 2}, 3)).containsExactly(2, 3, 5, 5);
  }

  @Test
  void aFadingMeanKeepsThePhasesOfItsPeriodApart() {
    assertThat(Trailing.fading(new double[] {0, 100, 4, 100, 10, 100}, 2, 2))
        .containsExactly(0, 100, 2, 100, 6, 100);
  }

  @Test
  void theMedianIgnoresOneSpikeAndFollowsAStep() {
    assertThat(Trailing.median(new double[] {1, 9, 1, 0, 5, 5, 5}, 3))
        .containsExactly(1, 1, 1, 1, 1, 5, 5);
  }
}
