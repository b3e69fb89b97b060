package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.simulation.fault.Fault;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DelayedRemovalTest {
  @Test
  void thePriceHasTheReplicasThatStay() {
    Run shop =
        new Scenario()
            .history("10m")
            .load(second -> 60)
            .earlierCount(8)
            .policy(Parameter.SEES_OVERLOAD, false)
            .with(Fault.SURGE.of(0.3).at("6m"))
            .start();

    assertThat(Stream.generate(shop::step).limit(60).flatMap(step -> step.decision().stream()))
        .filteredOn(decision ->
            decision.plan().corrections().stream()
                .anyMatch(each -> each.kind() == SafePlan.Correction.Kind.REMOVAL))
        .isNotEmpty()
        .allMatch(decision ->
            decision.price().orElseThrow().replicas()
                > decision.plan().plan().orElseThrow().price().orElseThrow().replicas());
  }
}
