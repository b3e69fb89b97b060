package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.LOST_SCRAPES;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.RESIZE;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A policy whose load is the CPU. By default 100 requests/s use 12.5 cores, and a replica is full
 * at its limit of 2; at a ceiling of 80 % they need 8 replicas without headroom.
 */
class CpuLoadTest {

  private static Scenario service(CpuProfile cpu) {
    return service(new ServiceProfile().cpu(cpu));
  }

  private static Scenario service(ServiceProfile profile) {
    return new Scenario().service(profile).byCpu().onKubernetes();
  }

  private static Scenario at80(CpuProfile cpu) {
    return service(cpu).policy(Parameter.MAX_CPU_UTILIZATION, 80);
  }

  private static int most(Timeline played) {
    return Collections.max(played.counts());
  }

  @Test
  @Tag("slow")
  void theCountFollowsTheCpuAndItsServiceLevelIsAnEstimate() {
    Run run = at80(new CpuProfile()).start();

    Timeline before = run.play("30m");
    Timeline higher = run.play("30m", SURGE.of(1.5).lasting("30m"));
    Timeline after = run.play("30m");

    // For two days the headroom is a ninth: 12.5 / 1.6 / 0.9 is 8.7.
    assertThat(before.lastCount()).isBetween(9, 10);
    assertThat(higher.lastCount()).isBetween(13, 16);
    assertThat(after.lastCount()).isBetween(9, 11);
    assertThat(higher.good()).isGreaterThan(99);
    assertThat(after.lastDecision().reason())
        .contains("cores now", "replicas of 2.00 cores", "at most 80 % (max_cpu_utilization")
        .contains("of the work below the ceiling in 89 min (estimated)")
        .doesNotContain("requests", "good");
    assertThat(after.reasons()).noneMatch(reason -> reason.contains("test"));
    assertThat(after.slo().measured()).isEmpty();
  }

  @Test
  @Tag("slow")
  void withoutADayOfHistoryTheCeilingIs70AndNoCountFalls() {
    Timeline played = service(new CpuProfile()).earlierCount(40).start().play("1h");

    assertThat(played.counts()).containsOnly(40);
    assertThat(played.lastDecision().reason())
        .contains("at most 70 % (the default until a day is known")
        .contains("no fewer than 40: less than a day of CPU is known");
  }

  /** The pool is full at 0.2 of the 2 cores, and an HPA kept it half busy. */
  @Test
  @Tag("slow")
  @Tag("nightly")
  void theCeilingIsWhatReplicasHaveRunAtAndPlansDoNotLowerIt() {
    Run run =
        service(new CpuProfile().perWorker(0.05)).load(Scenario.shop(60)).history("25h").start();

    Ceiling first = run.play("10m").lastDecision().cpu().orElseThrow().ceiling();
    Timeline later = run.play("3d", RESTART.lasting("1m").at("2d"));

    assertThat(first.basis()).isEqualTo(Ceiling.Basis.HISTORY);
    assertThat(first.cores()).isBetween(0.1, 0.13);
    assertThat(later.lastDecision().cpu().orElseThrow().ceiling().cores())
        .isCloseTo(first.cores(), within(1e-6));
    assertThat(later.good()).isGreaterThan(99.9);
    assertThat(later.lastDecision().reason())
        .contains("the 99th percentile of what they have run at");
    assertThat(later.reasons()).anyMatch(reason -> reason.contains("would save"));
  }

