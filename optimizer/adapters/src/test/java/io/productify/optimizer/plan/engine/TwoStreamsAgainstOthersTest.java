package io.productify.optimizer.plan.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.milp.MilpEngine;
import io.productify.optimizer.adapters.milp.UnaidedMilp;
import io.productify.optimizer.testing.RandomCases;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the solver's plans for a separate queue with all possible plans. */
class TwoStreamsAgainstOthersTest {

  private static final int PROBLEMS_A_BLOCK = RandomCases.of(250);

  private final MilpEngine milp = UnaidedMilp.engine();

  static LongStream blocks() {
    return LongStream.range(0, 8);
  }

  @ParameterizedTest(name = "problems of block {0}")
  @MethodSource("blocks")
  void isAsCheapAsTheCheapestOfAllPlans(long block) {
    LongStream.range(block * PROBLEMS_A_BLOCK, (block + 1) * PROBLEMS_A_BLOCK)
        .forEach(seed -> assertCheapest(seed, PlanProblems.randomTwoStreams(seed)));
  }

  private void assertCheapest(long seed, PlanProblem problem) {
    Plan plan = milp.plan(problem);
    PlanRules.assertKept(problem, plan.counts());
    double cheapest = BruteForce.cheapest(problem).orElseThrow();
    assertThat(total(plan))
        .as("seed %d", seed)
        .isEqualTo(cheapest, within(1e-6 * Math.max(1, cheapest)));
  }

  private static double total(Plan plan) {
    return plan.price().orElseThrow().total();
  }
}
