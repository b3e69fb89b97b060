package io.productify.optimizer.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WiringTest {

  private static Map<Parameter, Object> parameters(ConfigSource source) {
    return Wiring.parameters(
        new SmallRyeConfigBuilder()
            .withMapping(OptimizerConfig.class)
            .withSources(source)
            .build()
            .getConfigMapping(OptimizerConfig.class));
  }

  @Test
  void readsPlanningParametersInTheirTypes() {
    assertThat(
            parameters(
                new EnvConfigSource(
                    Map.of(
                        "OPTIMIZER_PLAN_SLA_SOFT", "30",
                        "OPTIMIZER_PLAN_MAX_SCALE_UP", "7",
                        "OPTIMIZER_PLAN_TWO_STREAM", "true",
                        "OPTIMIZER_PLAN_RISK", "band"),
                    300)))
        .isEqualTo(
            Map.of(
                Parameter.SLA_SOFT,
                30.0,
                Parameter.MAX_SCALE_UP,
                7,
                Parameter.TWO_STREAM,
                true,
                Parameter.RISK,
                "band"));
    assertThat(parameters(new PropertiesConfigSource(Map.of(), "test", 100))).isEmpty();
  }

  @Test
  void theServiceLevelHasKeysOfItsOwn() {
    assertThat(
            parameters(
                new EnvConfigSource(
                    Map.of(
                        "OPTIMIZER_SERVICE_LEVEL", "99.9",
                        "OPTIMIZER_SERVICE_LEVEL_WINDOW_DAYS", "30"),
                    300)))
        .isEqualTo(Map.of(Parameter.SERVICE_LEVEL, 99.9, Parameter.SERVICE_LEVEL_WINDOW_DAYS, 30));
  }

  @ParameterizedTest
  @CsvSource({
    "plan.sla-soft, -1.5",
    "plan.sla-soft, much",
    "plan.max-scale-up, 1.5",
    "plan.risk, brave",
    "service-level, 99.9999",
    "service-level, high",
    "service-level-window-days, 1.5"
  })
  void refusesAnInvalidValueByTheNameOfItsKey(String key, String value) {
    Map<String, String> keys = Map.of("optimizer." + key, value);
    assertThatThrownBy(() -> parameters(new PropertiesConfigSource(keys, "test", 100)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("optimizer." + key + " must be ")
        .hasMessageEndingWith("was " + value);
  }
}
