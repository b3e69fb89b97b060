package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.RuleInputs.calm;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.held;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.idle;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.policy;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.recommendation;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.replicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import org.junit.jupiter.api.Test;

/** Scaling up: score, steps, duration and the highest count. */
class ScaleUpTest {

  /** With a threshold of 50 percent a value adds (value - 50) / 50 * 0.30 to the score. */
  private static final ReactivePolicy AT_50 =
      policy().with(PolicyField.SCALE_UP_CPU_AVG, 50.0).with(PolicyField.SCALE_UP_CPU_MAX, 99.0);

  private static Recommendation cpu(double percent) {
    return recommendation(calm().with(Signal.AVERAGE_CPU, percent), AT_50);
  }

  private static Recommendation during(Signals signals, Timers timers) {
    return ReactiveRules.evaluate(new RuleInput(signals, policy(), timers));
  }

  @Test
  void barelyOverOneThresholdAddsOne() {
    Recommendation recommendation = cpu(50.1);
    assertThat(recommendation.score()).isEqualTo(0.3006, within(1e-9));
    assertThat(recommendation.change()).isEqualTo(1);
  }

  @Test
  void aScoreBelow045AddsOneAndOneOf045AddsTwo() {
    assertThat(cpu(74.9).change()).isEqualTo(1);
    assertThat(cpu(75).score()).isEqualTo(0.45, within(1e-9));
    assertThat(cpu(75).change()).isEqualTo(2);
  }

  @Test
  void aScoreBelow075AddsTwoAndOneOf075AddsThree() {
    // 0.30 of the processor's whole room, and 0.15 of half the throttle's: 0.75 together.
    ReactivePolicy policy = AT_50.with(PolicyField.SCALE_UP_THROTTLE, 50.0);
    Signals busy = calm().with(Signal.AVERAGE_CPU, 100);
    assertThat(recommendation(busy.with(Signal.THROTTLE, 74.9), policy).change()).isEqualTo(2);
    Recommendation three = recommendation(busy.with(Signal.THROTTLE, 75), policy);
    assertThat(three.score()).isEqualTo(0.75, within(1e-9));
    assertThat(three.change()).isEqualTo(3);
  }

  @Test
  void twoTriggersAtAQuarterOfTheirRoomReach045Together() {
    // 0.30 + 2 * 0.25 * 0.30
    ReactivePolicy policy = AT_50.with(PolicyField.SCALE_UP_THROTTLE, 50.0);
    Signals both = calm().with(Signal.AVERAGE_CPU, 62.5).with(Signal.THROTTLE, 62.5);
    assertThat(recommendation(both, policy).score()).isEqualTo(0.45, within(1e-9));
    assertThat(recommendation(both, policy).change()).isEqualTo(2);
    assertThat(recommendation(both.with(Signal.THROTTLE, 62), policy).change()).isEqualTo(1);
  }

  @Test
  void cpuMemoryAndThrottlingAddThreeAndAFewConnectionsOne() {
    Signals bound =
        calm()
            .with(Signal.AVERAGE_CPU, 90)
            .with(Signal.AVERAGE_LIMIT_MEMORY, 90)
            .with(Signal.THROTTLE, 70);
    assertThat(recommendation(bound).change()).isEqualTo(3);
    ReactivePolicy policy = policy().with(PolicyField.SCALE_UP_CONNECTIONS, 200.0);
    assertThat(recommendation(calm().with(Signal.CONNECTIONS, 210), policy).change()).isEqualTo(1);
  }

  @Test
  void aThrottledReplicaAtHalfItsCpuAddsOne() {
    Signals pinned = calm().with(Signal.AVERAGE_CPU, 50).with(Signal.MAX_CPU, 50);
    assertThat(recommendation(pinned).change()).isZero();
    assertThat(recommendation(pinned.with(Signal.THROTTLE, 40)).change()).isPositive();
  }

