package io.productify.optimizer.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricsWindowTest {

  private static final double GAP = Double.NaN;

  private static void assertFilled(double[] column, double... expected) {
    double[] given = column.clone();
    assertThat(MetricsWindow.filled(column)).containsExactly(expected);
    assertThat(column).as("the given column").containsExactly(given);
  }

  @Test
  void aGapGetsTheSampleBeforeIt() {
    assertFilled(new double[] {1, GAP, GAP, 4, GAP}, 1, 1, 1, 4, 4);
    assertFilled(new double[] {1, 2, 0}, 1, 2, 0);
  }

  @Test
  void aGapAtTheStartGetsTheFirstSampleAfterIt() {
    assertFilled(new double[] {GAP, GAP, 3, GAP}, 3, 3, 3, 3);
  }

  @Test
  void aColumnWithoutSamplesBecomesZeros() {
    assertFilled(new double[] {GAP, Double.POSITIVE_INFINITY}, 0, 0);
    assertFilled(new double[0]);
  }

  @Test
  void theMedianIsThatOfTheNewestSamplesAndTheHigherOneOfTwo() {
    double[] seconds = {9, 1, 5, GAP, 3};
    MetricsWindow window =
        new MetricsWindow(new TimeGrid(0, 15, 5), Map.of(Series.RESPONSE_TIME, seconds));
    assertThat(window.median(Series.RESPONSE_TIME, 4)).hasValue(3.0);
    assertThat(window.median(Series.RESPONSE_TIME, 3)).hasValue(5.0);
    assertThat(window.median(Series.RESPONSE_TIME, 7)).hasValue(5.0);
    assertThat(window.median(Series.REQUEST_RATE, 4)).isEmpty();
  }

  /** One slow request in a minute without others says nothing about the application. */
  @Test
  void thereIsNoMedianIfHalfOfTheSamplesAreMissing() {
    double[] seconds = {0.1, GAP, 30, GAP, 30};
    MetricsWindow window =
        new MetricsWindow(new TimeGrid(0, 15, 5), Map.of(Series.RESPONSE_TIME, seconds));
    assertThat(window.median(Series.RESPONSE_TIME, 4)).isEmpty();
    assertThat(window.median(Series.RESPONSE_TIME, 3)).hasValue(30.0);
  }

  private static MetricsWindow waiting(double... items) {
    return new MetricsWindow(
        new TimeGrid(0, 15, items.length), Map.of(Series.QUEUE_WAITING, items));
  }

  @Test
  void aNegativeSampleIsNotPartOfTheLevel() {
    assertThat(waiting(90, 10, -4, 20, 30, -1).level(Series.QUEUE_WAITING)).hasValue(20.0);
    assertThat(waiting(0, 0, -3).level(Series.QUEUE_WAITING)).hasValue(0.0);
    assertThat(waiting(-2, -3).level(Series.QUEUE_WAITING)).isEmpty();
  }

  @Test
  void aSeriesIsNegativeIfItsNewestSampleIs() {
    assertThat(waiting(5, -1, GAP).negative()).containsExactly(Series.QUEUE_WAITING);
    assertThat(waiting(5, -1, 0).negative()).isEmpty();
    assertThat(waiting(GAP, -1, -1).negative()).as("not in use").isEmpty();
  }
}
