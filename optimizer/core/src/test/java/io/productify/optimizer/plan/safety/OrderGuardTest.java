package io.productify.optimizer.plan.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.PlanTerms;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.plan.engine.Ramp;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** An order of now acts in step 1 and blocks the next one for three steps. The max is 12. */
class OrderGuardTest {

  private OptionalLong budget = OptionalLong.empty();
  private int orderSteps = 3;

  private SafePlan guarded(int running, int servedSteps, int... counts) {
    double[] demand = Arrays.stream(counts).asDoubleStream().toArray();
    Prices prices =
        new Prices(new Prices.Shortfall(20, 20, 0.1), new Prices.Changes(0.5, 0.1), 20, 1);
    PlanProblem problem =
        new PlanProblem(
            new Fleet(running, 0, new Limits(1, 12), new Ramp(5, 5)),
            Workload.of(demand, demand),
            new ReplicaProfile(1, 1),
            new PlanTerms(prices, 1, budget, Duration.ofSeconds(1)));
    int[] served = Arrays.copyOfRange(counts, 1, 1 + servedSteps);
    Plan plan = new Plan(counts, Optional.empty(), Plan.Solution.NONE, List.of());
    return new OrderGuard(problem, new ServedSteps(1, servedSteps, true, List.of(), orderSteps))
        .untilTheNextOrder(
            new SafePlan(served, served.clone(), Optional.of(plan), false, List.of(), List.of()));
  }

  @Test
  void aSmallOrderBeforeARiseCoversTheRise() {
    SafePlan safe = guarded(3, 1, 3, 4, 4, 9, 12);
    assertThat(safe.desired()).containsExactly(9);
    assertThat(safe.raw()).containsExactly(4);
    assertThat(safe.corrections())
        .containsExactly(
            new Correction(
                Correction.Kind.NEXT_ORDER,
                "9 instead of 4, to last until the next change can take effect"));
  }

  @Test
  void aRiseThatTheNextOrderReachesIsNotCovered() {
    assertThat(guarded(3, 1, 3, 4, 4, 4, 9).corrections()).isEmpty();
  }

  @Test
  void aCountThatStaysBlocksNothing() {
    assertThat(guarded(3, 3, 3, 3, 3, 8, 8).desired()).containsExactly(3, 3, 8);
  }

  @Test
  void aScaleDownBeforeARiseShrinksOrIsDroppedButNeverGrows() {
    assertThat(guarded(8, 1, 8, 5, 5, 7).desired()).containsExactly(7);
    assertThat(guarded(8, 1, 8, 7, 7, 11).desired()).containsExactly(8);
    assertThat(guarded(8, 1, 8, 6, 4, 2).desired()).containsExactly(6);
  }

  @Test
  void theBlockedStepsKeepTheCountAndTheNextOrderCoversItsOwnTime() {
    assertThat(guarded(3, 5, 3, 4, 6, 5, 7, 8, 10, 12).desired()).containsExactly(6, 6, 6, 10, 10);
  }

  @Test
  void theHighestCountHolds() {
    assertThat(guarded(3, 1, 3, 8, 13, 18).desired()).containsExactly(12);
  }

  @Test
  void aCallerThatCanOrderInEveryStepGetsThePlan() {
    orderSteps = 1;
    assertThat(guarded(3, 2, 3, 4, 9, 9).desired()).containsExactly(4, 9);
  }

  @Test
  void aBudgetIsNotOverspent() {
    budget = OptionalLong.of(25);
    assertThat(guarded(3, 1, 3, 4, 9, 9).desired()).containsExactly(4);
  }
}
