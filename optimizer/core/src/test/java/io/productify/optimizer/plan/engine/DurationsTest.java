package io.productify.optimizer.plan.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.control.Durations;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {"90s", " 90 S ", "1m30s", "1.5 min", "1 minute 30 seconds", "PT1M30S", "90000ms"})
  void readsTheUsualSpellings(String text) {
    assertThat(Durations.parse(text)).contains(Duration.ofSeconds(90));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "90", "s", "-5s", "5 months", "1m30", "1,5m", "PT-5S", "pause"})
  void takesNothingElse(String text) {
    assertThat(Durations.parse(text)).isEmpty();
  }

  @Test
  void everyTimeOfAPolicyTakesOne() {
    for (PolicyField field : PolicyField.values()) {
      if (field.key().matches(".*(_seconds|_duration|_ms)|cooldown_.*")) {
        assertThat(field.parse("2m").map(value -> ((Number) value).intValue()))
            .as(field.key())
            .contains(field.key().endsWith("_ms") ? 120_000 : 120);
      }
    }
  }
}
