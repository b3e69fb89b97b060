package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.RuleInputs.calm;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.policy;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.recommendation;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import org.junit.jupiter.api.Test;

class GuardsTest {

  private static final Signals BURNING = calm().with(Signal.MAX_CPU, 99).with(Signal.REJECTED, 2);

  private static void assertGuarded(Recommendation recommendation, Block block) {
    assertThat(recommendation.change()).isZero();
    assertThat(recommendation.nodeNeed()).isEmpty();
    assertThat(recommendation.blockedBy()).contains(block);
  }

  @Test
  void aDisabledPolicyScalesNothingEvenInAnEmergency() {
    assertGuarded(
        recommendation(BURNING, policy().with(PolicyField.ENABLED, false)), Block.DISABLED);
    assertThat(recommendation(BURNING).blockedBy()).contains(Block.CLUSTER_FULL);
  }

  @Test
  void noneRunningAndNoneDesiredIsStopped() {
    assertGuarded(recommendation(replicas(BURNING, 0, 0)), Block.STOPPED);
  }

  @Test
  void noneRunningOfSomeDesiredIsACrashLoop() {
    assertGuarded(recommendation(replicas(BURNING, 0, 1)), Block.CRASH_LOOP);
    assertGuarded(recommendation(replicas(BURNING, 0, 9)), Block.CRASH_LOOP);
  }

  @Test
  void oneRunningOfSomeDesiredIsNoCrashLoop() {
    assertThat(recommendation(replicas(calm().with(Signal.MAX_CPU, 99), 1, 3)).change())
        .isEqualTo(3);
  }

  @Test
  void anIncoherentPolicyChangesNothing() {
    Recommendation recommendation =
        recommendation(BURNING, policy().with(PolicyField.MIN_REPLICAS, 0));
    assertGuarded(recommendation, Block.INCOHERENT_POLICY);
    assertThat(recommendation.text()).endsWith("min_replicas must be at least 1, was 0");
  }
}
