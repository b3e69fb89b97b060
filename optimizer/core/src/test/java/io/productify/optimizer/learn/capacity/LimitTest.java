package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitTest {
  private static final long FOUND = 1_000_000;

  /** Replicas got 20 requests/s, and answered 10. */
  private final Limit limit = Limit.of(20, 10, 0.25, FOUND);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a fresh limit allows no probe, 10, 9, 9",
    "then a little beyond the throughput is tried, 45, 9, 11",
    "no proof moves that bound while the limit holds, 45, 11, 11",
    "the end of the hold alone does not move it, 90, 9, 11",
    "after the hold a proof allows the next step, 90, 11, 12.1"
  })
  void boundsTheRateOfAProbe(String rule, int minutes, double proven, double reach) {
    assertThat(limit.reach(proven, FOUND + 60L * minutes)).as(rule).isCloseTo(reach, within(1e-9));
  }
}
