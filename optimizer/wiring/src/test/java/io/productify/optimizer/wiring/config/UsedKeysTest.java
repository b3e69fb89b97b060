package io.productify.optimizer.wiring.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UsedKeysTest {

  @Test
  void aVariableOfTheOptimizerIsUnusedUntilItsKeyIsRead() {
    OptimizerConfig config = Configuration.of(Map.of());
    OptimizerConfig noting = UsedKeys.noting(OptimizerConfig.class, config, "optimizer.");
    Set<String> environment = Set.of("OPTIMIZER_CANARY_PERCENT", "OPTIMIZER_CANARY_NEVER", "PATH");

    assertThat(noting.canary().percent()).isEqualTo(config.canary().percent());

    assertThat(UsedKeys.unused(environment)).containsExactly("OPTIMIZER_CANARY_NEVER");
  }
}
