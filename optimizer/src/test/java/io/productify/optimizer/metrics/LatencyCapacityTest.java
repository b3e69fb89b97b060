package io.productify.optimizer.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.metrics.UsageHistory.Usage;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three days on each of which a replica gets 1 to 100 requests/s, for four points each. The latency
 * is 0.2 s.
 */
class LatencyCapacityTest {

  private static double rate(int point) {
    return 1 + Math.floorDiv(point % 400, 4);
  }

  private static Optional<LatencyCapacity> of(
      IntToDoubleFunction rate, IntToDoubleFunction seconds) {
    return LatencyCapacity.of(
        new UsageHistory(
            new TimeGrid(0, 300, 1200),
            Map.of(
                Usage.REPLICA_RATE,
                IntStream.range(0, 1200).mapToDouble(rate).toArray(),
                Usage.LATENCY_SECONDS,
                IntStream.range(0, 1200).mapToDouble(seconds).toArray())),
        0.2);
  }

  @Test
  void theCapacityIsTheHighestRateWithinTheLatency() {
    assertThat(of(LatencyCapacityTest::rate, point -> rate(point) > 70 ? 0.201 : 0.2))
        .contains(new LatencyCapacity(70, true));
  }

  @Test
  void aSlowDatabaseAtThePeakOfOneDaySetsNoLimit() {
    assertThat(of(LatencyCapacityTest::rate, point -> point >= 300 && point < 400 ? 2 : 0.1))
        .contains(new LatencyCapacity(99, false));
  }

  @Test
  void repeatedRequestsThatFailFastProveNoCapacity() {
    assertThat(of(point -> point < 100 ? 900 : rate(point), point -> point < 100 ? 0.002 : 0.1))
        .contains(new LatencyCapacity(100, false));
  }

  @Test
  void aLatencyThatIsNeverKeptGivesNoCapacity() {
    assertThat(of(LatencyCapacityTest::rate, point -> 0.3)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, false", "11, false", "12, true"})
  void anHourOfAnswersIsNeeded(int points, boolean known) {
    assertThat(of(point -> 50, point -> point < points ? 0.1 : Double.NaN).isPresent())
        .isEqualTo(known);
  }

  @ParameterizedTest
  @CsvSource({
    "10, true, 100",
    "105, true, 105",
    "500, true, 121",
    "20, false, 110",
    "105, false, 110.11"
  })
  void aLimitMovesByATenthAtMostAndOutlivesQuietDays(double next, boolean isLimit, double moved) {
    LatencyCapacity after =
        new LatencyCapacity(110, true).towards(new LatencyCapacity(next, isLimit));
    assertThat(after.requestsPerSecond()).isCloseTo(moved, within(1e-9));
    assertThat(after.isLimit()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"40, true, 40", "40, false, 100", "140, false, 140"})
  void onlyALimitLowersTheAssumedCapacity(double rate, boolean isLimit, double planned) {
    assertThat(new LatencyCapacity(rate, isLimit).insteadOf(100)).isEqualTo(planned);
  }

  @Test
  void errorsBeyondTheUsualOnesSetALimitToo() {
    double[] rates = IntStream.range(0, 200).mapToDouble(point -> 20 + point / 2.0).toArray();
    double[] failed = Arrays.stream(rates).map(rate -> rate > 100 ? 0.05 : 0.01).toArray();
    UsageHistory history =
        new UsageHistory(
            new TimeGrid(0, LatencyCapacity.STEP_SECONDS, rates.length),
            Map.of(
                UsageHistory.Usage.REPLICA_RATE, rates, UsageHistory.Usage.FAILED_SHARE, failed));

    // The twelfth highest rate without harm.
    assertThat(LatencyCapacity.of(history, 99.9, Optional.empty()))
        .hasValue(new LatencyCapacity(94.5, true));
  }

  @Test
  void aHistoryThatHasCountedTwoCollectorsTellsNothingAboutTenReplicas() {
    PastCapacity past = new PastCapacity(new LatencyCapacity(500, false), 2);

    assertThat(past.forRunning(10)).isEmpty();
    assertThat(past.forRunning(2)).contains(past.capacity());
  }
}
