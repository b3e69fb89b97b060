package io.productify.optimizer.view.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConditionTest {

  private static boolean exceedsItsCapacity(Decision decision) {
    double each = decision.loadProblem().orElseThrow().replica().requestsPerSecond();
    double rate = decision.load().orElseThrow().collected().load().latest();
    return rate > 1.05 * each * decision.request().counts().current();
  }

  @Test
  @Tag("slow")
  void aProbeBeyondTheKnownCapacityIsNoOverload() {
    Run shop = new Scenario().loadTested().history("3h").earlierCount(20).start();

    List<Decision> probes =
        Stream.generate(shop::step)
            .limit(120)
            .flatMap(step -> step.decision().stream())
            .filter(decision -> decision.reason().contains("to test whether"))
            .filter(ConditionTest::exceedsItsCapacity)
            .toList();

    assertThat(probes)
        .isNotEmpty()
        .allMatch(decision -> Condition.of(decision, PlanProjection.of(decision)).isEmpty());
  }
}
