package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.RuleInputs.calm;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.held;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.idle;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.policy;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.recommendation;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.replicas;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Scaling down: conditions, duration, step, and room for the load with a margin of 0.85. */
class ScaleDownTest {

  /** A signal just below its threshold in the built-in policy, and at it. */
  static Stream<Arguments> edges() {
    return Stream.of(
        Arguments.of(Signal.AVERAGE_CPU, 29.9, 30.0),
        Arguments.of(Signal.MAX_CPU, 84.9, 85.0),
        Arguments.of(Signal.AVERAGE_LIMIT_MEMORY, 49.9, 50.0),
        Arguments.of(Signal.RESPONSE_MS, 249.9, 250.0),
        Arguments.of(Signal.FAILED, 0.0, 1.0),
        Arguments.of(Signal.QUEUED, 0.0, 1.0));
  }

  @ParameterizedTest
  @MethodSource("edges")
  void everyConditionMustHoldAtOnce(Signal signal, double low, double high) {
    assertThat(recommendation(idle(5).with(signal, low)).change()).isNegative();
    assertThat(recommendation(idle(5).with(signal, high)).change()).isZero();
  }

  @ParameterizedTest
  @EnumSource(
      value = Signal.class,
      names = {
        "AVERAGE_CPU",
        "MAX_CPU",
        "MEASURED",
        "AVERAGE_LIMIT_MEMORY",
        "FAILED",
        "RESPONSE_MS"
      })
  void noReplicaIsRemovedIfANeededSignalIsMissing(Signal needed) {
    Recommendation recommendation = recommendation(without(idle(5), needed));
    assertThat(recommendation.change()).isZero();
    assertThat(recommendation.blockedBy()).contains(Block.MISSING_SIGNAL);
    assertThat(recommendation.text()).contains(needed.label());
  }

  @ParameterizedTest
  @EnumSource(
      value = Signal.class,
      names = {"THROTTLE", "MAX_LIMIT_MEMORY", "REQUEST_RATE", "QUEUED", "REJECTED"})
  void noReplicaIsRemovedAfterASignalWasLost(Signal lost) {
    assertThat(recommendation(RuleInputs.losing(idle(5), lost)).blockedBy())
        .contains(Block.MISSING_SIGNAL);
    assertThat(recommendation(without(idle(5), lost)).change()).isNegative();
  }

  @Test
  void theLossOfAnUnusedSignalIsIgnored() {
    assertThat(recommendation(RuleInputs.losing(idle(5), Signal.MAX_NODE_MEMORY)).change())
        .isNegative();
    assertThat(recommendation(RuleInputs.losing(idle(5), Signal.ERROR_RATE)).change()).isNegative();
  }

  @Test
  void everyReplicaMustBeMeasured() {
    assertThat(recommendation(idle(5).with(Signal.MEASURED, 5)).change()).isNegative();
    assertThat(recommendation(idle(5).with(Signal.MEASURED, 6)).change()).isNegative();
    Recommendation recommendation = recommendation(idle(5).with(Signal.MEASURED, 4));
    assertThat(recommendation.change()).isZero();
    assertThat(recommendation.blockedBy()).contains(Block.MISSING_SIGNAL);
    assertThat(recommendation.text()).isEqualTo("only 4 of 5 replicas are measured: no removal");
  }

  @Test
  void connectionsMustBeBelowTheirThresholdIfSet() {
    ReactivePolicy policy =
        policy()
            .with(PolicyField.SCALE_UP_CONNECTIONS, 500.0)
            .with(PolicyField.SCALE_DOWN_CONNECTIONS, 100.0);
    assertThat(recommendation(idle(5).with(Signal.CONNECTIONS, 99), policy).change()).isNegative();
    assertThat(recommendation(idle(5).with(Signal.CONNECTIONS, 100), policy).change()).isZero();
    assertThat(recommendation(idle(5), policy).blockedBy()).contains(Block.MISSING_SIGNAL);
  }

  @Test
  void withoutTrafficNoResponseTimeIsNeeded() {
    Signals worker = without(without(idle(5), Signal.RESPONSE_MS), Signal.REQUEST_RATE);
    assertThat(recommendation(worker).change()).isNegative();
    assertThat(recommendation(worker.with(Signal.REQUEST_RATE, 0)).change()).isNegative();
  }

