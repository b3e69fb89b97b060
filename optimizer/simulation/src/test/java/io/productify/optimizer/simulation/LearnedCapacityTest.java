package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * 2,000 requests/s that swing by 5 %, on replicas that serve 100 when saturated. The true
 * capacities for 99.9 % follow from the queues: 95 requests/s for a pool, 72 for a single worker
 * and 67 for one that sheds. The policy states them.
 */
class LearnedCapacityTest {

  private static Scenario shop(ReplicaKind kind, int replicas) {
    Scenario shop =
        new Scenario()
            .coarse(kind)
            .service(new ServiceProfile().workers(10, 0.1))
            .load(second -> 2000 * (1 + 0.05 * Math.sin(second / 200.0)))
            .history("49h")
            .earlierCount(replicas)
            .policy(
                Parameter.REQUESTS_PER_SECOND_PER_REPLICA,
                kind == ReplicaKind.POOL ? 95 : kind == ReplicaKind.SINGLE ? 72 : 67);
    kind.latencySeconds(100)
        .ifPresent(seconds ->
            shop.policy(Parameter.LATENCY_MS, 1000 * seconds)
                .policy(Parameter.LATENCY_PERCENT, 99.9));
    return shop;
  }

  private static double bookedAsLost(Timeline timeline) {
    return timeline.slo().windowRequests() * timeline.slo().measured().orElseThrow().lost() / 100;
  }

  @ParameterizedTest
  @CsvSource({
    "POOL, 50, 95",
    "POOL, 14, 95",
    "SINGLE, 50, 72",
    "SINGLE, 14, 72",
    "SHEDDING, 50, 67",
    "SHEDDING, 14, 67"
  })
  @Tag("slow")
  void reachesTheCapacityFromTooManyAndFromTooFewReplicas(
      ReplicaKind kind, int replicas, double truth) {
    Run shop = shop(kind, replicas).start();
    shop.play("5h");

    Timeline later = shop.play("1h");

    // After a start in an overload, the tests leave the margin for its losses.
    assertThat(later.capacity())
        .as("%s", later)
        .isCloseTo(truth, withinPercentage(replicas < 20 ? 20 : 10));
    assertThat(later.good()).isGreaterThan(99.9);
  }

  @ParameterizedTest
  @EnumSource(names = {"POOL", "SINGLE", "SHEDDING"})
  @Tag("slow")
  void aSlowerReleaseLowersItWithinMinutesAndAFasterOneRaisesItAgain(ReplicaKind kind) {
    Run shop = shop(kind, 50).start();
    Timeline before = shop.play("3h");

    Timeline release = shop.play("6m", RELEASE.of(0.7).lasting("2h"));

    assertThat(bookedAsLost(release) - bookedAsLost(before))
        .isCloseTo(release.lost(), withinPercentage(10));
    assertThat(release.lastDecision().reason()).contains("until the release at 03:0");
    assertThat(shop.play("100m").good()).isGreaterThan(99.8);
    // Probes reach the knee again once the margin of the lost requests has drained.
    Timeline faster = shop.play("9h");
    assertThat(faster.capacity())
        .as("%s", faster)
        .isCloseTo(before.capacity(), withinPercentage(10));
    assertThat(faster.lastDecision().capacity().orElseThrow().drop()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"POOL, 0.6", "SINGLE, 1", "SHEDDING, 0.9"})
  @Tag("slow")
  void aFailingDependencyGetsAnotherTrialAfterAnHourAndLosesNothingForLackOfReplicas(
      ReplicaKind kind, double fails) {
    Run shop = shop(kind, 35).start();
    Timeline before = shop.play("3h");
    int usual = before.lastCount();

    assertThat(Collections.max(shop.play("15m", FAILING_DEPENDENCY.of(fails)).counts()))
        .isBetween(usual + 5, 2 * usual);
    assertThat(shop.play("45m").counts()).allMatch(count -> count <= usual + 3);
    Timeline next = shop.play("30m");

    assertThat(next.reasons()).anyMatch(reason -> reason.contains("trying whether"));
    assertThat(next.lastDecision().reason()).contains("more replicas did not help");
    assertThat(next.capacity()).isCloseTo(before.capacity(), withinPercentage(3));
    assertThat(bookedAsLost(next) - bookedAsLost(before)).isLessThan(0.001 * 2000 * 90 * 60);
  }

  @Test
  @Tag("slow")
  void errorsThatEndBeforeTheReplicasOfTheirTrialComeChangeNothing() {
    Run shop = shop(ReplicaKind.POOL, 35).start();
    double before = shop.play("3h").capacity();

    assertThat(shop.play("6m", FAILING_DEPENDENCY.of(0.5).lasting("1m")).capacity())
        .isCloseTo(before, withinPercentage(3));
  }

  @Test
  void aTypedCapacityIsNeverExceeded() {
    Timeline hours =
        shop(ReplicaKind.POOL, 50)
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 60)
            .start()
            .play("2h");

    assertThat(hours.capacity()).isCloseTo(60, within(1e-9));
    assertThat(hours.lastDecision().capacity().orElseThrow().basis())
        .isEqualTo(Capacity.Basis.TYPED);
  }

  @Test
  @Tag("slow")
  void withALatencyALittleTooMuchLoadMakesMostRequestsBad() {
    Capacity capacity =
        shop(ReplicaKind.POOL, 50).start().play("10h").lastDecision().capacity().orElseThrow();

    assertThat(capacity.badShare().applyAsDouble(0.9)).isLessThan(0.0001);
    assertThat(capacity.badShare().applyAsDouble(1.1)).isGreaterThan(0.5);
  }
}
