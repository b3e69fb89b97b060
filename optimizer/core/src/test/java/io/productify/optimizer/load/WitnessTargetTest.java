package io.productify.optimizer.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WitnessTargetTest {
  @Test
  void theWitnessKeepsToTheClusterOfTheLoad() {
    Identity shop =
        new Identity(
            "shop",
            "prod",
            "deployment",
            Optional.of(new NamedLoad("istio", "shop")),
            LabelMatcher.parseAll("cluster=eu.1,uri!=/health"));

    assertThat(
            ScalingTarget.of("prod", shop, "")
                .cpuOn(Orchestrator.KUBERNETES)
                .orElseThrow()
                .identity()
                .matchers())
        .containsExactly(new LabelMatcher("cluster", "=~", "eu\\.1|"));
  }
}
