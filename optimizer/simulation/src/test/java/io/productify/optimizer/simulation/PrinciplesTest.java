package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.FREE_REQUESTS;
import static io.productify.optimizer.simulation.fault.Fault.LATE_SCRAPES;
import static io.productify.optimizer.simulation.fault.Fault.LOST_SCRAPES;
import static io.productify.optimizer.simulation.fault.Fault.PROMETHEUS_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.RATE_LIMITED;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.ROLLOUT;
import static io.productify.optimizer.simulation.fault.Fault.SMALLER_POOL;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The principles of docs/how-it-decides.md. 100 requests/s need seven or eight replicas. */
class PrinciplesTest {

  private final ServiceProfile service = new ServiceProfile();
  private final Scenario scenario = new Scenario().service(service);

  @Test
  void aRateLimiterThatHasEndedExplainsNoRefusalsOfFullReplicas() {
    service.workers(8, 0.25).queue(6).sheds(true);
    Run shop =
        scenario
            .with(RATE_LIMITED.of(120).at("10m").lasting("30m"), SMALLER_POOL.of(0.7).at("45m"))
            .start();

    Timeline all = shop.play("55m");

    assertThat(100 - all.slo().served()).as("%s", all).isGreaterThan(0.9 * (100 - all.good()));
    assertThat(shop.play("20m").good()).isGreaterThan(99.9);
  }

  @Test
  @Tag("slow")
  void anOutageKeepsNoServiceAtAMaximumThatLeavesATrialLittleRoom() {
    service.failsFast();
    Run shop = scenario.limits(2, 10).loadTested().start();
    int usual = shop.play("1h").lastCount();
    shop.play("15m", FAILING_DEPENDENCY.of(0.5));

    Timeline outage = shop.play("30m");

    assertThat(outage.counts())
        .as("%s", outage)
        .allMatch(count -> count <= usual + 1 && count < 10);
    assertThat(outage.lastDecision().reason()).contains("more replicas did not help");
  }

  @Test
  void doubtAboutTheLoadStopsNoRiseThatErrorsAskFor() {
    Run shop = scenario.proxies(2).start();
    shop.play("66m", LOST_SCRAPES.of(1).at("58m"), RELEASE.of(0.5).at("60m"));

    assertThat(shop.play("5m").good()).isGreaterThan(99.9);
  }

  @Test
  @Tag("slow")
  void afterASmallerPoolTheCountDoesNotReturnToOneThatHasFailed() {
    service.workers(20, 1).queue(0);
    Run shop = scenario.start();
    int failed = shop.play("1h").lastCount();
    shop.play("6m", SMALLER_POOL.of(0.6));

    Timeline after = shop.play("54m");

    assertThat(after.counts()).as("%s", after).allMatch(count -> count > failed);
    assertThat(after.good()).isGreaterThan(99.7);
    assertThat(after.trials()).as("%s", after).isLessThanOrEqualTo(1);
    Timeline later = shop.play("90m");
    assertThat(later.trials()).as("%s", later).isZero();
    assertThat(later.good()).isGreaterThan(99.8);
  }

  @Test
  @Tag("slow")
  void aHarmThatEndsBeforeTheReplicasComeTakesNoCapacity() {
    service.queue(4);
    Run shop = scenario.startup(180).start();
    double before = shop.play("3h").capacity();

    assertThat(shop.play("10m", SMALLER_POOL.of(0.5).lasting("30s")).capacity())
        .isCloseTo(before, withinPercentage(5));
  }

  /** 30 % of the requests fail in five of the 30 minutes. */
  @ParameterizedTest
  @CsvSource({"5, 0, 40", "5, 13, 40", "15, 0, 40", "5, 13, 20"})
  @Tag("slow")
  void samplesThatComeLateHideNoLoss(int scrapeSeconds, int offsetSeconds, int lateSeconds) {
    Timeline all =
        scenario
            .scrapes(scrapeSeconds, offsetSeconds)
            .with(
                LATE_SCRAPES.of(lateSeconds).at("10m"),
                FAILING_DEPENDENCY.of(0.3).at("20m").lasting("5m"))
            .start()
            .play("30m");

    assertThat(100 - all.slo().served()).isBetween(4.5, 6.0);
  }

