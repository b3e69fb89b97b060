package io.productify.optimizer.simulation.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.service.ModelProfile.Lengths;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One simulated server beside vLLM 0.33.0 with 32 slots, whose executor waited as long as this
 * profile's GPU computes. Each rate ran there for 150 s on a busy machine, so its figures are
 * rough: at 1.83 and 2.01 requests/s it had almost the same token time.
 */
class ModelServiceTest {

  private static final int HOUR_SECONDS = 3600;

  private final SplittableRandom random = new SplittableRandom(1);
  private final ModelProfile profile =
      new ModelProfile()
          .slots(32)
          .lengths(
              Stream.generate(
                      () -> new Lengths(1 + exponential(1155, 4000), 2 + exponential(100, 400)))
                  .limit(4000)
                  .toList());

  private int exponential(int mean, int most) {
    return (int) Math.min(most, -mean * StrictMath.log(1 - random.nextDouble()));
  }

  private ModelService service(double rate) {
    return new ModelService(
        new ModelService.Setup(profile, 3, 1), now -> rate, new Events(0, List.of()));
  }

  private static double total(ModelService service, String name) {
    return service.exported().stream()
        .filter(each -> each.query().equals(name))
        .findAny()
        .orElseThrow()
        .value()
        .getAsDouble();
  }

  @ParameterizedTest
  @CsvSource({"0.42, 55", "1.17, 73", "1.59, 89", "1.83, 112", "2.01, 114", "2.90, 145"})
  void itsTokensTakeAsLongAsThoseOfVllm(double rate, int millis) {
    ModelService service = service(rate);

    service.play(0, HOUR_SECONDS, 1);

    assertThat(1000 * total(service, "gap seconds") / total(service, "gaps"))
        .isCloseTo(millis, withinPercentage(15));
  }

  @ParameterizedTest
  @CsvSource({"0.42, 0.43", "1.17, 0.46", "1.59, 0.53"})
  void soDoItsFirstTokensWhileItHasRoom(double rate, double seconds) {
    Traffic.Counted counted = service(rate).play(0, HOUR_SECONDS, 1).counted();

    assertThat(counted.seconds() / counted.requests()).isCloseTo(seconds, withinPercentage(20));
  }

  @Test
  void anOverloadHasNoErrorsAndItsCountedLoadStopsWhereThatOfVllmDoes() {
    Traffic traffic = service(2.9).play(0, HOUR_SECONDS, 1);

    assertThat(traffic.counted().requests()).isCloseTo(2.21, withinPercentage(10));
    assertThat(traffic.counted().requests()).isCloseTo(profile.throughput(), withinPercentage(5));
    assertThat(traffic.counted().failed()).isZero();
    assertThat(traffic.lost()).isGreaterThan(0.9 * traffic.sent());
  }
}
