package io.productify.optimizer.forecast.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The expected numbers are from LightGBM 4.7.0 on the same rows, with {@code objective=huber
 * alpha=1 num_leaves=16 min_data_in_leaf=20 min_gain_to_split=6 boost_from_average=false}. It grew
 * each tree on the errors so far, and each leaf added 0.15 of its median error.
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
    return Booster.fit(same, trees, tree -> new int[] {0, 1, 2}).predict(COLUMNS);
  }

  private static double meanError(double[] predicted) {
    return IntStream.range(0, TARGETS.length)
        .mapToDouble(i -> Math.abs(TARGETS[i] - predicted[i]))
        .average()
        .orElseThrow();
  }

  @Test
  void theFirstTreeIsThatOfLightGbmWithRoundedLeaves() {
    double[] predicted = predicted(1, 1);
    Map.of(0, -0.7109, 5, 0.2085, 100, 1.0591, 1000, -0.2926, 2000, 0.9174, 3000, -0.1381)
        .forEach(
            (row, value) -> assertThat(predicted[row]).isCloseTo(value, withinPercentage(4.3)));
    assertThat(meanError(predicted)).isCloseTo(3.7164, within(0.01));
  }

  @Test
  void fiftyTreesHaveTheErrorOfLightGbmWithinOnePercent() {
    assertThat(meanError(predicted(1, 50))).isCloseTo(1.9234, within(0.019));
  }

  /** Halves of 1,500 rows with errors of -e and e gain 3,000 e^2, which is 6 at e = 0.0447. */
  @ParameterizedTest
  @CsvSource({"0.044, 1", "0.046, 2"})
  void aSplitMustGainMoreThanNoiseWould(double error, int leaves) {
    int[][] halves = {codes(i -> i % 2)};
    Booster sample = new Booster(halves, column(i -> i % 2 == 0 ? error : -error));

    double[] predicted = Booster.fit(List.of(sample), 1, tree -> new int[] {0}).predict(halves);

    assertThat(Arrays.stream(predicted).distinct()).hasSize(leaves);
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

  @Test
  void aTreeTestsOnlyTheFeaturesThatItIsOffered() {
    Forest forest = Booster.fit(List.of(new Booster(COLUMNS, TARGETS)), 5, tree -> new int[] {2});
    int[] zeros = codes(i -> 0);
    assertThat(forest.predict(new int[][] {zeros, zeros, COLUMNS[2]}))
        .isEqualTo(forest.predict(COLUMNS))
        .isNotEqualTo(forest.predict(new int[][] {zeros, zeros, zeros}));
  }

  @Test
  void aHugeLeafKeepsItsSign() {
    int[][] oneRow = {{0}};
    assertThat(new Forest(new int[] {Forest.leaf(1e300)}).predict(oneRow)[0]).isGreaterThan(100);
    assertThat(new Forest(new int[] {Forest.leaf(-1e300)}).predict(oneRow)[0]).isLessThan(-100);
  }

  @ParameterizedTest
  @ValueSource(doubles = {-1e9, -1, 0, 1e-9, 1e9})
  void aRowAtTheThresholdGoesLeftAndOneAboveItRight(double threshold) {
    short code = Forest.code(threshold);
    int[][] columns = new int[64][2];
    columns[63] = new int[] {code, code + 1};
    Forest tree =
        new Forest(new int[] {Forest.leaf(-1) | Forest.split(63, code, 1), Forest.leaf(1)});

    assertThat(tree.predict(columns)).containsExactly(new double[] {-1, 1}, within(0.04));
  }
}
