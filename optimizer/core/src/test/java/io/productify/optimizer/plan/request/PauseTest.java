package io.productify.optimizer.plan.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PauseTest {

  private static final Instant NOW = Instant.parse("2026-01-05T06:00:00Z");

  private static Map<Parameter, Object> pausing(String value) {
    return value == null
        ? Map.of()
        : Map.of(Parameter.PAUSE_SCALE_DOWN, Parameter.PAUSE_SCALE_DOWN.accept(value));
  }

  @ParameterizedTest(name = "all: {0}, own: {1}")
  @CsvSource({
    ",,",
    "true,, scale-down is paused",
    ", 2026-01-05T09:00+01:00, scale-down is paused until 2026-01-05 08:00 UTC",
    ", 2026-01-05T06:00:00Z,",
    "true, false,",
    "true, 2025-12-24T00:00:00Z, scale-down is paused",
    "2026-01-05T07:00:00Z, 2026-01-06T07:00:00Z, scale-down is paused until 2026-01-06 07:00 UTC"
  })
  void theLongerPauseHoldsAndOnlyFalseExempts(String ofAll, String own, String text) {
    Pause pause = new PlanningParameters(pausing(ofAll), pausing(own)).pause();

    assertThat(pause.text(NOW).orElse(null)).isEqualTo(text);
    assertThat(pause.allowed(5, 3, NOW)).isEqualTo(text == null ? 3 : 5);
    assertThat(pause.allowed(5, 8, NOW)).isEqualTo(8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-01-05 08:00", "tomorrow"})
  void aMistypedEndPausesOnlyItsDirectionAndIsNamed(String end) {
    Pause pause = new PlanningParameters(Map.of(), pausing(end)).pause();

    assertThat(pause.text(NOW))
        .contains("scale-down is paused, and its end is mistyped: write 2026-01-05T08:00:00Z");
    assertThat(pause.allowed(5, 3, NOW)).isEqualTo(5);
    assertThat(pause.allowed(5, 8, NOW)).isEqualTo(8);
  }
}
