package io.productify.optimizer.learn.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** A request takes 50 ms of CPU, and each measurement has 3 % of noise. */
class DemandEstimateTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private DemandEstimate estimate = LearnedDemands.NONE.of("CPU");
  private double responseSeconds = 0.25;

  private static double evening(int minute) {
    return Math.max(10, 100 - minute * 0.75);
  }

  private double play(int minutes, IntToDoubleFunction load, double each) {
    for (int minute = 0; minute < minutes; minute++) {
      double rate = load.applyAsDouble(minute);
      double use = each * rate * (1 + 0.03 * random.nextGaussian());
      estimate = estimate.after(new Usage(60, 60 * rate, 60 * use, 60 * rate * responseSeconds));
    }
    return estimate.demand().orElseThrow();
  }

  @Test
  void nothingIsKnownBeforeRequestsHaveUsedTheResource() {
    assertThat(estimate.demand()).isEmpty();
    assertThat(estimate.after(new Usage(60, 600, 0, 60)).demand()).isEmpty();
  }

  @Test
  void aReleaseAtNightIsFollowed() {
    play(240, DemandEstimateTest::evening, 0.05);
    double released = play(30, minute -> 10, 0.08);

    assertThat(released).isCloseTo(0.08, withinPercentage(5));
  }

  @Test
  void useThatMakesNoResponseLongerAtMostDoublesTheDemand() {
    play(1440, minute -> 100, 0.05);

    assertThat(play(15, minute -> 100, 0.5)).isLessThan(0.105);
    responseSeconds = 0.7;
    assertThat(play(30, minute -> 100, 0.5)).isCloseTo(0.5, withinPercentage(5));
  }

  @Test
  void aSmallFallIsFollowedSlowlyAndADeepOneAtOnce() {
    play(60, minute -> 100, 0.05);

    assertThat(play(15, minute -> 100, 0.045)).isBetween(0.047, 0.05);
    assertThat(play(60, minute -> 100, 0.045)).isBetween(0.044, 0.047);
    assertThat(play(20, minute -> 100, 0.02)).isLessThan(0.027);
  }

  @Test
  void theFirstMeasurementAfterAFullResourceReplacesTheRecentOnes() {
    play(60, minute -> 100, 0.05);
    estimate = estimate.fullAt(1000);

    assertThat(play(1, minute -> 100, 0.08)).isCloseTo(0.08, withinPercentage(10));
  }

  @Test
  void theUsualDemandStandsInOnlyUntilTheNextMeasurement() {
    play(600, minute -> 100, 0.05);
    play(10, minute -> 100, 0.09);
    estimate = estimate.asUsual();

    assertThat(estimate.demand().orElseThrow()).isCloseTo(0.05, withinPercentage(5));
    assertThat(play(1, minute -> 100, 0.09)).isCloseTo(0.09, withinPercentage(10));
  }

  @Test
  void aResourceWhoseSeriesAreMissingIsInDoubtForAQuarterOfAnHour() {
    play(10, minute -> 100, 0.05);
    LearnedDemands seen = LearnedDemands.NONE.after(List.of(estimate), 1000);

    assertThat(seen.after(List.of(), 1899).areInDoubt(1899)).isTrue();
    assertThat(seen.after(List.of(), 1900)).isEqualTo(LearnedDemands.NONE);
  }

  @Test
  void itSurvivesARestart() {
    double before = play(240, DemandEstimateTest::evening, 0.05);
    Checkpoint saved = new Checkpoint();
    LearnedDemands.NONE.after(List.of(estimate), 1000).exchange(saved);

    double after =
        LearnedDemands.NONE
            .exchange(Checkpoint.read(saved.text()))
            .of("CPU")
            .demand()
            .orElseThrow();

    assertThat(after).isCloseTo(before, withinPercentage(0.1));
  }
}
