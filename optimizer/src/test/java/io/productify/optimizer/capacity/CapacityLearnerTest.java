package io.productify.optimizer.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.simulation.service.ReplicaKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The true capacities for 99.9 % follow from the queues: 95 requests/s for a pool, 72 for a single
 * worker and 67 for one that sheds.
 */
class CapacityLearnerTest {

  private static PlayedReplicas learned(ReplicaKind kind) {
    PlayedReplicas played = new PlayedReplicas(kind, 50);
    played.play(600);
    played.most = 0;
    played.lost = 0;
    played.bad = 0;
    return played;
  }

  @ParameterizedTest
  @CsvSource({
    "POOL, 50, 95",
    "POOL, 14, 95",
    "SINGLE, 50, 72",
    "SINGLE, 14, 72",
    "SHEDDING, 50, 67",
    "SHEDDING, 14, 67"
  })
  void findsTheCapacityFromTooManyAndFromTooFewReplicas(
      ReplicaKind kind, int replicas, double truth) {
    PlayedReplicas played = new PlayedReplicas(kind, replicas);
    played.play(600);

    assertThat(played.capacity().requestsPerSecond()).isCloseTo(truth, withinPercentage(10));
    assertThat(played.badShare()).isLessThan(0.001);
  }

  @ParameterizedTest
  @EnumSource(names = {"POOL", "SINGLE", "SHEDDING"})
  void aSlowerReleaseLowersItWithinMinutesAndAFasterOneRaisesItAgain(ReplicaKind kind) {
    PlayedReplicas played = learned(kind);
    double before = played.capacity().requestsPerSecond();

    played.speed = 0.7;
    played.play(10);
    assertThat(played.badShare()).isLessThan(0.002);
    assertThat(played.lost).isCloseTo(played.bad, withinPercentage(10));
    assertThat(played.capacity().drop())
        .hasValueSatisfying(
            drop -> {
              assertThat(drop.before()).isCloseTo(before, withinPercentage(10));
              assertThat(drop.release()).isTrue();
            });

    played.play(300);
    played.speed = 1;
    played.play(300);
    assertThat(played.capacity().requestsPerSecond()).isCloseTo(before, withinPercentage(10));
    assertThat(played.capacity().drop()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"POOL, 0.5", "SINGLE, 1", "SHEDDING, 0.02"})
  void aFailingDependencyGetsOneTrialAndLosesNothingForLackOfReplicas(
      ReplicaKind kind, double fails) {
    PlayedReplicas played = learned(kind);
    double capacity = played.capacity().requestsPerSecond();
    int replicas = played.replicas;

    played.dependencyFails = fails;
    played.play(10);
    assertThat(played.most).isBetween(replicas + 1, 2 * replicas);
    played.most = 0;
    played.play(600);

    assertThat(played.most).isLessThanOrEqualTo(replicas + 1);
    assertThat(played.capacity().requestsPerSecond()).isCloseTo(capacity, withinPercentage(3));
    assertThat(played.lost).isZero();
  }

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
          new Sample(15L * step, 15, 30, replicas, replicas, step == 1 ? 0.34 : 0, 0, 0.2, false),
          conditions);
    }

    Capacity capacity = learner.capacity(conditions, 150).orElseThrow();
    assertThat(capacity.basis()).isEqualTo(Capacity.Basis.LIMIT);
    assertThat(capacity.requestsPerSecond()).isBetween(7.5, 11.0);
  }

  @Test
  void aMinuteOfErrorsChangesNothing() {
    PlayedReplicas played = learned(ReplicaKind.POOL);
    double capacity = played.capacity().requestsPerSecond();

    played.dependencyFails = 0.5;
    played.play(1);
    played.dependencyFails = 0;
    played.play(5);

    assertThat(played.capacity().requestsPerSecond()).isCloseTo(capacity, withinPercentage(3));
    assertThat(played.capacity().drop()).isEmpty();
  }

  @Test
  void aTypedCapacityIsNeverExceeded() {
    PlayedReplicas played = new PlayedReplicas(ReplicaKind.POOL, 50);
    played.ceiling = 60;
    played.play(600);

    assertThat(played.capacity().requestsPerSecond()).isEqualTo(60);
    assertThat(played.capacity().basis()).isEqualTo(Capacity.Basis.TYPED);
  }

  @Test
  void itRisesByTwoPercentAMinuteAndOnlyWhileBudgetIsLeft() {
    PlayedReplicas played = new PlayedReplicas(ReplicaKind.POOL, 50);
    played.budgetLeft = false;
    played.play(1);
    double first = played.capacity().requestsPerSecond();
    played.play(100);
    assertThat(played.capacity().requestsPerSecond()).isEqualTo(first);

    played.budgetLeft = true;
    played.play(1);
    assertThat(played.capacity().requestsPerSecond())
        .isGreaterThan(first)
        .isLessThanOrEqualTo(1.02 * first);
  }

  @Test
  void withALatencyALittleTooMuchLoadMakesMostRequestsBad() {
    Capacity capacity = learned(ReplicaKind.POOL).capacity();

    assertThat(capacity.badShare().applyAsDouble(0.9)).isLessThan(0.0001);
    assertThat(capacity.badShare().applyAsDouble(1.1)).isGreaterThan(0.5);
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
          new Sample(60L * minute, 60, rate, 1, 1, 0, 0, seconds, false),
          new CapacityLearner.Conditions(objective, usualSeconds, seconds, 120, true));
    }

    assertThat(learner.trialReplicas(rate)).isEqualTo(tried ? 2 : 0);
  }

  @Test
  void whatIsSavedInATrialIsReadAgain() {
    PlayedReplicas played = learned(ReplicaKind.SINGLE);
    played.speed = 0.7;
    played.play(1);
    StartupTime startup = new StartupTime(List.of(40, 50), Optional.empty());
    String text =
        new ReplicaKnowledge(played.learner, startup, ServingReplicas.UNKNOWN, 1, 2, true).text();

    ReplicaKnowledge read = ReplicaKnowledge.read(text).orElseThrow();

    assertThat(read.capacity().saved()).isCloseTo(played.learner.saved(), withinPercentage(0.001));
    assertThat(read.capacity().trialReplicas(2000))
        .isPositive()
        .isEqualTo(played.learner.trialReplicas(2000));
    assertThat(read.startup().learnedSeconds()).hasValue(50);
    assertThat(ReplicaKnowledge.read(text + " 1")).isEmpty();
  }
}
