package io.productify.optimizer.learn.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeasuredCapacityTest {

  /** It is full at 40 requests/s. */
  private static final Resource CPU = Resource.of("CPU", 2, 1, 0.05);

  /** They are full at 20 requests/s. */
  private static final Resource THREADS = Resource.of("threads", 8, 6, 0.4);

  private static MeasuredCapacity of(Resource... resources) {
    return new MeasuredCapacity(List.of(resources), Optional.empty(), 0, Work.UNKNOWN, 0);
  }

  @Test
  void theResourceThatFillsFirstSetsTheCapacity() {
    MeasuredCapacity both = of(CPU, THREADS);

    assertThat(both.highestCapacity()).isCloseTo(18, within(1e-9));
    assertThat(both.setting(both.highestCapacity())).contains(THREADS);
    assertThat(both.setting(12)).isEmpty();
  }

  @Test
  void onlyAStatedLimitVouchesForACapacityAndNoMoreThanTheOthersAllow() {
    assertThat(of(CPU, THREADS).statedCapacity()).isInfinite();
    assertThat(of(CPU.statedAt(0.4), THREADS).statedCapacity()).isCloseTo(16, within(1e-9));
    assertThat(of(CPU.statedAt(0.8), THREADS).statedCapacity()).isCloseTo(18, within(1e-9));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "requests take 10 ms, 0.001, 0.01, 30",
    "work goes on after the response, 0.1, 0.01, 7",
    "some requests are streams, 0.001, 3, 0.1",
    "CPU is not read, 0, 0.01, 0",
    "an overload would not show, 0.001, 0, 0"
  })
  void aReplicaIsNearlyIdleByItsOpenRequestsAndItsCpu(
      String when, double cpuSeconds, double openSeconds, double rate) {
    MeasuredCapacity known =
        new MeasuredCapacity(
            List.of(), Optional.empty(), 0, new Work(0, cpuSeconds, 0, 1), openSeconds);

    assertThat(known.idleRate(0.3)).as(when).isCloseTo(rate, within(1e-9));
  }

  @Test
  void theTargetOfAnEarlierAutoscalerIsAFloorWithItsHeadroomIncluded() {
    MeasuredCapacity known =
        new MeasuredCapacity(List.of(CPU), Optional.of(CPU.statedAt(0.7)), 0, Work.UNKNOWN, 0);

    assertThat(known.earlierCapacity()).isCloseTo(28, within(1e-9));
    assertThat(known.includesHeadroom(known.earlierCapacity())).isTrue();
    assertThat(known.highestCapacity()).isCloseTo(36, within(1e-9));
  }
}
