package io.productify.kubernetes.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.control.Stabilizer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SettingsTest {

  private static Settings parse(String... options) {
    return CommandLine.populateCommand(new Settings(), options);
  }

  @Test
  void aShareOfTheNodesWaitsFifteenMinutesAndToleratesATenth() {
    Stabilizer.Side side = new Stabilizer.Side(10, Duration.ofMinutes(15));
    assertThat(parse().stabilization()).isEqualTo(new Stabilizer.Stabilization(side, side));
  }

  @ParameterizedTest
  @CsvSource({
    "--scale-up-tolerance-percent=101, '--scale-up-tolerance-percent must be 0 to 100, was 101'",
    "--scale-down-stabilization=-1, '--scale-down-stabilization must be 0 to 86400, was -1'"
  })
  void aValueOutOfRangeStopsTheStart(String option, String message) {
    assertThatThrownBy(() -> parse(option).stabilization()).hasMessage(message);
  }
}
