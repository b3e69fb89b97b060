package io.productify.optimizer.view.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SimulatedReplicasTest {

  @Test
  void whatIsAskedForServesAfterTheStartupDelay() {
    SimulatedReplicas replicas = new SimulatedReplicas(2, 60);
    assertThat(replicas.ask(5, 0)).isEqualTo(3);
    replicas.arrive(59);
    assertThat(replicas.ready()).isEqualTo(2);
    assertThat(replicas.asked()).isEqualTo(5);
    replicas.arrive(60);
    assertThat(replicas.ready()).isEqualTo(5);
  }

  @Test
  void withoutADelayItServesAtOnce() {
    SimulatedReplicas replicas = new SimulatedReplicas(2, 0);
    replicas.ask(5, 0);
    assertThat(replicas.ready()).isEqualTo(5);
  }

  @Test
  void whatIsRemovedLeavesAtOnce() {
    SimulatedReplicas replicas = new SimulatedReplicas(5, 60);
    assertThat(replicas.ask(1, 0)).isEqualTo(-4);
    assertThat(replicas.ready()).isEqualTo(1);
  }

  @Test
  void theNewestOnTheirWayAreTheFirstNotToCome() {
    SimulatedReplicas replicas = new SimulatedReplicas(1, 60);
    replicas.ask(3, 0);
    replicas.ask(6, 30);
    assertThat(replicas.ask(4, 40)).isEqualTo(-2);
    replicas.arrive(60);
    assertThat(replicas.ready()).as("the two of second 0").isEqualTo(3);
    replicas.arrive(90);
    assertThat(replicas.ready()).as("one of the three of second 30").isEqualTo(4);
  }

  @Test
  void fewerThanRunEndsEverythingOnItsWay() {
    SimulatedReplicas replicas = new SimulatedReplicas(3, 60);
    replicas.ask(6, 0);
    assertThat(replicas.ask(2, 10)).isEqualTo(-4);
    replicas.arrive(60);
    assertThat(replicas.ready()).isEqualTo(2);
  }

  @Test
  void theSameCountIsNoChange() {
    SimulatedReplicas replicas = new SimulatedReplicas(3, 60);
    replicas.ask(6, 0);
    assertThat(replicas.ask(6, 10)).isZero();
    replicas.arrive(60);
    assertThat(replicas.ready()).isEqualTo(6);
  }
}
