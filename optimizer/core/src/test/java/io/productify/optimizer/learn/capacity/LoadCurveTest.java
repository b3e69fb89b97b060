package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadCurveTest {

  private static final Objective SLO =
      new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);

  @Test
  void theCostOfAnOverloadFollowsWhatWasSeen() {
    LoadCurve curve = new LoadCurve();
    assertThat(curve.badShare(1.1, SLO)).isGreaterThan(0.015);

    for (int sample = 0; sample < 100; sample++) {
      curve.fit(1.1, 0.005, SLO);
    }

    assertThat(curve.badShare(1.1, SLO)).isCloseTo(0.005, within(1e-4));
  }
}
