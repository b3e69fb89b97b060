package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.TimeGrid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A row asks for 100 requests/s at second 0, and for 90 a minute later. */
class StabilizationWindowTest {
  @ParameterizedTest
  @CsvSource({
    "300, 80, 100",
    "301, 80, 90",
    "361, 80, 80",
    "120, 70, 100",
    "120, 62, 62",
    "120, 130, 130"
  })
  void aHighStaysForFiveMinutesUnlessTheFallIsDeep(int second, double asked, double held) {
    StabilizationWindow highs = new StabilizationWindow(1, 60);
    highs.observe(0, 0, 100);
    highs.observe(0, 60, 90);
    double[] values = {asked};
    highs.hold(0, values, new TimeGrid(second, 60, 1), 0);
    assertThat(values[0]).isBetween(held - 1e-4, held);
  }
}