  @Test
  void theLowestCountIsKept() {
    assertThat(recommendation(idle(2)).change()).isZero();
    assertThat(recommendation(idle(3)).change()).isEqualTo(-1);
  }

  @Test
  void noReplicaIsRemovedWhileOthersStart() {
    assertThat(recommendation(replicas(idle(5), 5, 1)).change()).isZero();
  }

  @Test
  void theLoadMustBeLowFor300Seconds() {
    Recommendation early = ReactiveRules.evaluate(new RuleInput(idle(5), policy(), held(0, 299)));
    assertThat(early.blockedBy()).contains(Block.DOWN_NOT_SUSTAINED);
    assertThat(ReactiveRules.evaluate(new RuleInput(idle(5), policy(), held(0, 300))).change())
        .isNegative();
  }

  @Test
  void theStepRemovesTheReplicasThatTheLoadDoesNotNeed() {
    ReactivePolicy free = policy().with(PolicyField.SCALE_DOWN_MAX_STEP, 100);
    // 10 of 30 percent is a third: ceil(9 / 3) = 3 stay of 9. Memory: 20 of 50 is 0.4: 4 stay.
    assertThat(ScaleDown.step(RuleInputs.of(idle(9), free))).isEqualTo(5);
    // 29 of 30 percent: ceil(29 / 30 * 9) = 9 are needed, but one is removed.
    assertThat(ScaleDown.step(RuleInputs.of(idle(9).with(Signal.AVERAGE_CPU, 29), free)))
        .isEqualTo(1);
  }

  @Test
  void theStepIsAtMostTwoByDefault() {
    assertThat(recommendation(idle(9)).change()).isEqualTo(-2);
    assertThat(recommendation(idle(9), policy().with(PolicyField.SCALE_DOWN_MAX_STEP, 4)).change())
        .isEqualTo(-4);
  }

  @Test
  void theRemainingReplicasMustHaveRoomForTheCpuLoad() {
    ReactivePolicy narrow =
        policy().with(PolicyField.SCALE_DOWN_CPU, 60.0).with(PolicyField.MIN_REPLICAS, 1);
    // 39.6 * 3 / 2 = 59.4 is under 0.85 * 70 = 59.5; 39.7 * 3 / 2 = 59.55 is not.
    assertThat(recommendation(idle(3).with(Signal.AVERAGE_CPU, 39.6), narrow).change())
        .isEqualTo(-1);
    Recommendation refused = recommendation(idle(3).with(Signal.AVERAGE_CPU, 39.7), narrow);
    assertThat(refused.change()).isZero();
    assertThat(refused.blockedBy()).contains(Block.SIMULATION_CPU);
  }

  @Test
  void memoryDoesNotMoveToTheRemainingReplicas() {
    ReactivePolicy heavy = policy().with(PolicyField.SCALE_DOWN_MEM, 70.0);
    // Spread over 4 of 5 replicas 63 percent would be 78.75: over the threshold. It is not spread.
    // 0.85 * 75 = 63.75
    assertThat(recommendation(idle(5).with(Signal.AVERAGE_LIMIT_MEMORY, 63.7), heavy).change())
        .isEqualTo(-1);
    assertThat(recommendation(idle(5).with(Signal.AVERAGE_LIMIT_MEMORY, 63.8), heavy).blockedBy())
        .contains(Block.SIMULATION_MEMORY);
  }

  @Test
  void responseTimesMustBeBelowTheMargin() {
    ReactivePolicy slow = policy().with(PolicyField.SCALE_DOWN_RESPONSE_MS, 490.0);
    // 0.85 * 500 = 425
    assertThat(recommendation(idle(5).with(Signal.RESPONSE_MS, 424), slow).change()).isNegative();
    assertThat(recommendation(idle(5).with(Signal.RESPONSE_MS, 426), slow).blockedBy())
        .contains(Block.SIMULATION_RESPONSE);
  }

  @Test
  void aNormalLoadChangesNothing() {
    Recommendation recommendation = recommendation(calm());
    assertThat(recommendation.change()).isZero();
    assertThat(recommendation.blockedBy()).isEmpty();
    assertThat(recommendation.score()).isZero();
  }
}
