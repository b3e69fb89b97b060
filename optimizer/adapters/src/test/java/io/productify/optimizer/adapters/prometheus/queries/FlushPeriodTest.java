package io.productify.optimizer.adapters.prometheus.queries;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ten minutes of a counter that is scraped every 15 s. */
class FlushPeriodTest {

  private static final TimeGrid GRID = new TimeGrid(0, 15, 41);

  private static SampleSeries counter(LongToDoubleFunction count) {
    long[] times = IntStream.range(0, GRID.length()).mapToLong(GRID::epochSecondAt).toArray();
    return new SampleSeries(
        Map.of(),
        Arrays.stream(times).asDoubleStream().toArray(),
        Arrays.stream(times).mapToDouble(count).toArray());
  }

  private static SampleSeries flushed(int period, int phase, double perSecond) {
    return counter(second -> perSecond * (second + phase - (second + phase) % period));
  }

  @ParameterizedTest
  @CsvSource({"60, 60", "30, 30", "120, 120", "180, 180", "20, 60", "10, 0", "1, 0"})
  void isTheShortestSpanWithEquallyManyJumps(int period, int expected) {
    for (int phase = 0; phase < period; phase++) {
      assertThat(
              FlushPeriod.of(
                  List.of(flushed(period, phase, 100), flushed(period, phase + 7, 40)), GRID))
          .as("phase %d", phase)
          .hasValue(expected);
    }
  }

  @Test
  void aLoadThatHasJustBegunOrPausesHasNone() {
    assertThat(FlushPeriod.of(List.of(counter(second -> 100.0 * Math.max(0, second - 480))), GRID))
        .hasValue(0);
    assertThat(
            FlushPeriod.of(
                    List.of(
                        counter(
                            second -> 100.0 * (Math.min(second, 90) + Math.max(0, second - 450)))),
                    GRID)
                .orElse(0))
        .isZero();
  }

  @Test
  void neitherHealthChecksNorRandomBurstsAreFlushes() {
    assertThat(FlushPeriod.of(List.of(flushed(60, 0, 1 / 60.0)), GRID)).isEmpty();
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      List<SampleSeries> replicas =
          Stream.generate(
                  () -> {
                    double[] count = {0};
                    return counter(second -> count[0] += random.nextInt(4) == 0 ? 50 : 0);
                  })
              .limit(3)
              .toList();
      assertThat(FlushPeriod.of(replicas, GRID)).as("seed %d", seed).isEmpty();
    }
  }
}
