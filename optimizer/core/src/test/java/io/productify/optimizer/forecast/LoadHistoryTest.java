package io.productify.optimizer.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadHistoryTest {

  private static final TimeGrid THREE = new TimeGrid(900, 300, 3);

  @Test
  void holdsTheRatesOfItsGrid() {
    LoadHistory history = new LoadHistory(THREE, new double[] {1, Double.NaN, 3});
    assertThat(history.requestsPerSecond()).containsExactly(1, Double.NaN, 3);
    assertThat(history.length()).isEqualTo(3);
    assertThat(history.stepSeconds()).isEqualTo(300);
    assertThat(history.isEmpty()).isFalse();
  }

  /** The load is 10 in one hour and 30 in the next. */
  @Test
  void theMeanChangeIsAShareOfTheLoadAndNeedsADay() {
    double[] rates = IntStream.range(0, 49).mapToDouble(hour -> hour % 2 == 0 ? 10 : 30).toArray();
    LoadHistory days = new LoadHistory(new TimeGrid(0, 3600, 49), rates);
    LoadHistory hours = new LoadHistory(new TimeGrid(0, 3600, 23), Arrays.copyOf(rates, 23));

    assertThat(days.meanChangeWithin(3600)).isEqualTo(1);
    assertThat(days.meanChangeWithin(7200)).isZero();
    assertThat(hours.meanChangeWithin(3600)).isZero();
  }

  @Test
  void doesNotChange() {
    double[] rates = {1, 2, 3};
    LoadHistory history = new LoadHistory(THREE, rates);
    rates[0] = 9;
    history.requestsPerSecond()[1] = 9;
    assertThat(history.requestsPerSecond()).containsExactly(1, 2, 3);
  }

  @Test
  void keepsThreeDigits() {
    double[] rates = {123_456.7, 1e-6, 1e6};
    double[] kept = new LoadHistory(THREE, rates).requestsPerSecond();
    for (int i = 0; i < rates.length; i++) {
      assertThat(kept[i] / rates[i]).isEqualTo(1, within(5e-4));
    }
  }

  @Test
  void whatIsNotFiniteIsMissing() {
    double[] rates = {Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, 1e300};
    assertThat(new LoadHistory(THREE, rates).requestsPerSecond()).containsOnly(Double.NaN);
  }

  @Test
  void beginsWithItsFirstRate() {
    LoadHistory history =
        LoadHistory.fromFirstRate(THREE, new double[] {Double.NaN, 2, Double.NaN});
    assertThat(history.grid()).isEqualTo(new TimeGrid(1200, 300, 2));
    assertThat(history.requestsPerSecond()).containsExactly(2, Double.NaN);
  }

  @Test
  void isNoneWithoutAnyRate() {
    assertThat(LoadHistory.fromFirstRate(THREE, new double[] {Double.NaN, Double.NaN, Double.NaN}))
        .isSameAs(LoadHistory.NONE);
    assertThat(LoadHistory.NONE.isEmpty()).isTrue();
    assertThat(LoadHistory.NONE.length()).isZero();
  }

  @Test
  void refusesAnotherLength() {
    assertThatThrownBy(() -> new LoadHistory(THREE, new double[2]))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("a history must have none or one rate for each of 3 points, had 2");
  }
}
