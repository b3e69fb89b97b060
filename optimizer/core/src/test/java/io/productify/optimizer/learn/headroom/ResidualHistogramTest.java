package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import org.junit.jupiter.api.Test;

class ResidualHistogramTest {

  private static final double[] PROBABILITIES = {0.5, 0.9, 0.99, 1};

  /**
   * On the scale of square roots the load is 100 plus a normal error of 1, whose quantiles are
   * known: 1.2816 at 90 %, 2.3263 at 99 %. The usual error is its mean absolute value, 0.7979.
   */
  @Test
  void quantilesAreThoseOfTheErrorsThatCame() {
    Random random = new Random(7);
    ResidualHistogram book = new ResidualHistogram();
    book.start(new double[] {10_000, 10_160});
    for (int step = 0; step < 15_000; step++) {
      double root = 100 + random.nextGaussian();
      book.observe(step, root * root);
      book.remember(step + 1, new double[] {10_000, 10_000});
    }
    double[] quantiles = book.quantiles(PROBABILITIES);
    double scale = book.scales(1)[0];
    assertThat(scale).isCloseTo(0.7979, within(0.15));
    assertThat(quantiles[1] * 0.7979).isCloseTo(1.2816, within(0.15));
    assertThat(quantiles[2] * 0.7979).isCloseTo(2.3263, within(0.3));
    assertThat(quantiles[3]).isGreaterThan(quantiles[2]);
  }

  @Test
  void aForecastIsComparedWithTheLoadOfItsOwnStepOnly() {
    ResidualHistogram book = new ResidualHistogram();
    book.start(new double[] {100, 100});
    book.remember(5, new double[] {100, 400});
    book.observe(7, 900);
    assertThat(book.quantiles(PROBABILITIES)).containsOnly(0);
    book.observe(6, 900);
    assertThat(book.quantiles(PROBABILITIES)[3]).isGreaterThan(0);
  }

  /** Steps 6 and 8 share a place among the forecasts of two steps ahead. */
  @Test
  void aStepWithoutAForecastIsNotComparedWithAnOlderOne() {
    ResidualHistogram book = new ResidualHistogram();
    book.start(new double[] {100, 100});
    book.remember(5, new double[] {100, 100});
    book.remember(8, new double[] {900, 900});
    book.observe(8, 900);
    assertThat(book.quantiles(PROBABILITIES)).containsOnly(0);
  }

  @Test
  void errorsAreUnknownAtFirst() {
    assertThat(new ResidualHistogram().quantiles(PROBABILITIES)).containsOnly(0);
    assertThat(new ResidualHistogram().scales(40)).hasSize(40).containsOnly(0);
  }

  /**
   * The root of the load never misses its forecast by more than 1. The usual error is 0.1 at dawn
   * and 0.4 at dusk, so the largest margin is about 4.
   */
  @Test
  void idleNightsDoNotInflateTheMarginOfTheDay() {
    ResidualHistogram book = new ResidualHistogram();
    book.start(new double[] {0, 1});
    for (int minute = 720; minute < 7 * 1440; minute++) {
      book.observe(minute, minute % 1440 < 720 ? 0 : minute % 2);
      book.remember(minute + 1, new double[] {0});
    }
    assertThat(book.quantiles(PROBABILITIES)[3] * book.scales(1)[0]).isBetween(1.0, 5.0);
  }
}
