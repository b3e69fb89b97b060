package io.productify.optimizer.plan.engine.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyCatalogTest {

  private record Resolved(ReactivePolicy policy, List<String> warnings) {}

  private static Resolved resolve(
      Map<String, Object> request, Map<String, Object> template, Map<String, Object> defaults) {
    List<String> warnings = new ArrayList<>();
    PolicyCatalog book =
        new PolicyCatalog(defaults, Map.of("web", template), Map.of("shop", "web"));
    ReactivePolicy policy =
        new ReactivePolicy(
            book.resolve(
                ScalingTarget.of("", "shop", ""), request, new Limits(1, 20), warnings::add));
    return new Resolved(policy, warnings);
  }

  @Test
  void eachFieldTakesTheSourceWithTheHighestPriority() {
    Resolved resolved =
        resolve(
            Map.of("scale_up_cpu_avg", 60),
            Map.of("scale_up_cpu_avg", 65, "scale_up_cpu_max", 80),
            Map.of("scale_up_cpu_avg", 55, "scale_up_cpu_max", 75, "scale_down_cpu", 20));
    assertThat(resolved.warnings()).isEmpty();
    assertThat(resolved.policy().threshold(PolicyField.SCALE_UP_CPU_AVG)).isEqualTo(60);
    assertThat(resolved.policy().threshold(PolicyField.SCALE_UP_CPU_MAX)).isEqualTo(80);
    assertThat(resolved.policy().threshold(PolicyField.SCALE_DOWN_CPU)).isEqualTo(20);
    assertThat(resolved.policy().threshold(PolicyField.SCALE_UP_MEM_AVG)).isEqualTo(75);
  }

  @Test
  void anIllegalValueIsIgnoredWithAWarning() {
    Resolved resolved =
        resolve(Map.of("scale_up_cpu_avg", "sixty"), Map.of("scale_up_cpu_avg", "65"), Map.of());
    assertThat(resolved.policy().threshold(PolicyField.SCALE_UP_CPU_AVG)).isEqualTo(65);
    assertThat(resolved.warnings())
        .singleElement()
        .asString()
        .startsWith("request of shop: scale_up_cpu_avg must be a number above 0 and below 100");
  }

  @Test
  void anUnknownFieldCausesAWarning() {
    assertThat(resolve(Map.of(), Map.of("scale_up_cpu", 60), Map.of()).warnings())
        .containsExactly(
            "template web: there is no field scale_up_cpu (did you mean scale_up_cpu_avg?)");
  }

  @Test
  void aPolicyOnlyNarrowsTheLimitsOfTheRequest() {
    ReactivePolicy narrower =
        resolve(Map.of(), Map.of("min_replicas", 3, "max_replicas", 8), Map.of()).policy();
    assertThat(narrower.min()).isEqualTo(3);
    assertThat(narrower.max()).isEqualTo(8);
    ReactivePolicy wider =
        resolve(Map.of(), Map.of("min_replicas", 1, "max_replicas", 80), Map.of()).policy();
    assertThat(wider.min()).isEqualTo(1);
    assertThat(wider.max()).isEqualTo(20);
  }

  @ParameterizedTest
  @CsvSource({
    "min_replicas, 0, 1",
    "cooldown_after_up, 0, 1",
    "cooldown_after_down, 0, 1",
    "cooldown_after_down, -1, 1",
    "scale_down_cpu, 70, 69",
    "scale_down_mem, 75, 74",
    "scale_down_response_ms, 500, 499",
    "scale_down_max_step, 0, 1",
    "max_replicas, 0, 1"
  })
  void anIncoherentPolicyIsNamed(String field, int bad, int good) {
    assertThat(resolve(Map.of(field, bad), Map.of(), Map.of()).policy().incoherence())
        .isPresent()
        .get()
        .asString()
        .contains(field);
    assertThat(resolve(Map.of(field, good), Map.of(), Map.of()).policy().incoherence()).isEmpty();
  }

  @Test
  void theLowestCountMustNotExceedTheHighest() {
    assertThat(ReactivePolicy.standard(9, 8).incoherence())
        .contains("min_replicas 9 exceeds max_replicas 8");
    assertThat(ReactivePolicy.standard(8, 8).incoherence()).isEmpty();
  }

  @Test
  void theThresholdsForConnectionsMustDiffer() {
    Map<String, Object> band = Map.of("scale_up_connections", 100, "scale_down_connections", 100);
    assertThat(resolve(band, Map.of(), Map.of()).policy().incoherence()).isPresent();
    assertThat(
            resolve(Map.of("scale_down_connections", 100), Map.of(), Map.of())
                .policy()
                .incoherence())
        .isEmpty();
  }

  @Test
  void everyTypeIsAlsoReadFromText() {
    ReactivePolicy policy =
        resolve(
                Map.of("enabled", "false", "cooldown_after_up", "90", "memory_basis", "node"),
                Map.of("pool", "gpu"),
                Map.of())
            .policy();
    assertThat(policy.enabled()).isFalse();
    assertThat(policy.whole(PolicyField.COOLDOWN_AFTER_UP)).isEqualTo(90);
    assertThat(policy.averageMemory()).isEqualTo(Signal.AVERAGE_NODE_MEMORY);
    assertThat(policy.pool()).isEqualTo("gpu");
  }
}
