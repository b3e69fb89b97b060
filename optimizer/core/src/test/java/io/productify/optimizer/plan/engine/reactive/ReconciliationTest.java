package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.RuleInputs.calm;
import static io.productify.optimizer.plan.engine.reactive.RuleInputs.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReconciliationTest {

  private static Reconciliation outcome(int remembered, Signals signals) {
    return Reconciliation.of(
        new RuleInput(signals, RuleInputs.policy(), RuleInputs.LONG_HELD, Optional.of(remembered)));
  }

  @Test
  void aCountAboveTheTargetIsAdopted() {
    Reconciliation outcome = outcome(3, calm(5));
    assertThat(outcome.count()).isEqualTo(5);
    assertThat(outcome.event()).contains("raised by hand from 3 to 5: adopted");
  }

  @Test
  void aCountBelowTheTargetIsAdoptedIfTheLoadAllowsIt() {
    Reconciliation outcome = outcome(8, calm(5));
    assertThat(outcome.count()).isEqualTo(5);
    assertThat(outcome.event()).contains("lowered by hand from 8 to 5: adopted");
  }

  @Test
  void theTargetIsRestoredIfTheLoadNeedsIt() {
    Reconciliation outcome = outcome(8, calm(5).with(Signal.AVERAGE_CPU, 80));
    assertThat(outcome.count()).isEqualTo(8);
    assertThat(outcome.event()).get().asString().contains("lowered from 8 to 5", "restored");
  }

  @Test
  void theTargetIsRestoredBelowTheLowestCount() {
    assertThat(outcome(4, calm(1)).count()).isEqualTo(4);
    // The lowest count of 2 also applies without a remembered target.
    assertThat(Reconciliation.of(RuleInputs.of(calm(1))).count()).isEqualTo(2);
  }

  @Test
  void aTargetAboveTheHighestCountIsRestoredToTheHighest() {
    assertThat(outcome(30, calm(5).with(Signal.AVERAGE_CPU, 80)).count()).isEqualTo(10);
  }

  @Test
  void aCrashLoopIsNotReconciled() {
    assertThat(outcome(8, replicas(calm(), 0, 5)).count()).isEqualTo(5);
    assertThat(outcome(8, replicas(calm(), 0, 0)).count()).isZero();
    assertThat(outcome(8, replicas(calm(), 0, 5)).event()).isEmpty();
    assertThat(outcome(8, replicas(calm(), 0, 0)).event()).isEmpty();
  }

  @Test
  void theTargetItselfIsNoEvent() {
    assertThat(outcome(5, calm(5)).event()).isEmpty();
  }
}
