package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.LOST_SCRAPES;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SHARED_LIMIT;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.BrokerProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers of 16 items per second, under 100 items per second: 6.25 of them are busy. */
class QueueTest {

  private static Run settled(Scenario scenario) {
    Run run = scenario.start();
    run.play("1h");
    return run;
  }

  private static Scenario queue(String maxWait) {
    return new Scenario().queue(maxWait).limits(1, 100);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 25})
  @Tag("slow")
  void theCapacityIsLearnedFromAnyCount(int first) {
    Timeline hour = settled(queue("2m").history("2m").earlierCount(first)).play("30m");

    assertThat(hour.good()).as("%s", hour).isEqualTo(100);
    assertThat(hour.replicaHours()).as("%s", hour).isLessThan(0.5 * 7.5);
    assertThat(hour.reasons())
        .anyMatch(reason ->
            reason.matches(
                ".* items/s arrive, backlog \\d+, the oldest waits \\d+ s: \\d workers of 1[56]\\.\\d items/s \\(learned from a backlog\\).*done within 120 s.*"));
  }

  /** The busy hours have proven 12.5 items per second, and the present shows only a tenth. */
  @Test
  void theFirstCapacityIsThatOfTheHistory() {
    Timeline first =
        queue("2m")
            .load(second -> second < -3600 ? 100 : 10)
            .history("25h")
            .earlierCount(8)
            .start()
            .play("5m");

    assertThat(first.lastCount()).as("%s", first).isLessThanOrEqualTo(2);
    assertThat(first.good()).isEqualTo(100);
  }

  @Test
  @Tag("slow")
  void aLongPromiseRidesOutAShortPeakAndAShortOneDoesNot() {
    Timeline patient = settled(queue("10m").limits(8, 100)).play("15m", SURGE.of(3).lasting("1m"));
    Timeline hurried = settled(queue("1m").limits(8, 100)).play("15m", SURGE.of(3).lasting("1m"));

    assertThat(patient.counts()).as("%s", patient).containsOnly(8);
    assertThat(patient.good()).isEqualTo(100);
    assertThat(Collections.max(hurried.counts())).isGreaterThan(12);
  }

  @Test
  @Tag("slow")
  void aLastingSurgeIsDoneInTime() {
    Timeline surge = settled(queue("3m")).play("30m", SURGE.of(5).lasting("15m"));

    assertThat(surge.good()).as("%s", surge).isEqualTo(100);
    assertThat(surge.lastCount()).isLessThan(10);
  }

  @Test
  @Tag("slow")
  void aSlowerReleaseGetsMoreWorkersAndAFasterOneFewer() {
    Run run = settled(queue("3m"));

    Timeline slower = run.play("30m", RELEASE.of(0.5).lasting("30m"));
    Timeline faster = run.play("1h");

    assertThat(slower.good()).as("%s", slower).isEqualTo(100);
    assertThat(faster.lastCount()).as("%s", faster).isLessThan(9);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60})
  @Tag("slow")
  void workersThatADatabaseMakesUselessGoAgain(int limit) {
    Run run = settled(queue("2m"));

    Timeline limited = run.play("25m", SHARED_LIMIT.of(limit).lasting("25m"));
    Timeline after = run.play("15m");

    assertThat(Collections.max(limited.counts())).as("%s", limited).isLessThanOrEqualTo(16);
    assertThat(limited.replicaHours()).as("%s", limited).isLessThan(9 * 25 / 60.0);
    assertThat(limited.reasons()).anyMatch(reason -> reason.contains("more workers did not help"));
    assertThat(after.lastDecision().queue().orElseThrow().waitSeconds())
        .as("%s", after)
        .isLessThan(120);
  }

  @Test
  void theLateShareIsThatOfTheItemsAlsoThroughARestartAndLostScrapes() {
    Timeline all =
        queue("2m")
            .limits(1, 10)
            .start()
            .play(
                "1h",
                SURGE.of(3).at("20m").lasting("5m"),
                RESTART.lasting("3m").at("24m"),
                LOST_SCRAPES.lasting("1m").at("30m"));

    assertThat(all.good()).isLessThan(90);
    assertThat(100 - all.slo().served()).isCloseTo(100 - all.good(), withinPercentage(5));
  }

  @Test
  @Tag("slow")
  void countsDivideThePartitionsAndSeldomChange() {
    Run run =
        settled(
            queue("3m")
                .broker(new BrokerProfile().partitions(12))
                .load(second -> 70)
                .earlierCount(12));

    Timeline steady = run.play("30m");
    Timeline surge = run.play("20m", SURGE.of(4).lasting("10m"));

    assertThat(steady.counts()).as("%s", steady).isSubsetOf(4, 6);
    assertThat(steady.total(step -> step.change() == 0 ? 0 : 1.0 / step.seconds())).isLessThan(3);
    assertThat(surge.counts()).as("%s", surge).isSubsetOf(4, 6, 12);
    assertThat(surge.reasons()).anyMatch(reason -> reason.contains("one for each partition"));
  }

  @ParameterizedTest
  @CsvSource({"5m, 0, no item for 15 minutes", "1m, 1, one stays in an idle queue"})
  @Tag("slow")
  void anIdleQueueHasNoWorkerIfTheNextOneStartsInTime(String maxWait, int workers, String reason) {
    Run run =
        queue(maxWait)
            .limits(0, 100)
            .policy(Parameter.STARTUP_DELAY, "1m")
            .load(second -> second > 600 && second < 3600 ? 0 : 5)
            .start();

    Timeline idle = run.play("1h");
    Timeline woken = run.play("10m");

    assertThat(idle.lastCount()).as("%s", idle).isEqualTo(workers);
    assertThat(idle.lastDecision().reason()).contains(reason);
    assertThat(woken.good()).as("%s", woken).isEqualTo(100);
  }

  @Test
  void aBatchIsWorkedOffWithoutAnyKnownCapacity() {
    Timeline batch =
        queue("10m")
            .limits(0, 100)
            .load(second -> second / 15 == 80 ? 5000 : 0)
            .start()
            .play("40m");

    assertThat(batch.good()).as("%s", batch).isEqualTo(100);
    assertThat(batch.replicaHours()).as("%s", batch).isLessThan(2 * 75_000 / 16.0 / 3600);
  }

  @Test
  @Tag("slow")
  void itemsOfMinutesAreNoBacklog() {
    Run run =
        settled(
            queue("15m")
                .service(new ServiceProfile().workers(1, 120))
                .load(second -> 0.1)
                .earlierCount(20)
                .history("1h"));

    Timeline hours = run.play("2h");

    assertThat(hours.good()).as("%s", hours).isGreaterThan(99);
    assertThat(hours.replicaHours()).as("%s", hours).isLessThan(2 * 12 * 1.4);
  }

  @Test
  @Tag("slow")
  void itemsThatBecomeSlowerDuringATrialStillGetTheirWorkers() {
    Timeline slower =
        settled(queue("2m")).play("12m", RELEASE.of(0.5), RELEASE.of(0.25).at("100s"));

    assertThat(Collections.max(slower.counts())).as("%s", slower).isGreaterThanOrEqualTo(25);
    assertThat(slower.lastDecision().queue().orElseThrow().waitSeconds()).isLessThan(60);
  }

  @Test
  @Tag("slow")
  void noWorkerGoesWhileAllAreBusy() {
    Run run = settled(queue("10m"));
    int busy =
        run.play("10m", SURGE.of(3).lasting("10m")).lastDecision().request().counts().current();

    Timeline draining = run.play("4m", SURGE.of(0));

    assertThat(draining.counts()).as("%s", draining).allMatch(count -> count >= busy);
    assertThat(draining.reasons())
        .anyMatch(reason -> reason.contains("that many may hold an unfinished item"));
  }
}
