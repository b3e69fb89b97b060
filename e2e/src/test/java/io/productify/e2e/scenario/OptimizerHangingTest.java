package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.EvaluationLine;
import io.productify.e2e.process.Await;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One policy has an optimizer that accepts connections and does not answer; another has a working
 * one.
 */
@Tag("nightly")
class OptimizerHangingTest {

  @Test
  void holdsTheCountOfItsOwnPolicyAloneAndFollowsItsPlansOnceItAnswers() {
    try (Stage stage = Stage.shared("optimizer-hanging")) {
      OptimizerDouble hanging = stage.scene.own(new OptimizerDouble());
      GroupId stuck = stage.group("stuck", 3);
      GroupId well = stage.group("well", 2);
      // The load needs one replica, and the reactive guard asks for that.
      stage.exporter.load(stuck, 50);
      stage.exporter.load(well, 150);
      AutoscalerAgent agent =
          stage.agent(
              hanging.askedBy(stage.policy(stuck)).setText("run_deadline", "4.5s"),
              stage.policy(well));
      agent.awaitEvaluation(stuck, 0, line -> true);

      int hangs = agent.log().mark();
      stage.exporter.load(well, 750);
      stage.awaitCount(well, count -> count >= 8);
      agent.awaitEvaluation(stuck, hangs, line -> true);

      List<EvaluationLine> held = agent.evaluations(stuck, 0);
      assertThat(held)
          .allSatisfy(line -> {
            assertThat(line.reason()).contains("optimizer timed out", "holding 3");
            assertThat(line.to()).isEqualTo(3);
          });
      assertThat(stage.cluster.calls(stuck)).isEmpty();
      // Each evaluation of the first takes more than 4 s; the other is evaluated every second.
      Await.until(
          "twice as many evaluations of the other policy",
          () -> agent.evaluations(well, 0).size() >= 2 * agent.evaluations(stuck, 0).size());

      hanging.plan(9);
      stage.awaitCount(stuck, count -> count == 9);
      assertThat(stage.cluster.calls(stuck)).allMatch(call -> call.count().orElse(9) >= 3);
    }
  }
}
