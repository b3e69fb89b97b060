package io.productify.optimizer.pipeline.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem.ClusterSignals;
import io.productify.optimizer.plan.engine.PlanProblems;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class NodeShareEngineTest {

  private static final Engine ENGINE = new NodeShareEngine();

  private static Plan plan(NodeRule rule, int nodes) {
    return ENGINE.plan(
        PlanProblems.random(1)
            .withSignals(
                new ClusterSignals(Optional.empty(), Optional.of(NodeShare.target(rule, nodes)))));
  }

  @Test
  void theShareIsTheCountOfEveryStep() {
    Plan plan = plan(new NodeRule.Share(50, OptionalInt.empty(), OptionalInt.empty()), 13);
    assertThat(plan.counts()).containsOnly(6).hasSize(PlanProblems.random(1).steps());
    assertThat(plan.notes())
        .containsExactly(Plan.Note.grounds("node share: 50 % of 13 eligible nodes is 6"));
  }

  @Test
  void theReasonNamesTheBoundThatChangedTheCount() {
    NodeRule bounded = new NodeRule.Share(50, OptionalInt.of(3), OptionalInt.of(5));
    assertThat(bounded.grounds(4))
        .isEqualTo("node share: 50 % of 4 eligible nodes is 2, fewer than the minimum of 3: none");
    assertThat(bounded.grounds(40))
        .isEqualTo("node share: 50 % of 40 eligible nodes is 20, at most 5");
  }

  @Test
  void aFixedCountIgnoresTheNodes() {
    assertThat(plan(new NodeRule.Fixed(4), 0).counts()).containsOnly(4);
    assertThat(plan(new NodeRule.Fixed(4), 100).counts()).containsOnly(4);
  }

  @Test
  void withoutNodesThereIsNoPlan() {
    assertThat(ENGINE.needs()).containsExactly(Need.NODES);
    assertThatExceptionOfType(NoPlanException.class)
        .isThrownBy(() -> ENGINE.plan(PlanProblems.random(1)));
  }
}
