package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.FREE_REQUESTS;
import static io.productify.optimizer.simulation.fault.Fault.FULL_CLUSTER;
import static io.productify.optimizer.simulation.fault.Fault.REPLICA_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.simulation.service.Traffic;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The simulated service and its platform. The count is fixed, and a replica serves 16 requests/s.
 */
class ServiceTest {

  private static Run fixed(int replicas, ServiceProfile profile) {
    return new Scenario().service(profile).limits(replicas, replicas).start();
  }

  private static double counted(Timeline timeline, ToDoubleFunction<Traffic.Counted> counter) {
    return timeline.total(step -> counter.applyAsDouble(step.traffic().counted()))
        / timeline.total(step -> 1);
  }

  /**
   * Pollaczek-Khinchine: the wait is u / (1 - u) * (1 + cv^2) / 2 of the work, and 1 + cv^2 =
   * exp(sigma^2).
   */
  @Test
  void oneWorkerHasTheResponseTimeOfTheTextbook() {
    Timeline all =
        fixed(1, new ServiceProfile().workers(1, 0.007).queue(ServiceProfile.UNBOUNDED))
            .play("20m");

    assertThat(counted(all, Traffic.Counted::seconds) / 100)
        .isCloseTo(0.007 * (1 + 0.7 / 0.3 * Math.exp(0.36) / 2), withinPercentage(4));
  }

  @Test
  void aQueueOutlastsItsCauseAndItsTimeoutsAreNoErrors() {
    Run shop = fixed(7, new ServiceProfile().queue(ServiceProfile.UNBOUNDED).timeout(30));

    Timeline surge = shop.play("2m", SURGE.of(2).lasting("2m"));

    assertThat(surge.good()).isLessThan(70);
    assertThat(counted(surge, Traffic.Counted::failed)).isLessThan(0.1);
    shop.play("1m");
    assertThat(counted(shop.play("15s"), Traffic.Counted::seconds) / 100).isGreaterThan(10);
  }

  @Test
  void retriesMultiplyTheLoadOfAFailureAndFreeRequestsCostNothing() {
    Run shop = fixed(30, new ServiceProfile().retries(2));

    Timeline all = shop.play("5m", FAILING_DEPENDENCY.of(1), FREE_REQUESTS.of(1000));

    assertThat(counted(all, Traffic.Counted::requests)).isCloseTo(1300, within(10.0));
    assertThat(all.lost()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"SHARED_LIMIT, 60, 60", "SLOW_DEPENDENCY, 0.55, 50", "RELEASE, 0.5, 80"})
  void aBottleneckBoundsTheServedRate(Fault fault, double amount, double served) {
    Timeline all = fixed(10, new ServiceProfile().timeout(60)).play("10m", fault.of(amount));

    assertThat(all.good()).isCloseTo(served, within(1.5));
  }

  @Test
  void aCrashedReplicaDropsItsShareAndComesBackColdOnceThereIsRoom() {
    Run shop = fixed(10, new ServiceProfile().warmUp(120));

    assertThat(shop.play("5m", REPLICA_CRASH.of(1), FULL_CLUSTER.lasting("5m")).lost())
        .isCloseTo(100, within(15.0));
    assertThat(shop.play("1m").total(Step::ready)).isEqualTo(9 * 60);
    assertThat(shop.play("1m").lost()).isGreaterThan(100);
    shop.play("1m");
    assertThat(shop.play("1m").lost()).isZero();
  }
}
