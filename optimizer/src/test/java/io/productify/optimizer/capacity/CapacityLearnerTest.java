package io.productify.optimizer.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single samples. Whole hours are played in {@code simulation.LearnedCapacityTest}. */
class CapacityLearnerTest {

  /** Two replicas fail a third of 30 requests/s, and four none. */
  @Test
  void aLimitFarBelowTheRateOfItsHarmIsNotForgotten() {
    CapacityLearner learner = new CapacityLearner();
    CapacityLearner.Conditions conditions =
        new CapacityLearner.Conditions(
            new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY),
            0.2,
            0.2,
            60,
            false);
    for (int step = 1; step <= 10; step++) {
      int replicas = step == 1 ? 2 : 4;
      learner.observe(
          new Sample(
              15L * step, 15, 30, 15 * 30, replicas, replicas, step == 1 ? 0.34 : 0, 0, 0.2, false),
          conditions);
    }

    Capacity capacity = learner.capacity(conditions, 150).orElseThrow();
    assertThat(capacity.basis()).isEqualTo(Capacity.Basis.LIMIT);
    assertThat(capacity.requestsPerSecond()).isBetween(7.5, 11.0);
  }

  @Test
  void itRisesByTwoPercentAMinuteAndOnlyWhileBudgetIsLeft() {
    CapacityLearner learner = new CapacityLearner();
    learner.assume(40);
    Objective objective = new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);
    for (int minute = 1; minute <= 100; minute++) {
      learner.observe(
          new Sample(60L * minute, 60, 2000, 60 * 2000, 50, 50, 0, 0, 0.1, false),
          new CapacityLearner.Conditions(objective, 0.1, 0.1, 120, minute == 100));
    }

    assertThat(learner.saved()).isEqualTo(40 * 1.02);
  }

  @ParameterizedTest
  @CsvSource({"600, true", "900, false", "-900, false"})
  void aTrialEndsByTheWallClockAlsoIfThatIsSetBack(long secondsLater, boolean open) {
    CapacityLearner learner = new CapacityLearner();
    CapacityLearner.Conditions conditions =
        new CapacityLearner.Conditions(
            new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY),
            0.1,
            0.1,
            120,
            true);
    learner.observe(new Sample(10_000, 15, 100, 15 * 100, 4, 4, 0.5, 0, 0.1, false), conditions);

    learner.expire(10_000 + secondsLater, 120);

    assertThat(learner.trialReplicas(100) > 0).isEqualTo(open);
  }

  /** The first replica gets only health checks; at the second, 0.8 requests are in progress. */
  @ParameterizedTest
  @CsvSource({"1, 0.00003, false", "10, 0.02, true"})
  void fourTimesTheResponseTimeStartsATrialOnlyWhereRequestsCanWait(
      double rate, double usualSeconds, boolean tried) {
    CapacityLearner learner = new CapacityLearner();
    Objective objective = new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);
    for (int minute = 1; minute <= 11; minute++) {
      double seconds = minute < 11 ? usualSeconds : 4 * usualSeconds;
      learner.observe(
          new Sample(60L * minute, 60, rate, 60 * rate, 1, 1, 0, 0, seconds, false),
          new CapacityLearner.Conditions(objective, usualSeconds, seconds, 120, true));
    }

    assertThat(learner.trialReplicas(rate)).isEqualTo(tried ? 2 : 0);
  }
}
