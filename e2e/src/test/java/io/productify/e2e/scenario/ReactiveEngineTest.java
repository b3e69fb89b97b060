package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The engine that follows the signals of Nomad, while others change the replicas. */
class ReactiveEngineTest {

  @Test
  @Tag("nightly")
  void withoutRestoreCountWhatAnOperatorSetsIsAdoptedWhicheverWayItGoes() {
    try (Stage stage = new Stage("manual-change", Map.of())) {
      // Neither hot nor idle: nothing asks for another count.
      stage.cpu(3, 50);
      GroupId shop = stage.group("shop", 3);
      AutoscalerAgent agent =
          stage.agent(stage.reactivePolicy(shop).set("cache_size", "1\n restore_count = false"));
      awaitHeld(agent, shop, 0, 3);

      int raised = agent.log().mark();
      stage.cluster.scaledByHand(shop, 6);
      agent.awaitEvaluation(
          shop, raised, line -> line.reason().contains("raised by hand from 3 to 6: adopted"));
      awaitHeld(agent, shop, raised, 6);

      int lowered = agent.log().mark();
      stage.cluster.scaledByHand(shop, 2);
      agent.awaitEvaluation(
          shop, lowered, line -> line.reason().contains("lowered by hand from 6 to 2: adopted"));
      awaitHeld(agent, shop, lowered, 2);

      assertThat(stage.cluster.calls(shop)).as("calls of the autoscaler").isEmpty();
      assertThat(stage.cluster.desired(shop)).isEqualTo(2);
    }
  }

  /** Waits for three answers that leave so many as they are. */
  private static void awaitHeld(AutoscalerAgent agent, GroupId group, int mark, long count) {
    AtomicInteger held = new AtomicInteger();
    agent.awaitEvaluation(
        group,
        mark,
        line ->
            line.from() == count
                && line.to() == count
                && line.reason().contains("reactive: no change")
                && held.incrementAndGet() >= 3);
  }

  @Test
  @Tag("nightly")
  void aGroupOfWhichNothingStaysUpIsNotScaledUntilItRunsAgain() {
    try (Stage stage = new Stage("crash-loop", Map.of())) {
      // Prometheus keeps the last values of ended allocations for a while: hot enough to be urgent.
      stage.cpu(3, 99);
      GroupId shop = stage.group("shop", 3);
      stage.cluster.running(shop, 0);
      // The first answer of an optimizer can be late, and the plugin would then start one replica
      // by itself.
      stage.optimizer.dryRun("reactive");
      AutoscalerAgent agent = stage.agent(stage.reactivePolicy(shop));
      AtomicInteger held = new AtomicInteger();
      agent.awaitEvaluation(
          shop, 0, line -> line.meta().contains("0 running") && held.incrementAndGet() >= 5);
      assertThat(stage.cluster.calls(shop)).as("while nothing runs").isEmpty();
      assertThat(stage.cluster.desired(shop)).isEqualTo(3);

      stage.cluster.running(shop, 3);
      stage.awaitCount(shop, count -> count == 6);
    }
  }
}
