package io.productify.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The first faults of {@code make soak} with a fixed seed, and with patience for a slow machine.
 */
@Tag("alone")
class SoakTest {

  @Test
  void countsAnswersAndRowsHoldWhilePartsBreak() {
    Soak soak = new Soak(Duration.ofSeconds(80), Duration.ofSeconds(8), 100, 3, 1);
    assertThat(soak.run(Parts.fromSystemProperties(), System.out))
        .as("everything held; the output says what did not")
        .isTrue();
  }
}
