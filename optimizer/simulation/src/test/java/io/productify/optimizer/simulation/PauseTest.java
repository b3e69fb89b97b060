package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.plan.engine.policy.Limits;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While the caller is away, an operator changes the count, and changes it back. */
class PauseTest {

  private static void runByHand(Run run, int replicas, int minutes) {
    Agent operator =
        new Agent(
            snapshot -> OptionalInt.of(replicas),
            new Agent.Policy(new Limits(1, 100), 15, 0, 0, true));
    for (int step = 0; step < 4 * minutes; step++) {
      run.simulation().step(operator);
    }
  }

  private static double itemsPerWorker(Timeline timeline) {
    return timeline.lastDecision().loadProblem().orElseThrow().replica().requestsPerSecond();
  }

  @Test
  void theWorkOfThatTimeIsNoLoadTestOfTheUsualWorkers() {
    Run run =
        new Scenario()
            .queue("2m")
            .limits(10, 100)
            .with(SURGE.of(5).at("62m").lasting("25m"))
            .start();
    double before = itemsPerWorker(run.play("1h"));
    runByHand(run, 40, 28);
    runByHand(run, 10, 2);

    assertThat(itemsPerWorker(run.play("1m"))).isLessThanOrEqualTo(1.15 * before);
  }

  @Test
  @Tag("slow")
  void norOfTheUsualReplicasAfterAnEarlierPause() {
    Run run = new Scenario().with(SURGE.of(4).at("183m").lasting("55m")).start();
    int usual = run.play("1h").lastCount();
    runByHand(run, usual, 120);
    double before = run.play("30s").capacity();
    runByHand(run, 40, 58);
    runByHand(run, usual, 2);

    assertThat(run.play("1m").capacity()).isCloseTo(before, withinPercentage(3));
  }
}
