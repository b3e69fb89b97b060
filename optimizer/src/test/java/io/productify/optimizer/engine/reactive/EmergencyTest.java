package io.productify.optimizer.engine.reactive;

import static io.productify.optimizer.engine.reactive.Situations.afterUp;
import static io.productify.optimizer.engine.reactive.Situations.calm;
import static io.productify.optimizer.engine.reactive.Situations.held;
import static io.productify.optimizer.engine.reactive.Situations.policy;
import static io.productify.optimizer.engine.reactive.Situations.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.engine.policy.PolicyField;
import io.productify.optimizer.metrics.Signal;
import org.junit.jupiter.api.Test;

/** Emergencies: above 95 % CPU or 92 % memory, 3 replicas are added. */
class EmergencyTest {

  private static final Signals HOT = calm().with(Signal.MAX_CPU, 95.1);

  @Test
  void aReplicaAbove95PercentCpuAddsThree() {
    Verdict verdict = verdict(HOT);
    assertThat(verdict.change()).isEqualTo(3);
    assertThat(verdict.fired()).containsExactly(Trigger.MAX_CPU);
    assertThat(verdict.nodeNeed()).isEmpty();
  }

  @Test
  void anEmergencyIgnoresTheCooldownOfTwoMinutes() {
    Signals hot = calm().with(Signal.MAX_CPU, 96);
    Timers aMomentAgo = afterUp(0);
    assertThat(ReactiveRules.evaluate(new Situation(hot, policy(), aMomentAgo)).change())
        .isEqualTo(3);
    assertThat(
            ReactiveRules.evaluate(
                    new Situation(calm().with(Signal.AVERAGE_CPU, 94), policy(), aMomentAgo))
                .text())
        .contains("0 of 120 s");
  }

  @Test
  void aReplicaAt95PercentIsNoEmergency() {
    Situation spike = new Situation(calm().with(Signal.MAX_CPU, 95), policy(), held(0, 0));
    assertThat(ReactiveRules.evaluate(spike).blockedBy()).contains(Block.UP_NOT_SUSTAINED);
  }

  @Test
  void memoryAbove92PercentAddsThreeAndAt92DoesNot() {
    assertThat(verdict(calm().with(Signal.MAX_LIMIT_MEMORY, 92.1)).change()).isEqualTo(3);
    Situation spike = new Situation(calm().with(Signal.MAX_LIMIT_MEMORY, 92), policy(), held(0, 0));
    assertThat(ReactiveRules.evaluate(spike).change()).isZero();
  }

  @Test
  void memoryOfTheNodeCountsIfThePolicyUsesIt() {
    Signals full = calm().with(Signal.MAX_NODE_MEMORY, 93);
    ReactivePolicy node = policy().with(PolicyField.MEMORY_BASIS, "node");
    assertThat(verdict(full, node).change()).isEqualTo(3);
    assertThat(verdict(full).change()).isZero();
  }

  @Test
  void anEmergencyIgnoresCooldownAndDuration() {
    assertThat(ReactiveRules.evaluate(new Situation(HOT, policy(), afterUp(1))).change())
        .isEqualTo(3);
    assertThat(ReactiveRules.evaluate(new Situation(HOT, policy(), held(0, 0))).change())
        .isEqualTo(3);
  }

  @Test
  void anEmergencyIgnoresTheCooldownOfItsTrigger() {
    Timers muted = held(0, 0, Trigger.MAX_CPU);
    assertThat(ReactiveRules.evaluate(new Situation(HOT, policy(), muted)).change()).isEqualTo(3);
  }

  @Test
  void rejectedAllocationsNeedNodesAndAddNoReplicaEvenInAnEmergency() {
    Verdict verdict = verdict(HOT.with(Signal.REJECTED, 2));
    assertThat(verdict.change()).isZero();
    assertThat(verdict.blockedBy()).contains(Block.CLUSTER_FULL);
    assertThat(verdict.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.REJECTED, 2));
  }

  @Test
  void noRejectedAllocationBlocksNothing() {
    Verdict verdict = verdict(HOT.with(Signal.REJECTED, 0));
    assertThat(verdict.change()).isEqualTo(3);
    assertThat(verdict.text()).doesNotContain("highest count");
  }

  @Test
  void anEmergencyStopsAtTheHighestCountAndNeedsNodes() {
    Verdict cut = verdict(Situations.replicas(HOT, 9, 0));
    assertThat(cut.change()).isEqualTo(1);
    assertThat(cut.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.AT_MAX, 2));
    assertThat(cut.text()).contains("highest count of 10");
    Verdict full = verdict(Situations.replicas(HOT, 10, 0));
    assertThat(full.change()).isZero();
    assertThat(full.blockedBy()).contains(Block.AT_MAX);
    assertThat(full.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.AT_MAX, 3));
  }
}
