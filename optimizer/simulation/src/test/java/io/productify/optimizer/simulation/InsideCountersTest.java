package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.LOST_SCRAPES;
import static io.productify.optimizer.simulation.fault.Fault.RATE_LIMITED;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SHARED_LIMIT;
import static io.productify.optimizer.simulation.fault.Fault.SMALLER_POOL;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replicas that count their own requests. Each has four workers, and serves 16 requests/s when
 * full.
 */
class InsideCountersTest {
  private static ServiceProfile pool() {
    return new ServiceProfile().countsInside().queue(100).timeout(15).worksForLeftClients(true);
  }

  /** A load of 100 requests/s needs seven. */
  private static Scenario on(int replicas) {
    return new Scenario().service(pool()).history("30m").earlierCount(replicas);
  }

  private static double harmSeconds(Timeline played) {
    return played.total(step -> step.traffic().lost() > 0.01 * step.traffic().sent() ? 1 : 0);
  }

  @Test
  void aSteadyServiceGetsNoProbeAndTheReasonSaysWhatWouldSaveMore() {
    Timeline hour = on(14).start().play("1h");

    assertThat(hour.lost()).isZero();
    assertThat(hour.counts()).allMatch(count -> count >= 14 && count <= 16);
    assertThat(hour.lastDecision().reason())
        .contains(
            "(counted inside the replicas)",
            "no scale-down tests",
            "requests_per_second_per_replica");
  }

  @Test
  @Tag("slow")
  void noiseDoesNotMoveTheCountBackAndForth() {
    Timeline rising = on(9).load(second -> 100 + Math.max(0, second) / 360.0).start().play("2h");

    assertThat(rising.total(step -> step.change() < 0 ? 1.0 / step.seconds() : 0))
        .as("%s", rising)
        .isLessThanOrEqualTo(1);
  }

  @Test
  void theColdReplicasOfATrialStartNoFurtherRound() {
    Timeline played =
        on(9)
            .service(pool().workers(50, 0.25).warmUp(180))
            .start()
            .play("20m", SURGE.of(1.5).at("5m"));

    assertThat(played.counts())
        .as("%s", played)
        .anyMatch(count -> count >= 18)
        .allMatch(count -> count <= 24);
  }

  @Test
  void theSettingAllowsProbes() {
    assertThat(
            on(14).policy(Parameter.SEES_OVERLOAD, true).loadTested().start().play("20m").reasons())
        .anyMatch(reason -> reason.contains("to test whether"));
  }

  @Test
  void theSettingAlsoTakesTheSightOfAProxy() {
    assertThat(
            on(14)
                .service(new ServiceProfile())
                .policy(Parameter.SEES_OVERLOAD, false)
                .start()
                .play("20m")
                .counts())
        .allMatch(count -> count >= 14);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2m", "30m"})
  @Tag("slow")
  void replicasThatWereFullGetMoreUntilTheLoadStopsGrowing(String history) {
    Run run = on(3).history(history).start();
    run.play("10m");
    Timeline later = run.play("30m");

    assertThat(later.lost()).as("%s", later).isZero();
    assertThat(later.lastCount()).isBetween(8, 10);
  }

  @ParameterizedTest
  @CsvSource({"SURGE, 2.5, 300", "RELEASE, 0.4, 300", "SMALLER_POOL, 0.5, 420"})
  @Tag("slow")
  void anOverloadThatNoCounterShowsEnds(Fault fault, double amount, int longestSeconds) {
    Timeline played = on(9).start().play("45m", fault.of(amount).at("5m"));

    assertThat(harmSeconds(played)).as("%s", played).isBetween(15.0, (double) longestSeconds);
  }

  @Test
  void anExportedPoolShowsAtOnceThatItShrinks() {
    Run run = on(8).service(pool().exportsPoolSize(true)).start();

    assertThat(run.play("15m").lastCount()).isBetween(8, 9);
    assertThat(harmSeconds(run.play("15m", SMALLER_POOL.of(0.5)))).isLessThanOrEqualTo(180);
  }

  @Test
  void whileReplicasLookFullNoPromiseIsCalledKept() {
    Timeline stuck = on(4).limits(2, 4).start().play("10m");

    assertThat(stuck.slo().looksFull()).isTrue();
    assertThat(stuck.slo().isKnown()).isFalse();
    assertThat(stuck.lastDecision().reason()).contains("which look full").doesNotContain("% good");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void scrapesThatFailInAnOverloadLowerNoCount(int halves) {
    Run run = on(9).proxies(2).start();
    int before = run.play("5m").lastCount();

    assertThat(run.play("20m", SURGE.of(2), LOST_SCRAPES.of(halves).at("15s")).counts())
        .isSorted()
        .allMatch(count -> count >= before);
  }

  @Test
  void aLimitThatAllReplicasShareDoesNotLeadToTheMaximum() {
    assertThat(on(9).start().play("40m", SHARED_LIMIT.of(60).at("5m")).counts())
        .allMatch(count -> count <= 30);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.02, 0.5, 0.99, 1})
  @Tag("slow")
  void aFailingDependencyGetsOneTrialAndLeavesNoReplica(double share) {
    Timeline played =
        on(9).start().play("30m", Fault.FAILING_DEPENDENCY.of(share).at("2m").lasting("20m"));

    assertThat(played.counts()).allMatch(count -> count >= 9 && count <= 20);
    assertThat(played.lastCount()).isLessThanOrEqualTo(10);
  }

  @Test
  void theRefusalsOfARateLimiterSpendNoBudgetAndKeepNoReplica() {
    Timeline played = on(9).start().play("30m", RATE_LIMITED.of(50).at("5m"));

    assertThat(played.slo().served()).isGreaterThan(99.9);
    assertThat(played.lastCount()).isLessThanOrEqualTo(11);
  }

  @Test
  void aWrongClaimOfSightRemovesNoReplicaWithoutAStatedLimit() {
    assertThat(on(9).policy(Parameter.SEES_OVERLOAD, true).start().play("1h").lost()).isZero();
  }

  @Test
  @Tag("slow")
  void cautionDoesNotAddUpOverRestarts() {
    Run run = on(12).start();
    double first = run.play("1h").capacity();

    for (int restart = 0; restart < 4; restart++) {
      assertThat(run.play("2h", RESTART.lasting("30s")).capacity()).isGreaterThan(0.97 * first);
    }
  }
}
