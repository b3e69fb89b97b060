package io.productify.optimizer.plan.engine.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three replicas run, one starts, and two wait for a node. The policy gives them 100 s. */
class WaitingInVainTest {

  @ParameterizedTest(name = "{0} s, {1} % CPU, {2} measured, min {3}: {4}")
  @CsvSource({
    "101, 29, 3, 1, -2",
    "100, 29, 3, 1, 0",
    "101, 30, 3, 1, 0",
    "101, 29, 2, 1, 0",
    "101, 29, 3, 5, -1"
  })
  void onlyTheWaitingOnesGoAndOnlyIfTheOthersAreKnownToIdle(
      double seconds, double cpu, double measured, int min, int change) {
    Signals signals =
        new Signals(
            3,
            3,
            Map.of(
                Signal.QUEUED,
                2.0,
                Signal.QUEUED_SECONDS,
                seconds,
                Signal.AVERAGE_CPU,
                cpu,
                Signal.MAX_CPU,
                cpu,
                Signal.MEASURED,
                measured,
                Signal.AVERAGE_LIMIT_MEMORY,
                1.0,
                Signal.FAILED,
                0.0),
            Set.of());
    ReactivePolicy policy =
        ReactivePolicy.standard(min, 6).with(PolicyField.PENDING_IDLE_SECONDS, 100.0);

    assertThat(new RuleInput(signals, policy, Timers.FRESH).recommendation().change())
        .isEqualTo(change);
  }
}
