package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadCurveTest {

  /** The odds at 1.1 are 1.1 to the power of 30 times those of the SLO. At 2, the surplus fails. */
  @ParameterizedTest
  @CsvSource({"1, 0.001", "1.1, 0.0172", "2, 0.501"})
  void tooMuchLoadFailsMoreRequestsButLittleMoreThanItsSurplus(double load, double share) {
    Objective slo = new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);

    assertThat(LoadCurve.badShare(load, slo)).isCloseTo(share, withinPercentage(1));
  }
}
