package io.productify.optimizer.learn.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request takes 50 ms of CPU, and each measurement has 3 % of noise. */
class DemandEstimateTest {
  private SplittableRandom random = new SplittableRandom(1);
  private DemandEstimate estimate = LearnedDemands.NONE.of("CPU");
  private double responseSeconds = 0.25;

  private static double evening(int minute) {
    return Math.max(10, 100 - minute * 0.75);
  }

  private Resource.Demand play(int minutes, IntToDoubleFunction load, double each, double fixed) {
    for (int minute = 0; minute < minutes; minute++) {
      double rate = load.applyAsDouble(minute);
      double use = (each * rate + fixed) * (1 + 0.03 * random.nextGaussian());
      estimate = estimate.after(new Usage(60, 60 * rate, 60 * use, 60 * rate * responseSeconds));
    }
    return estimate.demand().orElseThrow();
  }

  @Test
  void nothingIsKnownBeforeRequestsHaveUsedTheResource() {
    assertThat(estimate.demand()).isEmpty();
    assertThat(estimate.after(new Usage(60, 600, 0, 60)).demand()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void aCrawlerDoesNotMakeTheRequestsOfTheNightExpensive(int seed) {
    random = new SplittableRandom(seed);
    Resource.Demand night = play(240, DemandEstimateTest::evening, 0.05, 1);

    // Their mean use is 150 ms.
    assertThat(night.perRequest()).isBetween(0.047, 0.075);
    assertThat(night.fixed()).isBetween(0.7, 1.03);
  }

  /** A false fixed use would leave a rise of the load without replicas. */
  @Test
  void noiseAtAConstantLoadIsNoFixedUse() {
    for (int seed = 0; seed < 200; seed++) {
      random = new SplittableRandom(seed);
      estimate = LearnedDemands.NONE.of("CPU");
      for (int minute = 0; minute < 60; minute++) {
        Resource.Demand demand = play(1, any -> 100 + random.nextGaussian() / 2, 0.05, 0);

        assertThat(demand.perRequest()).as("seed %d", seed).isGreaterThan(0.043);
      }
    }
  }

  @Test
  void aReleaseAtNightIsNoFixedUse() {
    play(240, DemandEstimateTest::evening, 0.05, 0);
    Resource.Demand released = play(30, minute -> 10, 0.08, 0);

    assertThat(released.perRequest()).isCloseTo(0.08, withinPercentage(5));
  }

  /** Without the fixed use that is still expected, next to nothing would be left. */
  @Test
  void aCrawlerThatHasLeftLeavesAboutTheUsualDemand() {
    play(240, DemandEstimateTest::evening, 0.05, 1);

    assertThat(play(30, minute -> 10, 0.05, 0).perRequest()).isBetween(0.04, 0.06);
  }

  @Test
  void useThatMakesNoResponseLongerAtMostDoublesTheDemand() {
    play(1440, minute -> 100, 0.05, 0);

    assertThat(play(15, minute -> 100, 0.5, 0).perRequest()).isLessThan(0.105);
    responseSeconds = 0.7;
    assertThat(play(30, minute -> 100, 0.5, 0).perRequest()).isCloseTo(0.5, withinPercentage(5));
  }

  @Test
  void aSmallFallIsFollowedSlowlyAndADeepOneAtOnce() {
    play(60, minute -> 100, 0.05, 0);

    assertThat(play(15, minute -> 100, 0.045, 0).perRequest()).isBetween(0.047, 0.05);
    assertThat(play(60, minute -> 100, 0.045, 0).perRequest()).isBetween(0.044, 0.047);
    assertThat(play(20, minute -> 100, 0.02, 0).perRequest()).isLessThan(0.027);
  }

  @Test
  void theFirstMeasurementAfterAFullResourceReplacesTheRecentOnes() {
    play(60, minute -> 100, 0.05, 0);
    estimate = estimate.fullAt(1000);

    assertThat(play(1, minute -> 100, 0.08, 0).perRequest()).isCloseTo(0.08, withinPercentage(10));
  }

  @Test
  void theUsualDemandStandsInOnlyUntilTheNextMeasurement() {
    play(600, minute -> 100, 0.05, 0);
    play(10, minute -> 100, 0.09, 0);
    estimate = estimate.asUsual();

    assertThat(estimate.demand().orElseThrow().perRequest()).isCloseTo(0.05, withinPercentage(5));
    assertThat(play(1, minute -> 100, 0.09, 0).perRequest()).isCloseTo(0.09, withinPercentage(10));
  }

  @Test
  void aResourceWhoseSeriesAreMissingIsInDoubtForAQuarterOfAnHour() {
    play(10, minute -> 100, 0.05, 0);
    LearnedDemands seen = LearnedDemands.NONE.after(List.of(estimate), 1000);

    assertThat(seen.after(List.of(), 1899).areInDoubt(1899)).isTrue();
    assertThat(seen.after(List.of(), 1900)).isEqualTo(LearnedDemands.NONE);
  }

  @Test
  void itSurvivesARestart() {
    Resource.Demand before = play(240, DemandEstimateTest::evening, 0.05, 1);
    Checkpoint saved = new Checkpoint();
    LearnedDemands.NONE.after(List.of(estimate), 1000).exchange(saved);

    Resource.Demand after =
        LearnedDemands.NONE
            .exchange(Checkpoint.read(saved.text()))
            .of("CPU")
            .demand()
            .orElseThrow();

    assertThat(after.perRequest()).isCloseTo(before.perRequest(), withinPercentage(0.1));
    assertThat(after.fixed()).isCloseTo(before.fixed(), withinPercentage(0.1));
  }
}
