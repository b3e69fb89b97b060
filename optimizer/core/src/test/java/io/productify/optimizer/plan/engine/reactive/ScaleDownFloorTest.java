package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.RuleInputs.afterDown;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.afterUp;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.calm;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.policy;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The lowest count to which a plan may scale down, with five replicas between 2 and 10. The
 * remaining replicas must stay below 59.5 % CPU: 0.85 of the 70 % that scale up.
 */
class ScaleDownFloorTest {

  private static int fewest(Signals signals) {
    return ReactiveRules.lowestSafeCount(RuleInputs.of(signals));
  }

  private static Signals at(double cpu) {
    return calm().with(Signal.AVERAGE_CPU, cpu);
  }

  @ParameterizedTest(name = "{0} % on five: {1} may stay")
  @CsvSource({
    "59.4, 5",
    "50, 5",
    // 4 * 59.5 / 5 = 47.6
    "47.61, 5",
    "47.6, 5",
    "47.59, 4",
    // 3 * 59.5 / 5 = 35.7
    "35.71, 4",
    "35.69, 3",
    "10, 2",
    "0, 2"
  })
  void theRemainingReplicasStayBelowTheBound(double cpu, int count) {
    assertThat(fewest(at(cpu))).isEqualTo(count);
  }

  @Test
  void theLoadNeedNotHaveBeenLowForLong() {
    RuleInput busy = new RuleInput(at(35), policy(), RuleInputs.held(0, 0));
    assertThat(ReactiveRules.evaluate(busy).change()).as("the rules by themselves").isZero();
    assertThat(ReactiveRules.lowestSafeCount(busy)).isEqualTo(3);
  }

  @ParameterizedTest
  @EnumSource(
      value = Signal.class,
      names = {
        "AVERAGE_CPU",
        "MAX_CPU",
        "MEASURED",
        "AVERAGE_LIMIT_MEMORY",
        "RESPONSE_MS",
        "FAILED"
      })
  void noReplicaIsRemovedIfASignalIsMissing(Signal missing) {
    assertThat(fewest(without(at(20), missing))).isEqualTo(5);
    assertThat(fewest(RuleInputs.losing(at(20), missing))).isEqualTo(5);
  }

  @ParameterizedTest(name = "{0} of {1}: {2}")
  @CsvSource({
    "MAX_CPU, 85, 5",
    "MAX_CPU, 84.9, 2",
    "AVERAGE_LIMIT_MEMORY, 63.75, 5",
    "AVERAGE_LIMIT_MEMORY, 63.74, 2",
    "MAX_LIMIT_MEMORY, 85.1, 5",
    "MAX_LIMIT_MEMORY, 84.9, 2",
    "RESPONSE_MS, 425, 5",
    "RESPONSE_MS, 424.9, 2",
    "THROTTLE, 25.1, 5",
    "THROTTLE, 24.9, 2",
    "FAILED, 1, 5",
    "REJECTED, 1, 5",
    "QUEUED, 1, 5",
    "MEASURED, 4, 5"
  })
  void noReplicaIsRemovedAboveAThreshold(Signal signal, double value, int count) {
    assertThat(fewest(at(20).with(signal, value))).isEqualTo(count);
  }

  @Test
  void newReplicasStayForTheCooldownAfterAScaleUp() {
    assertThat(fewest(afterUp(119))).isEqualTo(5);
    assertThat(fewest(afterUp(120))).isEqualTo(2);
    assertThat(fewest(afterDown(1))).isEqualTo(2);
  }

  private static int fewest(Timers timers) {
    return ReactiveRules.lowestSafeCount(new RuleInput(at(20), policy(), timers));
  }

  @Test
  void pendingReplicasKeepTheCount() {
    assertThat(fewest(RuleInputs.replicas(at(20), 5, 1))).isEqualTo(6);
  }

  @Test
  void aCrashLoopOrADisabledPolicyKeepsTheCount() {
    assertThat(fewest(RuleInputs.replicas(at(20), 0, 3))).as("crash loop").isEqualTo(3);
    ReactivePolicy off = policy().with(PolicyField.ENABLED, false);
    assertThat(ReactiveRules.lowestSafeCount(RuleInputs.of(at(20), off))).isEqualTo(5);
  }

  @Test
  void aCountBelowTheLowestIsNotRaised() {
    assertThat(fewest(RuleInputs.replicas(at(20), 1, 0))).isEqualTo(1);
  }
}
