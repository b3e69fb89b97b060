package io.productify.optimizer.load.quality;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OddSamplesTest {

  private static final double NONE = Double.NaN;

  /** A load of 1000 or 1020 in turn, and then other samples. */
  private static double[] smooth(int before, double... after) {
    double[] samples = new double[before + after.length];
    Arrays.setAll(samples, i -> i < before ? 1000 + 20 * (i % 2) : after[i - before]);
    return samples;
  }

  private static void assertKept(double[] samples) {
    assertThat(OddSamples.removed(samples)).isSameAs(samples);
  }

  @Test
  void oneOrTwoLowSamplesAreMissing() {
    assertThat(OddSamples.removed(smooth(20, 0))).endsWith(1020, NONE);
    assertThat(OddSamples.removed(smooth(20, 0, 0))).endsWith(1020, NONE, NONE);
    assertThat(OddSamples.removed(smooth(20, 0, 1000, 600, 1000)))
        .endsWith(1020, NONE, 1000, NONE, 1000);
  }

  @Test
  void theThirdLowSampleIsTheLoad() {
    assertThat(OddSamples.removed(smooth(20, 0, 0, 0, 0))).endsWith(1020, NONE, NONE, 0, 0);
    assertThat(OddSamples.removed(smooth(20, 0, 1000, 0, 1000, 0)))
        .endsWith(1020, NONE, 1000, NONE, 1000, 0);
  }

  /** The load varies by 20, and a tenth of it is 100. */
  @ParameterizedTest(name = "{0} after 1000: odd {1}")
  @CsvSource({"899, true", "900, false", "1100, false", "5000, false"})
  void aSampleIsOddIfItIsMoreThanATenthLower(double sample, boolean odd) {
    assertThat(Double.isNaN(OddSamples.removed(smooth(20, sample))[20])).isEqualTo(odd);
  }

  /** Samples of 600 and 1000 vary by 400. */
  @ParameterizedTest(name = "{0} after 600 to 1000: odd {1}")
  @CsvSource({"199, true", "200, false", "500, false"})
  void inARestlessLoadASampleIsOddOnlyBelowAllThatIsUsual(double sample, boolean odd) {
    double[] samples = new double[21];
    Arrays.setAll(samples, i -> i % 2 == 0 ? 600 : 1000);
    samples[20] = sample;
    assertThat(Double.isNaN(OddSamples.removed(samples)[20])).isEqualTo(odd);
  }

  @Test
  void inASparseLoadNoSampleIsOdd() {
    double[] samples = new double[60];
    Arrays.setAll(samples, i -> i % 5 == 0 ? 3 : 0);
    assertKept(samples);
    assertKept(new double[60]);
  }

  @Test
  void aLoadThatFallsStepByStepHasNoOddSample() {
    double[] samples = new double[60];
    Arrays.setAll(samples, i -> 1000 * Math.pow(0.85, i));
    assertKept(samples);
  }

  @Test
  void eightSamplesAreEnoughToCompare() {
    assertKept(smooth(7, 0));
    assertThat(OddSamples.removed(smooth(8, 0))[8]).isNaN();
  }

  @Test
  void gapsDoNotCountAsSamples() {
    assertThat(OddSamples.removed(smooth(20, NONE, 0, NONE, 0, NONE)))
        .endsWith(1020, NONE, NONE, NONE, NONE, NONE);
    assertThat(OddSamples.removed(smooth(20, NONE, 0, NONE, 0, 0))).endsWith(NONE, NONE, 0);
  }
}
