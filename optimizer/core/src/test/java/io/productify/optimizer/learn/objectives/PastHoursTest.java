package io.productify.optimizer.learn.objectives;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.latency.Noise;
import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A week on ten replicas, which ends at midnight. */
class PastHoursTest {

  private static final int DAY_POINTS = 288;
  private static final long END = 20_000L * 86_400;

  private static UsualHours hours(
      IntToDoubleFunction rate, IntToDoubleFunction seconds, IntToDoubleFunction failed) {
    UsageHistory week =
        new UsageHistory(
                TimeGrid.endingAt(Instant.ofEpochSecond(END), 300, 7 * DAY_POINTS), Map.of())
            .with(Usage.RUNNING, any -> 10)
            .with(Usage.REPLICA_RATE, rate)
            .with(Usage.RESPONSE_SECONDS, seconds)
            .with(Usage.FAILED_SHARE, failed);
    return PastCapacity.of(week, 99.9, Optional.empty()).orElseThrow().hours();
  }

  private static boolean isAfternoon(int point) {
    return point % DAY_POINTS / 48 == 3;
  }

  @ParameterizedTest
  @CsvSource({"8, 0.5", "16, 0.25"})
  void aSlowAfternoonIsUsualUnlessItComesWithTheRate(double rate, double usual) {
    UsualHours hours =
        hours(i -> isAfternoon(i) ? rate : 8, i -> isAfternoon(i) ? 0.5 : 0.25, any -> 0);

    assertThat(hours.secondsAt(END + 3 * 3600)).isEqualTo(0.25);
    assertThat(hours.secondsAt(END + 14 * 3600)).isEqualTo(usual);
  }

  @Test
  void spikesAndBurstsThatRecurAreNoiseForThreeDays() {
    UsualHours hours =
        hours(any -> 8, i -> i % 100 == 20 ? 0.75 : 0.25, i -> i % 100 == 70 ? 0.01 : 0);

    assertThat(hours.noiseAt(END))
        .extracting(Noise::spike, Noise::burst)
        .containsExactly(3.0, 0.01);
    assertThat(hours.at(END + 74 * 3600)).isEqualTo(UsualHours.NONE);
  }

  @Test
  void aLongOutageIsNoNoise() {
    assertThat(hours(any -> 8, any -> 0.25, i -> i / 100 == 5 ? 0.02 : 0).noiseAt(END).burst())
        .isZero();
  }

  @Test
  void norAreTheErrorsOfADailyOpening() {
    assertThat(
            hours(i -> isAfternoon(i) ? 8 : 4, any -> 0.25, i -> i % DAY_POINTS == 144 ? 0.02 : 0)
                .noiseAt(END)
                .burst())
        .isZero();
  }

  @Test
  void withoutResponseTimesNoHourIsKnown() {
    assertThat(hours(any -> 8, any -> Double.NaN, any -> 0)).isEqualTo(UsualHours.NONE);
  }
}
