package io.productify.optimizer.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForecastTest {

  private static final Forecast FORECAST =
      new Forecast(
          new double[] {10, 20, 90},
          new double[] {15, 25, 95},
          new double[][] {{8, 12}, {18, 22}, {85, 95}},
          new Forecast.Model("test", ""));

  @Test
  void raisesTheFirstStepsAndNoOthers() {
    Forecast raised = FORECAST.atLeast(50, 2);
    assertThat(raised.mean()).containsExactly(50, 50, 90);
    assertThat(raised.upper()).containsExactly(50, 50, 95);
    assertThat(raised.scenarios()[0]).containsExactly(50, 50);
    assertThat(raised.scenarios()[2]).containsExactly(85, 95);
    assertThat(FORECAST.mean()).as("the original").containsExactly(10, 20, 90);
  }

  @Test
  void neverLowersAStep() {
    assertThat(FORECAST.atLeast(50, 9).mean()).containsExactly(50, 50, 90);
  }
}
