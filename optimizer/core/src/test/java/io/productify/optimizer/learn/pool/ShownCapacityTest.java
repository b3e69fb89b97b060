package io.productify.optimizer.learn.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/**
 * Ten replicas with four workers each, and requests of 250 ms: a full one answers 16 requests/s.
 */
class ShownCapacityTest {
  private static final int POINTS = 1440;

  private static ShownCapacity of(IntToDoubleFunction offered) {
    SplittableRandom random = new SplittableRandom(1);
    UsageHistory timed =
        new UsageHistory(new TimeGrid(0, 60, POINTS), Map.of())
            .with(Usage.RUNNING, i -> 10)
            .with(Usage.RESPONSE_SECONDS, i -> 0.25 * (1 + 0.01 * random.nextGaussian()));
    return ShownCapacity.of(
        timed.with(
            Usage.REPLICA_RATE,
            i ->
                Math.min(
                    4 / timed.at(Usage.RESPONSE_SECONDS, i),
                    offered.applyAsDouble(i) * (1 + 0.015 * random.nextGaussian()))),
        any -> true);
  }

  @Test
  void thePeakOfAStallIsForgottenAfterADayOfFastResponses() {
    ShownCapacity stalled =
        ShownCapacity.NONE.at(5).with(new Served(16, 4)).with(new Served(12, 60)).aged(1000);
    ShownCapacity recovered = stalled.at(0.25).aged(50_000);

    assertThat(recovered.rate(0.5, 1)).isBetween(9.5, 9.7);
    assertThat(recovered.aged(90_000).rate(0.5, 1)).isEqualTo(6);
    assertThat(recovered.aged(90_000).rate(0.25, 1)).isEqualTo(12);
    assertThat(stalled.aged(90_000).workers()).as("while responses stay slow").isEqualTo(60);
  }

  @Test
  void aHistoryThatWasFullEachAfternoonGetsRoom() {
    assertThat(of(i -> i > 900 && i < 1000 ? 18 : 15).usualRate().orElseThrow())
        .isBetween(11.8, 12.2);
  }

  @Test
  void theRoomDoesNotGrowFromWeekToWeekEvenIfAllStateIsLost() {
    double rate = 12;
    for (int week = 0; week < 4; week++) {
      double planned = rate;
      rate = of(i -> planned).usualRate().orElseThrow();
      assertThat(rate).isBetween(planned, 1.03 * planned);
    }
  }

  @Test
  void twoFalseSamplesShowNothing() {
    assertThat(of(i -> i == 100 || i == 700 ? 1e6 : 6).peakRate()).isLessThan(6.5);
  }

  @Test
  void noSamplesShowNothing() {
    assertThat(of(i -> Double.NaN).usualRate()).isEmpty();
    assertThat(of(i -> 0).usualRate()).isEmpty();
  }

  @Test
  void aStallAndALoadTestOnACacheDoNotAddUpToACapacity() {
    ShownCapacity shown =
        ShownCapacity.NONE
            .at(0.25)
            .with(new Served(10, 2.5))
            .with(new Served(5, 200))
            .with(new Served(900, 2.5));

    assertThat(shown.peakRate()).isEqualTo(10);
  }

  @Test
  void slowerRequestsLowerItAndFasterOnesProveNothing() {
    ShownCapacity shown = ShownCapacity.NONE.with(new Served(16, 4));

    assertThat(shown.rate(0.5, 1)).isEqualTo(6);
    assertThat(shown.rate(0.1, 1)).isEqualTo(12);
  }
}
