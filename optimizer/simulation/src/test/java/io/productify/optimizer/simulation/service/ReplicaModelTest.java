package io.productify.optimizer.simulation.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicaModelTest {

  private static ReplicaModel.Answers at(ReplicaKind kind, double rate) {
    return new ReplicaModel(kind, 100, kind.latencySeconds(100)).at(3 * rate, 3);
  }

  /** The time in an M/M/1 queue is exponential, with the mean 1 / (throughput - rate). */
  @Test
  void aSingleWorkerHasTheTimesOfTheTextbook() {
    assertThat(at(ReplicaKind.SINGLE, 80).responseSeconds()).isCloseTo(0.05, within(1e-6));
    assertThat(at(ReplicaKind.SINGLE, 80).slowShare())
        .isCloseTo(Math.exp(-20 * 0.25), within(1e-6));
  }

  @Test
  void aPoolIsFineUntilItIsFull() {
    assertThat(at(ReplicaKind.POOL, 90).badShare()).isLessThan(0.0002);
    assertThat(at(ReplicaKind.POOL, 105).badShare()).isGreaterThan(0.9);
  }

  @ParameterizedTest
  @EnumSource
  void noReplicaServesMoreThanItsThroughput(ReplicaKind kind) {
    assertThat(at(kind, 400).failedShare()).isCloseTo(0.75, within(0.001));
    assertThat(at(kind, 1e9).badShare()).isCloseTo(1, within(1e-6));
  }
}
