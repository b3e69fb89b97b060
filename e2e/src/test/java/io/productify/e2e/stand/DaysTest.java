package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The load of the benchmark is the one that docs/reference/performance.md describes. */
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

  @Test
  void aSeedGivesTheSameArrivalsAndAsManyAsTheLoadSays() {
    // The area under a day is 7,350 requests, and that of the burst 990.
    assertThat(days.arrivals(1)).isSorted().isEqualTo(days.arrivals(1));
    assertThat(days.arrivals(1).size()).isCloseTo(7 * 7350 + 990, withinPercentage(2));
  }
}
