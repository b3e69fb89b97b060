package io.productify.optimizer.forecast.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The expected numbers are from LightGBM 4.7.0 on the same rows, with {@code objective=l1
 * num_leaves=16 learning_rate=0.15 min_data_in_leaf=20 boost_from_average=false}.
 */
class BoosterTest {

  private static final int[][] COLUMNS = {
    codes(i -> i % 17), codes(i -> i * 7 % 23), codes(i -> i * i % 31)
  };
  private static final double[] TARGETS =
      column(i -> (i % 17) * (i * 7 % 23) / 20.0 + (i * i % 31 > 15 ? 5 : 0) + 3 * Math.sin(i) - 6);

  private static double[] column(IntToDoubleFunction value) {
    return IntStream.range(0, 3001).mapToDouble(value).toArray();
  }

  private static int[] codes(IntToDoubleFunction value) {
    return IntStream.range(0, 3001).map(i -> Forest.code(value.applyAsDouble(i))).toArray();
  }

  private static double[] predicted(int samples, int trees) {
    List<Booster> same =
        IntStream.range(0, samples).mapToObj(i -> new Booster(COLUMNS, TARGETS)).toList();
    return Booster.fit(same, trees).predict(COLUMNS);
  }

  private static double meanError(double[] predicted) {
    return IntStream.range(0, TARGETS.length)
        .mapToDouble(i -> Math.abs(TARGETS[i] - predicted[i]))
        .average()
        .orElseThrow();
  }

  @Test
  void theFirstTreeIsThatOfLightGbm() {
    double[] predicted = predicted(1, 1);
    assertThat(IntStream.of(0, 5, 100, 1000, 2000, 3000).mapToDouble(i -> predicted[i]).toArray())
        .containsExactly(
            new double[] {-0.7109, 0.1738, 0.9909, -0.2812, 0.8542, -0.0943}, within(0.004));
    assertThat(meanError(predicted)).isCloseTo(3.7253, within(0.001));
  }

  @Test
  void fiftyTreesHaveTheErrorOfLightGbmWithinOnePercent() {
    assertThat(meanError(predicted(1, 50))).isCloseTo(1.8447, within(0.018));
  }

  @Test
  void aSampleKnowsTheTreesOfTheOtherSamples() {
    assertThat(predicted(3, 10)).isEqualTo(predicted(1, 10));
  }

  @Test
  void codesKeepTheOrderOfNumbers() {
    assertThat(List.of(-1e300, -2.0, -1e-9, 0.0, 1e-9, 1.0, 1.01, 1e300).stream().map(Forest::code))
        .isSorted()
        .doesNotHaveDuplicates();
  }
}