  @Test
  void aRateLimiterThatHasEndedExplainsNoRefusalsInAGap() {
    service.queue(4).sheds(true);
    Timeline all =
        scenario
            .with(
                RATE_LIMITED.of(100).at("10m").lasting("5m"),
                PROMETHEUS_AWAY.of(1).at("20m").lasting("15m"),
                SMALLER_POOL.of(0.5).at("22m").lasting("10m"))
            .start()
            .play("50m");

    assertThat(100 - all.slo().served()).as("%s", all).isGreaterThan(0.9 * (100 - all.good()));
  }

  @Test
  @Tag("slow")
  void aLoadTestOnACachedPageTeachesNothing() {
    Run shop = scenario.start();
    double before = shop.play("1h").capacity();

    assertThat(shop.play("1h", FREE_REQUESTS.of(400).lasting("1h")).capacity())
        .isCloseTo(before, withinPercentage(5));
    assertThat(shop.play("20m").good()).isGreaterThan(99.9);
  }

  /** The tutorial's replicas serve 10 requests/s, and one of them gets 30. */
  @Test
  void aStartInAnOverloadLearnsWhatTheReplicasAnswerAndBooksTheLosses() {
    service.workers(2, 0.2).queue(6).workVaries(0.4);
    Timeline all =
        scenario
            .load(second -> 30)
            .limits(1, 10)
            .startup(15)
            .history("1m")
            .earlierCount(1)
            .start()
            .play("8m");

    assertThat(all.capacity()).as("%s", all).isBetween(6.5, 10.5);
    assertThat(all.slo().measured().orElseThrow().lost())
        .isCloseTo(100 - all.good(), withinPercentage(20));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5, 1})
  @Tag("slow")
  void aStartInAnOutageKeepsTheCount(double failing) {
    service.failsFast();
    Run shop =
        scenario.earlierCount(10).with(new Event(FAILING_DEPENDENCY, failing, -60, 1860)).start();

    assertThat(shop.play("30m").lastCount()).isBetween(9, 12);
    assertThat(shop.play("30m").good()).isGreaterThan(99.9);
  }

  /** The whole load needs 25 replicas. */
  @Test
  void aStandbyThatGetsAllTrafficKeepsNoMultipleOfItsNeed() {
    Run standby = scenario.load(second -> 8).limits(4, 200).loadTested().start();
    standby.play("30m");

    Timeline all = standby.play("20m", SURGE.of(40));

    assertThat(all.lastDecision().reason()).contains("the error budget is spent");
    assertThat(all.lastCount()).as("%s", all).isBetween(25, 49);
    assertThat(standby.play("30m").lastCount()).isBetween(25, 37);
  }

  @ParameterizedTest
  @EnumSource(names = {"ROLLOUT", "REPLICA_CRASH"})
  @Tag("slow")
  void theLossesOfARolloutOrACrashRaiseTheMargin(Fault fault) {
    service.warmUp(90);
    Run shop = scenario.loadTested().start();
    shop.play("1h");
    shop.play("70m", fault.of(fault == ROLLOUT ? 45 : 4).lasting("195s"));

    Timeline later = shop.play("20m");

    assertThat(
            later
                .lastDecision()
                .problem()
                .orElseThrow()
                .terms()
                .headroom()
                .orElseThrow()
                .leastRoom())
        .isGreaterThan(105);
    assertThat(later.counts()).as("%s", later).allMatch(count -> count * later.capacity() > 105);
  }

  @Test
  @Tag("slow")
  void theSlownessOfARolloutThatTheCallerTellsOfBuysNoReplica() {
    service.warmUp(90).queue(ServiceProfile.UNBOUNDED).timeout(600);
    scenario.limits(10, 100);
    Timeline untold = scenario.with(ROLLOUT.of(45).at("1h").lasting("5m")).start().play("70m");
    Timeline told = scenario.onKubernetes().start().play("70m");

    assertThat(untold.reasons()).anyMatch(reason -> reason.contains("trying whether"));
    assertThat(told.reasons()).noneMatch(reason -> reason.contains("trying whether"));
  }

  @Test
  void withTheEngineHybridASlowerReleaseIsServedWithinMinutes() {
    Run shop = scenario.hybrid().start();
    shop.play("35m", RELEASE.of(0.5).at("30m"));

    Timeline after = shop.play("20m");

    assertThat(after.lastDecision().route().engine()).isEqualTo("hybrid");
    assertThat(after.good()).as("%s", after).isGreaterThan(99.9);
  }
}
