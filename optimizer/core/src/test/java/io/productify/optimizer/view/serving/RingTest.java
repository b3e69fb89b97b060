package io.productify.optimizer.view.serving;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RingTest {

  /** Eleven significant bits; the largest value is 2^44 - 2^34. */
  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "-5, 0",
    "1e-9, 0",
    "0.25, 0.25",
    "2047, 2047",
    "100001, 100032",
    "1e300, 17575006175232",
    "NaN, NaN"
  })
  void keepsThreeDigitsAndNeverTurnsAnUnknownValueIntoANumber(double value, Double kept) {
    Ring ring = new Ring(2);
    ring.set(7, value);

    assertThat(ring.get(7)).isEqualTo(kept);
    assertThat(ring.get(8)).isNaN();
  }
}
