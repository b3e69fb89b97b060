package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.learning.RequestNeed;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that vary by themselves. 100 requests/s need six to eight replicas. */
class NoiseTest {

  private static Scenario eventLoop() {
    return new Scenario()
        .history("25h")
        .loadTested()
        .service(
            new ServiceProfile()
                .workers(1, 0.05)
                .awaits(0.2)
                .queue(100)
                .timeout(30)
                .noise(NoiseProfile.ordinary()));
  }

  private static long failedProbes(Timeline timeline) {
    List<String> reasons = timeline.reasons();
    return IntStream.range(1, reasons.size())
        .filter(i ->
            reasons.get(i - 1).contains(RequestNeed.PROBING)
                && reasons.get(i).contains("trying whether"))
        .count();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void theSpikesOfAPartnerBuyFewReplicasAndHideNoSlowerRelease(long seed) {
    Run run = eventLoop().seed(seed).start();

    // The first probes find the knee.
    run.play("3h");
    Timeline healthy = run.play("8h");
    run.play("5m", Fault.RELEASE.of(0.5));
    Timeline slower = run.play("20m");

    assertThat(healthy.replicaHours()).as("%s", healthy).isLessThan(8 * 8);
    // About 15 spikes and bursts come in that time.
    assertThat(healthy.trials() - failedProbes(healthy)).as("%s", healthy).isLessThan(4);
    assertThat(healthy.good()).as("%s", healthy).isGreaterThan(99.9);
    assertThat(slower.good()).as("%s", slower).isGreaterThan(99.9);
  }

  @Test
  void aHiccupStartsNoTrial() {
    Run run = new Scenario().startup(15).limits(10, 100).start();
    run.play("30m");

    assertThat(run.play("10m", Fault.FAILING_DEPENDENCY.of(0.2).at("20s").lasting("1s")).trials())
        .isZero();
  }

  @Test
  void aStuckRolloutHidesNoSlowness() {
    Run run =
        new Scenario()
            .onKubernetes()
            .service(new ServiceProfile().queue(ServiceProfile.UNBOUNDED).timeout(3600))
            .start();
    int before = run.play("1h", Fault.ROLLOUT.of(86_400).at("40m")).lastCount();

    Timeline slow = run.play("4m", Fault.SLOW_DEPENDENCY.of(0.25));

    assertThat(slow.lastCount()).as("%s", slow).isGreaterThan(before + 3);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void anOversizedServiceDoesNotBeginWithAScaleUp(long seed) {
    Timeline first = new Scenario().seed(seed).earlierCount(20).start().play("10m");

    assertThat(first.counts())
        .as("%s", first)
        .isSortedAccordingTo(Comparator.reverseOrder())
        .allMatch(count -> count <= 20);
  }

  @Test
  void withAStatedLimitALaunchDoesNotMultiplyTheCount() {
    Timeline launch =
        new Scenario()
            .service(new ServiceProfile().workers(10, 0.25))
            .load(second -> 3 + 197 * Math.max(0, Math.min(1, second / 600.0 - 1)))
            .earlierCount(3)
            .limits(3, 100)
            .loadTested()
            .start()
            .play("50m");

    assertThat(launch.good()).isGreaterThan(99.9);
    assertThat(launch.lastCount()).as("%s", launch).isLessThan(3 * 5);
  }

  @Test
  void aProbeThatSucceedsDoesNotEndInAScaleUp() {
    Timeline first =
        new Scenario().load(second -> 96).earlierCount(10).loadTested().start().play("25m");

    assertThat(first.reasons())
        .as("%s", first)
        .anyMatch(reason -> reason.contains(RequestNeed.PROBING));
    assertThat(first.counts()).as("%s", first).isSortedAccordingTo(Comparator.reverseOrder());
  }

  /** The burst comes in a scale-down test, and spends the error budget. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("slow")
  void aSurgeInAScaleDownTestIsNotTakenForItsFailure(long seed) {
    Run run =
        new Scenario()
            .seed(seed)
            .earlierCount(20)
            .limits(8, 100)
            .with(Fault.SURGE.of(6).at("5m").lasting("2m"))
            .loadTested()
            .start();
    run.play("1h");

    Timeline later = run.play("150m");

    assertThat(later.capacity()).as("%s", later).isGreaterThan(11.5);
    assertThat(later.slo().measured().orElseThrow().lostAfterTests()).isLessThan(0.01);
  }
}
