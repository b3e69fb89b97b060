package io.productify.optimizer.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hundred answers between 0.3 and 1.2 s. */
class SlowShareTest {

  @ParameterizedTest(name = "within {0} s at a mean of {1} s")
  @CsvSource({
    "0.3, 0.35, 1, 1, false",
    "1.2, 0.35, 0, 0, false",
    "0.5, NaN, 0, 1, true",
    "0.5, 0.35, 0, 0.25, true",
    "1.1, 0.32, 0, 0.025, false",
    "0.5, 0.85, 0.5, 1, false",
    "0.5, 7, 0, 1, true",
    "0.5, 0.1, 0, 1, true"
  })
  void theMeanNarrowsWhatTheBucketsLeaveOpen(
      double latency, double mean, double least, double most, boolean doubt) {
    SlowShare slow =
        SlowShare.of(
            List.of(new TreeMap<>(Map.of(0.3, 0.0, 1.2, 100.0, Double.POSITIVE_INFINITY, 100.0))),
            latency,
            mean);

    assertThat(slow.least()).isCloseTo(least, within(1e-9));
    assertThat(slow.most()).isCloseTo(most, within(1e-9));
    assertThat(slow.isInDoubt(new LatencyObjective(latency, 95))).isEqualTo(doubt);
  }

  @Test
  void theTrueShareLiesWithinItForAnyAnswersAndBounds() {
    SplittableRandom random = new SplittableRandom(1);
    for (int run = 0; run < 500; run++) {
      double[] times = random.doubles(40).map(share -> share * share).toArray();
      List<TreeMap<Double, Double>> histograms =
          Stream.of(0, 20)
              .map(first -> {
                TreeMap<Double, Double> within =
                    new TreeMap<>(Map.of(Double.POSITIVE_INFINITY, 20.0));
                random
                    .doubles(random.nextInt(6), 0, 1.5)
                    .forEach(bound ->
                        within.put(
                            bound,
                            (double)
                                Arrays.stream(times, first, first + 20)
                                    .filter(time -> time <= bound)
                                    .count()));
                return within;
              })
              .toList();
      double latency = random.nextDouble();

      SlowShare slow = SlowShare.of(histograms, latency, Arrays.stream(times).sum() / 40);

      assertThat(Arrays.stream(times).filter(time -> time > latency).count() / 40.0)
          .isBetween(slow.least(), slow.most());
    }
  }
}
