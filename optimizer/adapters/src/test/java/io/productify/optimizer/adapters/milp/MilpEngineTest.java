package io.productify.optimizer.adapters.milp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.BruteForce;
import io.productify.optimizer.plan.engine.CountEnvelope;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.PlainPlan;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanPrice;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import io.productify.optimizer.plan.engine.PlanProblems;
import io.productify.optimizer.plan.engine.PlanRules;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for constraints that the golden instances do not cover from both sides. */
class MilpEngineTest {

  private final MilpEngine engine = UnaidedMilp.engine();

  @Test
  void aTinyDemandStartsAReplicaIfHavingNoneCostsMore() {
    PlanProblem problem = PlanProblems.serving(0, 10, 10, 10, 10, 10, 10, 10, 10);
    assertThat(engine.plan(problem).counts()).endsWith(1, 1, 1);
  }

  @Test
  void aBudgetThatCanBeKeptAddsNoNote() {
    PlanProblem problem = PlanProblems.serving(3, 300, 300, 300, 300);
    assertThat(engine.plan(problem.withTerms(PlanProblems.terms(1, OptionalLong.of(12)))).notes())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY, -1})
  void anInvalidDemandIsRefusedBeforeTheSolverRuns(double demand) {
    assertThatThrownBy(() -> Workload.of(new double[] {1, demand}, new double[] {1, 1}))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("demand must be finite and at least 0");
  }

  @Test
  void aHugeDemandIsRefusedBeforeTheSolverRuns() {
    PlanProblem problem = PlanProblems.serving(1, 1e15, 1e15);
    assertThatThrownBy(() -> engine.plan(problem))
        .isInstanceOf(NoPlanException.class)
        .hasMessageContaining("more than can be planned for");
  }

  @Test
  void ofPlansWithTheSameCostItTakesThePlanOfTheExactEngine() {
    ExactEngine exact = new ExactEngine();
    MilpEngine aided = new MilpEngine(exact, System::nanoTime);
    for (long seed = 0; seed < 300; seed++) {
      PlanProblem problem = PlanProblems.random(seed);
      assertThat(aided.plan(problem).counts())
          .as("seed %d", seed)
          .isEqualTo(exact.plan(problem).counts());
    }
  }

  @Test
  void aCheaperPlanReplacesTheStartingPlan() {
    PlanProblem problem = PlanProblems.serving(2, 200, 800, 800, 800, 800);
    Plan proportional = new Proportional().plan(problem);
    Plan plan = new MilpEngine(new FirstCount(), System::nanoTime).plan(problem);
    assertThat(plan.counts()).isEqualTo(engine.plan(problem).counts());
    assertThat(plan.price().orElseThrow().total())
        .isLessThanOrEqualTo(proportional.price().orElseThrow().total());
  }

  /** A valid but expensive plan that starts no replica. */
  private static final class FirstCount implements Engine {

    @Override
    public String name() {
      return "first";
    }

    @Override
    public Set<Need> needs() {
      return Set.of(Need.LOAD);
    }

    @Override
    public Plan plan(PlanProblem problem) {
      int[] counts = CountEnvelope.of(problem).smallestPlan(problem);
      PlanPrice price = PlanPrice.of(problem, counts, new double[counts.length]);
      return new Plan(counts, Optional.of(price), Plan.Solution.NONE, List.of());
    }
  }

  @Test
  void aHugeCapacityDoesNotServeTheQueueForFree() {
    for (long seed = 0; seed < 100; seed++) {
      PlanProblem small = PlanProblems.randomTwoStreams(seed);
      PlanProblem problem =
          new PlanProblem(
              small.fleet(), small.workload(), new ReplicaProfile(1e9, 1), small.terms());
      PlanProblem free = problem.withBudget(Integer.MAX_VALUE);
      double cheapest = BruteForce.cheapest(free).orElseThrow();
      assertThat(engine.plan(free).price().orElseThrow().total())
          .as("seed %d", seed)
          .isCloseTo(cheapest, within(1e-6 * Math.max(1, cheapest)));
    }
  }

  @Test
  void aPlanAtTheTimeLimitCostsNoMoreThanThePlainPlan() {
    for (long seed = 0; seed < 20; seed++) {
      PlanProblem large = PlanProblems.randomMediumTwoStreams(seed);
      long least = CountEnvelope.of(large).smallestSpend(large);
      PlanProblem problem =
          large.withBudget(least + 3L * large.steps()).withTimeLimit(Duration.ofMillis(5));
      Plan plan = engine.plan(problem);
      PlanRules.assertKept(problem, plan.counts());
      assertThat(plan.price().orElseThrow().total())
          .isLessThanOrEqualTo(PlainPlan.of(problem).price().orElseThrow().total() * (1 + 1e-9));
    }
  }

  @Test
  void theSameProblemHasTheSamePlanEveryTime() {
    for (long seed = 0; seed < 50; seed++) {
      PlanProblem problem = PlanProblems.random(seed);
      assertThat(engine.plan(problem).counts()).isEqualTo(engine.plan(problem).counts());
    }
  }
}