  @Test
  void theScoreIsAtMostOne() {
    assertThat(recommendation(calm().with(Signal.THROTTLE, 100).with(Signal.RESPONSE_MS, 5000)))
        .satisfies(recommendation -> assertThat(recommendation.score()).isEqualTo(1));
  }

  @Test
  void aThrottledReplicaWithLowCpuAddsOne() {
    assertThat(recommendation(idle(5).with(Signal.THROTTLE, 40)).change()).isEqualTo(1);
  }

  @Test
  void theLoadMustBeHighFor30Seconds() {
    Signals busy = calm().with(Signal.AVERAGE_CPU, 80);
    Recommendation early = during(busy, held(29, 0));
    assertThat(early.change()).isZero();
    assertThat(early.blockedBy()).contains(Block.UP_NOT_SUSTAINED);
    assertThat(early.score()).isEqualTo(0.40, within(1e-9));
    assertThat(during(busy, held(30, 0)).change()).isEqualTo(1);
  }

  @Test
  void allocationsThatWaitForANodeIgnoreTheDuration() {
    Signals stuck = calm().with(Signal.QUEUED, 1).with(Signal.QUEUED_SECONDS, 61);
    Recommendation recommendation = during(stuck, held(0, 0));
    // 0.30 + 0.30
    assertThat(recommendation.score()).isEqualTo(0.60, within(1e-9));
    assertThat(recommendation.change()).isEqualTo(2);
    assertThat(recommendation.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.PENDING_STUCK, 1));
  }

  @Test
  void aTriggerInItsOwnCooldownDoesNotCount() {
    Timers muted = held(60, 0, Trigger.AVERAGE_CPU);
    Signals busy = calm().with(Signal.AVERAGE_CPU, 80);
    Recommendation alone = during(busy, muted);
    assertThat(alone.change()).isZero();
    assertThat(alone.blockedBy()).contains(Block.TRIGGER_COOLDOWN);
    Recommendation both = during(busy.with(Signal.RESPONSE_MS, 600), muted);
    assertThat(both.fired()).containsExactly(Trigger.RESPONSE_TIME);
    // 0.30 + 100 / 500 * 0.20
    assertThat(both.score()).isEqualTo(0.34, within(1e-9));
  }

  @Test
  void whoWaitsForCapacityIsHeardInEveryCooldownOfTriggers() {
    Timers muted = held(0, 0, Trigger.PENDING_STUCK);
    Signals stuck = calm().with(Signal.QUEUED, 1).with(Signal.QUEUED_SECONDS, 61);
    assertThat(during(stuck, muted).change()).isEqualTo(2);
  }

  @Test
  void aTriggerThatIsNotHeardStillKeepsReplicasFromGoing() {
    Timers muted = held(60, 3600, Trigger.THROTTLE);
    assertThat(during(idle(5).with(Signal.THROTTLE, 40), muted).change()).isZero();
    assertThat(during(idle(5), muted).change()).isNegative();
  }

  @Test
  void atTheHighestCountOnlyHostsCanHelp() {
    Signals busy = calm().with(Signal.AVERAGE_CPU, 80);
    Recommendation below = recommendation(replicas(busy, 8, 0));
    assertThat(below.change()).isEqualTo(1);
    assertThat(below.nodeNeed()).isEmpty();
    Recommendation reaching = recommendation(replicas(busy, 9, 0));
    assertThat(reaching.change()).isEqualTo(1);
    assertThat(reaching.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.AT_MAX, 1));
    Recommendation there = recommendation(replicas(busy, 10, 0));
    assertThat(there.change()).isZero();
    assertThat(there.blockedBy()).contains(Block.AT_MAX);
    assertThat(there.nodeNeed()).contains(new NodeNeed(NodeNeed.Kind.AT_MAX, 1));
  }

  @Test
  void whatIsOnItsWayCountsTowardsTheHighest() {
    Signals busy = calm().with(Signal.AVERAGE_CPU, 80);
    assertThat(recommendation(replicas(busy, 7, 3)).blockedBy()).contains(Block.AT_MAX);
  }
}
