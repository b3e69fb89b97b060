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
import io.productify.optimizer.plan.safety.SafetyShell.Proposal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A load in doubt may raise a count and never lowers it. Ten run unless said otherwise. */
class DoubtGuardTest {

  private static final Limits UP_TO_20 = new Limits(1, 20);
  private static final Ramp WIDE = new Ramp(20, 20);

  private static SafePlan admit(Fleet fleet, OptionalLong budget, Plan plan, String doubt) {
    List<Floor> why = doubt.isEmpty() ? List.of() : List.of(Floor.inDoubt(fleet, doubt));
    return admit(fleet, budget, plan, new ServedSteps(1, plan.counts().length - 1, true, why, 0));
  }

  private static SafePlan admit(Fleet fleet, OptionalLong budget, Plan plan, ServedSteps served) {
    Prices prices =
        new Prices(new Prices.Shortfall(20, 20, 0.1), new Prices.Changes(0.5, 0.1), 20, 1);
    PlanProblem problem =
        new PlanProblem(
            fleet,
            Workload.idle(plan.counts().length),
            new ReplicaProfile(1, 1),
            new PlanTerms(prices, 1, budget, Duration.ofSeconds(1)));
    return SafetyShell.WITHOUT_RESCUE.admit(Proposal.planned("milp", plan), problem, served);
  }

  private static Plan counts(int... counts) {
    return new Plan(counts, Optional.empty(), Plan.Solution.NONE, List.of());
  }

  private static SafePlan admit(Fleet fleet, Plan plan) {
    return admit(fleet, OptionalLong.empty(), plan, "half is missing");
  }

  @Test
  void noStepIsBelowTheCurrentCount() {
    SafePlan safe = admit(new Fleet(10, 0, UP_TO_20, WIDE), counts(10, 7, 12, 5));
    assertThat(safe.desired()).containsExactly(10, 12, 10);
    assertThat(safe.raw()).as("the plan stays visible").containsExactly(7, 12, 5);
    assertThat(safe.fallback()).isFalse();
    assertThat(safe.corrections())
        .singleElement()
        .satisfies(correction -> {
          assertThat(correction.kind()).isEqualTo(Correction.Kind.DOUBT);
          assertThat(correction.reason()).contains("10", "half is missing");
        });
  }

  @Test
  void withoutDoubtACountFalls() {
    SafePlan safe =
        admit(new Fleet(10, 0, UP_TO_20, WIDE), OptionalLong.empty(), counts(10, 7, 7), "");
    assertThat(safe.desired()).containsExactly(7, 7);
    assertThat(safe.corrections()).isEmpty();
  }

  @Test
  void aPlanThatLowersNothingIsNotCorrected() {
    SafePlan safe = admit(new Fleet(10, 0, UP_TO_20, WIDE), counts(10, 10, 14));
    assertThat(safe.desired()).containsExactly(10, 14);
    assertThat(safe.corrections()).isEmpty();
  }

  @Test
  void replicasOnTheirWayAreNotCalledOff() {
    assertThat(admit(new Fleet(10, 3, UP_TO_20, WIDE), counts(10, 11, 7)).desired())
        .containsExactly(13, 13);
  }

  @Test
  void limitsAndBudgetStayInForce() {
    assertThat(admit(new Fleet(10, 0, new Limits(1, 8), WIDE), counts(8, 5, 5)).desired())
        .containsExactly(8, 8);
    assertThat(
            admit(
                    new Fleet(10, 0, UP_TO_20, WIDE),
                    OptionalLong.of(20),
                    counts(10, 5, 5),
                    "half is missing")
                .desired())
        .as("20 replica-steps are 6 in each of three steps")
        .containsExactly(6, 6);
  }

  @Test
  void ofSeveralFloorsTheHighestIsTakenAndNamed() {
    Fleet fleet = new Fleet(10, 0, UP_TO_20, WIDE);
    List<Floor> floors =
        List.of(
            Floor.inDoubt(fleet, "half is missing"),
            new Floor(15, Cause.DEATH),
            new Floor(12, Cause.TRIAL, "testing whether more replicas reduce errors or latency"));

    SafePlan raised =
        admit(
            fleet, OptionalLong.empty(), counts(10, 4, 4), new ServedSteps(1, 2, true, floors, 0));

    assertThat(raised.desired()).containsExactly(15, 15);
    assertThat(raised.corrections())
        .extracting(Correction::kind)
        .containsExactly(Correction.Kind.ROLLBACK);
  }

  @Test
  void slowAnswersRaiseACountWithinLimitsAndBudget() {
    ServedSteps slow = new ServedSteps(1, 2, true, List.of(new Floor(14, Cause.OVERLOADED)), 0);
    Plan plan = counts(10, 10, 16);
    SafePlan raised = admit(new Fleet(10, 0, UP_TO_20, WIDE), OptionalLong.empty(), plan, slow);
    assertThat(raised.desired()).containsExactly(14, 16);
    assertThat(raised.corrections())
        .containsExactly(
            new Correction(
                Correction.Kind.SLOW_ANSWERS,
                "no fewer than 14: fewer were overloaded, or are not known to be enough"));
    Fleet upTo12 = new Fleet(10, 0, new Limits(1, 12), WIDE);
    assertThat(admit(upTo12, OptionalLong.empty(), counts(10, 10, 12), slow).desired())
        .containsExactly(12, 12);
    assertThat(
            admit(new Fleet(10, 0, UP_TO_20, WIDE), OptionalLong.of(33), counts(10, 10, 10), slow)
                .desired())
        .as("33 replica-steps are 11 in each of three steps")
        .containsExactly(11, 11);
  }

  @Test
  void withoutAPlanWhatWasAskedForStays() {
    assertThat(admit(new Fleet(10, 3, UP_TO_20, WIDE), counts(10, -1, 7)).desired())
        .containsExactly(13, 13);
  }

  @Test
  void aPlanThatLeavesTheCountIsLeftAlone() {
    Plan crashing =
        new Plan(
            new int[] {0, 0},
            Optional.empty(),
            Plan.Solution.NONE,
            List.of(Plan.Note.noChange("crash loop")));
    assertThat(admit(new Fleet(0, 2, UP_TO_20, WIDE), crashing).desired()).containsExactly(0);
  }
}
