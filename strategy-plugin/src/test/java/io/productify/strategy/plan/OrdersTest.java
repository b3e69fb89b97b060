package io.productify.strategy.plan;

import static io.productify.strategy.testing.Checks.block;
import static io.productify.strategy.testing.Checks.config;
import static io.productify.strategy.testing.Checks.noChange;
import static io.productify.strategy.testing.Checks.plan;
import static io.productify.strategy.testing.Checks.situation;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.strategy.plan.Evaluation.Situation;
import io.productify.strategy.plan.Histories.Decision;
import io.productify.strategy.plan.Histories.History;
import io.productify.strategy.plan.Proposal.Candidate;
import io.productify.strategy.plan.StepPlan.PlanStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Evaluations every ten seconds, with the default order_interval of 40 s. */
class OrdersTest {

  private static final Candidate NO_PLAN = new Candidate.Unplanned("optimizer unreachable");

  private Rules rules = config(block("http://127.0.0.1")).rules();
  private History history = History.NONE;
  private long seconds;

  private static Candidate planned(StepPlan plan) {
    return new Candidate.Planned(Proposal.Source.FRESH, new PlanStep(plan, 0));
  }

  private Answer evaluate(int running, int wanted) {
    return evaluate(running, planned(plan(15, wanted)));
  }

  private Answer evaluate(int running, Candidate candidate) {
    seconds += 10;
    Situation situation = situation(running, true, seconds);
    Decision decision = rules.decide(rules.observe(history, situation), candidate, situation);
    history = decision.history();
    return decision.answer();
  }

  @Test
  void anOrderSoonAfterAChangeIsRefusedUntilAReplicaStarts() {
    evaluate(3, 4);
    assertThat(evaluate(4, 9).reason()).doesNotContain("Nomad");
    assertThat(evaluate(4, 9).reason()).contains("Nomad starts no replica for this order");
    evaluate(4, 10);
    evaluate(4, 10);
    assertThat(history.orderRefused()).isTrue();
    evaluate(6, 10);
    evaluate(6, 10);
    assertThat(history.orderRefused()).isFalse();
  }

  @Test
  void anyOtherOrderHasHalfAMinuteToStartAReplica() {
    evaluate(3, 6);
    evaluate(3, 6);
    evaluate(3, 6);
    assertThat(history.orderRefused()).isFalse();
    evaluate(3, 6);
    assertThat(history.orderRefused()).isTrue();
    evaluate(3, 3);
    assertThat(history.orderRefused()).isFalse();
  }

  @Test
  void aResetCountIsOrderedAgainWithoutAPlanUntilItRuns() {
    evaluate(7, 7);
    Answer first = evaluate(2, NO_PLAN);
    assertThat(first.count()).isEqualTo(7);
    assertThat(first.reason()).contains("the count fell from 7 without an order");
    // Longer than startup_grace, with a canary on the way.
    for (int i = 0; i < 20; i++) {
      assertThat(evaluate(2 + i % 2, NO_PLAN).count()).isEqualTo(7);
    }
    evaluate(7, 7);
    assertThat(history.resetFrom()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "7,7,5,true",
    "2,2,1,true",
    "7,5,2,true",
    "7,7,6,false",
    "1,1,0,false",
    "7,2,2,false"
  })
  void onlyALargeFallBelowTheOrderIsAReset(int before, int ordered, int after, boolean reset) {
    evaluate(before, ordered);
    evaluate(after, 9);
    assertThat(history.resetFrom().isPresent()).isEqualTo(reset);
  }

  @Test
  void replicasThatStopSlowlyAreNoReset() {
    evaluate(7, 2);
    evaluate(7, 7);
    evaluate(2, 7);
    assertThat(history.resetFrom()).isEmpty();
  }

  @Test
  void aCountFromBeforeALongPauseIsNotRestored() {
    evaluate(7, 7);
    seconds += 600;
    assertThat(evaluate(2, NO_PLAN).count()).isEqualTo(2);
  }

  @Test
  void anOptimizerThatOnlyObservesRestoresNothing() {
    evaluate(7, planned(noChange(7)));
    assertThat(evaluate(2, planned(noChange(2))).count()).isEqualTo(2);
    assertThat(evaluate(2, NO_PLAN).count()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"restore_count,false,2", "startup_grace,0s,2", "max,5,5"})
  void theBlockLimitsWhatIsRestored(String key, String value, int restored) {
    rules = config(block("http://127.0.0.1", key, value)).rules();
    evaluate(7, 7);
    assertThat(evaluate(2, NO_PLAN).count()).isEqualTo(restored);
  }
}
