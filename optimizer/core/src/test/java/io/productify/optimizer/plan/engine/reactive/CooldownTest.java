package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.RuleInputs.afterDown;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.afterUp;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.calm;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.idle;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import org.junit.jupiter.api.Test;

/** Cooldowns, each one second before and at its end. */
class CooldownTest {

  private static final Signals BUSY = calm().with(Signal.AVERAGE_CPU, 80);

  private static Recommendation recommendation(Signals signals, Timers timers) {
    return ReactiveRules.evaluate(new RuleInput(signals, policy(), timers));
  }

  @Test
  void nothingChangesUntil120SecondsAfterReplicasWereAdded() {
    Recommendation blocked = recommendation(BUSY, afterUp(119));
    assertThat(blocked.change()).isZero();
    assertThat(blocked.blockedBy()).contains(Block.COOLDOWN_UP);
    assertThat(blocked.nodeNeed()).isEmpty();
    assertThat(recommendation(BUSY, afterUp(120)).change()).isPositive();
  }

  @Test
  void nothingChangesUntil300SecondsAfterReplicasWereRemoved() {
    assertThat(recommendation(BUSY, afterDown(299)).blockedBy()).contains(Block.COOLDOWN_DOWN);
    assertThat(recommendation(BUSY, afterDown(300)).change()).isPositive();
    assertThat(recommendation(idle(5), afterDown(299)).change()).isZero();
    assertThat(recommendation(idle(5), afterDown(300)).change()).isNegative();
  }

  @Test
  void eachDirectionHasItsOwn() {
    assertThat(recommendation(BUSY, afterUp(200)).change()).isPositive();
    assertThat(recommendation(BUSY, afterDown(200)).change()).isZero();
  }

  @Test
  void theScoreIsKeptForTuning() {
    assertThat(recommendation(BUSY, afterUp(1)).score()).isBetween(0.39, 0.41);
  }

  @Test
  void theNeedForNodesStaysDuringACooldown() {
    Signals stuck = BUSY.with(Signal.QUEUED, 2).with(Signal.QUEUED_SECONDS, 61);
    Recommendation recommendation = recommendation(stuck, afterUp(1));
    assertThat(recommendation.change()).isZero();
    assertThat(recommendation.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.PENDING_STUCK, 2));
  }
}
