package io.productify.optimizer.learn.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each point has 400 requests, so its sampling error is 5 %. */
class AdaptiveMeanTest {

  private static final int POINTS = 200;

  private static double[] means(IntToDoubleFunction work) {
    double[] requests = new double[POINTS];
    Arrays.fill(requests, 400);
    return AdaptiveMean.of(IntStream.range(0, POINTS).mapToDouble(work).toArray(), requests, 16);
  }

  @Test
  void itTakesOutTheNoiseOfArrivals() {
    SplittableRandom random = new SplittableRandom(1);

    double[] means = means(i -> 1000 * random.nextDouble(0.92, 1.08));

    assertThat(Arrays.stream(means).skip(16).boxed())
        .allSatisfy(mean -> assertThat(mean).isCloseTo(1000, withinPercentage(4)));
  }

  @ParameterizedTest
  @CsvSource({"2000, 1818", "500, 600"})
  void itFollowsAStepAtOnceToWithinTheSamplingError(double after, double expected) {
    double[] means = means(i -> i < POINTS - 1 ? 1000 : after);

    assertThat(means[POINTS - 1]).isCloseTo(expected, withinPercentage(0.1));
  }

  @Test
  void aMissingPointStaysMissingAndIsNoZeroInLaterMeans() {
    double[] means = means(i -> i == POINTS - 2 ? Double.NaN : 1000);

    assertThat(means[POINTS - 2]).isNaN();
    assertThat(means[POINTS - 1]).isEqualTo(1000);
  }
}
