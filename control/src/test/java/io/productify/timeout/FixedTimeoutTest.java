package io.productify.timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FixedTimeoutTest {

  @ParameterizedTest
  @CsvSource({"'', 120", "100, 120", "300, 300"})
  void theVariableOnlyRaisesATimeout(String variable, int seconds) {
    assertThat(FixedTimeout.of(Duration.ofMinutes(2), variable)).hasSeconds(seconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"5m", "-1", "301"})
  void aMistakeNamesTheVariable(String variable) {
    assertThatThrownBy(() -> FixedTimeout.of(Duration.ZERO, variable))
        .hasMessageStartingWith("PRODUCTIFY_TEST_TIMEOUT_SECONDS must be");
  }
}
