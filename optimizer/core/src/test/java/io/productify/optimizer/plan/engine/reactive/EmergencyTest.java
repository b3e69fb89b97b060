package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.RuleInputs.afterUp;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.calm;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.held;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.policy;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.recommendation;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import org.junit.jupiter.api.Test;

/** Emergencies: above 95 % CPU or 92 % memory, 3 replicas are added. */
class EmergencyTest {

  private static final Signals HOT = calm().with(Signal.MAX_CPU, 95.1);

  @Test
  void aReplicaAbove95PercentCpuAddsThree() {
    Recommendation recommendation = recommendation(HOT);
    assertThat(recommendation.change()).isEqualTo(3);
    assertThat(recommendation.fired()).containsExactly(Trigger.MAX_CPU);
    assertThat(recommendation.nodeNeed()).isEmpty();
  }

  @Test
  void anEmergencyIgnoresTheCooldownOfTwoMinutes() {
    Signals hot = calm().with(Signal.MAX_CPU, 96);
    Timers aMomentAgo = afterUp(0);
    assertThat(ReactiveRules.evaluate(new RuleInput(hot, policy(), aMomentAgo)).change())
        .isEqualTo(3);
    assertThat(
            ReactiveRules.evaluate(
                    new RuleInput(calm().with(Signal.AVERAGE_CPU, 94), policy(), aMomentAgo))
                .text())
        .contains("0 of 120 s");
  }

  @Test
  void aReplicaAt95PercentIsNoEmergency() {
    RuleInput spike = new RuleInput(calm().with(Signal.MAX_CPU, 95), policy(), held(0, 0));
    assertThat(ReactiveRules.evaluate(spike).blockedBy()).contains(Block.UP_NOT_SUSTAINED);
  }

  @Test
  void memoryAbove92PercentAddsThreeAndAt92DoesNot() {
    assertThat(recommendation(calm().with(Signal.MAX_LIMIT_MEMORY, 92.1)).change()).isEqualTo(3);
    RuleInput spike = new RuleInput(calm().with(Signal.MAX_LIMIT_MEMORY, 92), policy(), held(0, 0));
    assertThat(ReactiveRules.evaluate(spike).change()).isZero();
  }

  @Test
  void memoryOfTheNodeCountsIfThePolicyUsesIt() {
    Signals full = calm().with(Signal.MAX_NODE_MEMORY, 93);
    ReactivePolicy node = policy().with(PolicyField.MEMORY_BASIS, "node");
    assertThat(recommendation(full, node).change()).isEqualTo(3);
    assertThat(recommendation(full).change()).isZero();
  }

  @Test
  void anEmergencyIgnoresCooldownAndDuration() {
    assertThat(ReactiveRules.evaluate(new RuleInput(HOT, policy(), afterUp(1))).change())
        .isEqualTo(3);
    assertThat(ReactiveRules.evaluate(new RuleInput(HOT, policy(), held(0, 0))).change())
        .isEqualTo(3);
  }

  @Test
  void anEmergencyIgnoresTheCooldownOfItsTrigger() {
    Timers muted = held(0, 0, Trigger.MAX_CPU);
    assertThat(ReactiveRules.evaluate(new RuleInput(HOT, policy(), muted)).change()).isEqualTo(3);
  }

  @Test
  void rejectedAllocationsNeedNodesAndAddNoReplicaEvenInAnEmergency() {
    Recommendation recommendation = recommendation(HOT.with(Signal.REJECTED, 2));
    assertThat(recommendation.change()).isZero();
    assertThat(recommendation.blockedBy()).contains(Block.CLUSTER_FULL);
    assertThat(recommendation.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.REJECTED, 2));
  }

  @Test
  void noRejectedAllocationBlocksNothing() {
    Recommendation recommendation = recommendation(HOT.with(Signal.REJECTED, 0));
    assertThat(recommendation.change()).isEqualTo(3);
    assertThat(recommendation.text()).doesNotContain("highest count");
  }

  @Test
  void anEmergencyStopsAtTheHighestCountAndNeedsNodes() {
    Recommendation cut = recommendation(RuleInputs.replicas(HOT, 9, 0));
    assertThat(cut.change()).isEqualTo(1);
    assertThat(cut.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.AT_MAX, 2));
    assertThat(cut.text()).contains("highest count of 10");
    Recommendation full = recommendation(RuleInputs.replicas(HOT, 10, 0));
    assertThat(full.change()).isZero();
    assertThat(full.blockedBy()).contains(Block.AT_MAX);
    assertThat(full.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.AT_MAX, 3));
  }
}