  @Test
  void noCeilingExceedsNineTenthsOfTheLimit() {
    Timeline played =
        service(new CpuProfile().size(1, 2))
            .policy(Parameter.MAX_CPU_UTILIZATION, 300)
            .start()
            .play("5m");

    assertThat(played.lastDecision().reason())
        .contains("at most 180 % (90 % of the 2.00 cores at which one is full)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void replicasThatBurnCpuWhileTheyStartOrderNoFurtherOnes(boolean readiness) {
    CpuProfile cpu = new CpuProfile().burnsAtStart(2);
    Run run =
        service(new ServiceProfile().warmUp(60).cpu(readiness ? cpu : cpu.withoutReadiness()))
            .policy(Parameter.MAX_CPU_UTILIZATION, 80)
            .policy(Parameter.STARTUP_DELAY, "2m")
            .startup(120)
            .start();
    run.play("30m");

    assertThat(most(run.play("30m", SURGE.of(1.5).lasting("30m")))).isBetween(14, 20);
  }

  /** Two thirds of headroom on an idle use of 70 % of the ceiling would grow without an end. */
  @Test
  @Tag("slow")
  void idleUseIsNoLoad() {
    Timeline played =
        service(new CpuProfile().idle(1.4).size(4, 4))
            .policy(Parameter.MAX_CPU_UTILIZATION, 50)
            .load(second -> 20)
            .start()
            .play("3h");

    // 2.5 cores of work, two thirds more, and 0.6 cores for it in each replica.
    assertThat(played.lastCount()).isBetween(6, 10);
    assertThat(most(played)).isLessThan(20);
    assertThat(played.lastDecision().cpu().orElseThrow().idle()).isCloseTo(1.4, within(0.2));
  }

  @ParameterizedTest
  @ValueSource(doubles = {4, 10, 30})
  @Tag("slow")
  void aLoadThatRisesWithTheCountIsNoIdleUse(double minutes) {
    Timeline played =
        at80(new CpuProfile().withoutReadiness())
            .startup(15)
            .load(second -> 25 + 75 * Math.max(0, Math.min(1, second / 60.0 / minutes)))
            .start()
            .play("40m");

    assertThat(played.reasons()).noneMatch(reason -> reason.contains("an idle one"));
  }

  @Test
  @Tag("slow")
  void aServiceWithNextToNoWorkDoesNotGrow() {
    Timeline played =
        service(new CpuProfile().idle(0.01)).load(second -> 0.01).history("25h").start().play("3h");

    assertThat(played.lastCount()).isLessThanOrEqualTo(5);
  }

  @Test
  @Tag("slow")
  void aLimitThatHidesTheLoadIsAnsweredByDoubling() {
    Run run = at80(new CpuProfile()).limits(2, 200).start();
    run.play("30m");

    Timeline surge = run.play("7m", SURGE.of(6).lasting("1h"));
    Timeline after = run.play("20m");

    assertThat(surge.reasons()).anyMatch(reason -> reason.contains("have reached their CPU limit"));
    assertThat(after.good()).isGreaterThan(99.9);
    assertThat(after.slo().served()).isLessThan(99.9);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5, 5})
  @Tag("slow")
  void aStalledDatabaseLowersTheCpuAndNotTheCount(double stallSeconds) {
    Run run = at80(new CpuProfile()).load(second -> 50).history("25h").start();
    int usual = run.play("30m").lastCount();

    Timeline stall = run.play("15m", SLOW_DEPENDENCY.of(stallSeconds).lasting("15m"));
    run.play("30s");

    assertThat(stall.lastCount()).isGreaterThanOrEqualTo(usual - 1);
    assertThat(run.play("10m").lost()).isZero();
  }

  /** The replica is full at 2.4 of its 8.4 cores, because its sidecar is. */
  @Test
  @Tag("slow")
  void aFullSidecarLowersTheCeiling() {
    Run run = at80(new CpuProfile().size(8, 8).sidecar(0.2, 0.4)).start();
    run.play("30m");

    Timeline later = run.play("2h");

    assertThat(later.good()).isGreaterThan(99.99);
    assertThat(later.lastDecision().cpu().orElseThrow().ceiling().cores())
        .isCloseTo(0.9 * 2.4, within(0.1));
  }

  @Test
  void afterAResizeTheSameCoresNeedAnotherCount() {
    Run run = at80(new CpuProfile()).start();
    run.play("30m");

    Timeline larger = run.play("30m", RESIZE.of(2).lasting("30m"));

    assertThat(larger.lastCount()).isBetween(5, 6);
    assertThat(larger.lastDecision().reason()).contains("replicas of 4.00 cores");
    assertThat(larger.lost()).isZero();
  }

  @Test
  @Tag("slow")
  void noCountFallsWhileANodeIsNotScraped() {
    Run run = at80(new CpuProfile().withoutReadiness()).proxies(2).start();
    int usual = run.play("30m").lastCount();

    Timeline blind = run.play("30m", LOST_SCRAPES.of(1).lasting("30m"));

    assertThat(blind.counts()).allMatch(count -> count >= usual - 1);
    assertThat(blind.lastDecision().reason()).contains("replicas is measured");
  }

  @Test
  @Tag("slow")
  void oneEpisodeRaisesTheCountByNoMoreThanTheMargin() {
    Run run = at80(new CpuProfile()).limits(2, 200).start();
    int usual = run.play("30m").lastCount();

    Timeline later = run.play("2h", RELEASE.of(0.4).lasting("10m"));

    assertThat(later.slo().budgetLeft()).isLessThanOrEqualTo(0);
    assertThat(later.lastCount()).isLessThanOrEqualTo((int) (1.25 * usual));
  }

  @Test
  void workAboveTheCeilingCountsAlsoIfTheOptimizerWasAway() {
    Run run = at80(new CpuProfile()).start();
    run.play("30m");

    Timeline away = run.play("30m", RESTART.lasting("20m"), SURGE.of(2).lasting("15m"));

    assertThat(away.slo().served()).isBetween(93.0, 97.0);
  }

  @Test
  void aWorkloadWithoutARequestGetsTheRemedy() {
    Run run = at80(new CpuProfile().size(Double.NaN, 2)).start();

    assertThatThrownBy(run::step).hasMessageContaining("set resources.requests.cpu");
  }
}
