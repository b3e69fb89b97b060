package io.productify.optimizer.forecast.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The change is twice the first feature; the second one has nothing to do with it. */
class LinearChangeTest {
  @Test
  void findsTheFeatureThatMattersDespiteAnOutlierAndDropsTheOther() {
    double[][] columns = new double[2][1001];
    Arrays.setAll(columns[0], i -> Math.sin(i));
    Arrays.setAll(columns[1], i -> Math.sin(2.3 * i));
    double[] changes = new double[1001];
    Arrays.setAll(changes, i -> i == 500 ? 1000 : 2 * columns[0][i] + 0.01 * Math.sin(0.37 * i));
    float[] coefficients = LinearChange.fit(columns, changes).coefficients();
    assertThat(coefficients[0]).isCloseTo(2, within(0.03f));
    assertThat(Math.abs(coefficients[1])).isZero();
  }
}
