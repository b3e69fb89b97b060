package io.productify.bench.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaysTest {
  private final Days days = new Days(Instant.EPOCH, 7);

  @ParameterizedTest
  @CsvSource({
    "1, 59, 12",
    "1, 60, 42",
    "2, 145, 51",
    "3, 170, 60",
    "4, 185, 36",
    "5, 100, 42",
    "6, 89, 42",
    "6, 90, 75",
    "6, 120, 42",
    "7, 239, 12"
  })
  void hasAMorningARampAndOneBurst(int day, int second, double requestsPerSecond) {
    assertThat(days.requestsPerSecond(days.start(day).plusSeconds(second)))
        .isEqualTo(requestsPerSecond);
  }
}
