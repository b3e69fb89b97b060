package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.FAILOVER;
import static io.productify.optimizer.simulation.fault.Fault.FREE_REQUESTS;
import static io.productify.optimizer.simulation.fault.Fault.OPTIMIZER_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.PROMETHEUS_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_SOLVER;
import static io.productify.optimizer.simulation.fault.Fault.STORE_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary events that must do no lasting harm. 100 requests/s need seven or eight replicas. */
class LastingHarmTest {

  @Test
  @Tag("slow")
  void answersFromACacheLeaveNoOutageBehind() {
    Run shop = new Scenario().with(FREE_REQUESTS.of(600).at("1h").lasting("3h")).start();
    shop.play("4h");

    Timeline after = shop.play("4h");

    assertThat(after.lost()).as("%s", after).isLessThan(100 * (60 + 120));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.02, 0.5})
  @Tag("slow")
  void aTrialThatGetsNoReplicaEnds(double failing) {
    Run shop = new Scenario().limits(2, 8).loadTested().start();
    shop.play("1h");

    Timeline night = shop.play("80m", FAILING_DEPENDENCY.of(failing), SURGE.of(0.2).at("20m"));

    assertThat(night.lastCount()).as("%s", night).isLessThanOrEqualTo(4);
    assertThat(night.good()).isGreaterThan(99.9);
  }

  @Test
  @Tag("slow")
  void aTrialWithoutTrafficEndsAlsoAfterARestart() {
    Run shop = new Scenario().start();
    shop.play("1h");

    Timeline idle =
        shop.play(
            "1h",
            FAILING_DEPENDENCY.of(1).lasting("2m"),
            SURGE.of(0).at("30s"),
            RESTART.once().at("3m"));

    assertThat(idle.reasons()).anyMatch(reason -> reason.contains("trying whether"));
    assertThat(idle.lastCount()).as("%s", idle).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource(names = {"FAILOVER", "OPTIMIZER_CRASH"})
  @Tag("slow")
  void aTakeoverInventsNoLoadTest(Fault takeover) {
    Run shop = new Scenario().service(new ServiceProfile().queue(2)).load(second -> 300).start();
    double before = shop.play("3h55m", SURGE.of(0.35).at("3h45m")).capacity();

    Timeline after = shop.play("15m", takeover.once());

    assertThat(after.capacity()).as("%s", after).isCloseTo(before, withinPercentage(5));
  }

  @Test
  @Tag("slow")
  void anOptimizerThatStartsWithoutTheStoreOverwritesNothing() {
    Run shop = new Scenario().limits(5, 100).start();
    double learned = shop.play("2h", SURGE.of(0.1).at("100m")).capacity();

    shop.play("3m", STORE_AWAY.lasting("2m"), PROMETHEUS_AWAY.lasting("15s"), FAILOVER.once());

    assertThat(shop.play("1m").capacity()).isCloseTo(learned, withinPercentage(3));
    assertThat(shop.play("1m", OPTIMIZER_CRASH.once()).capacity())
        .isCloseTo(learned, withinPercentage(3));
  }

  /** One of these requests gets the verdict of the trial. */
  @ParameterizedTest
  @ValueSource(strings = {"90s", "120s", "150s", "180s"})
  @Tag("slow")
  void aLateRequestBooksNothingTwice(String late) {
    Run shop = new Scenario().start();
    shop.play("10m");

    SloStatus slo =
        shop.play("10m", RELEASE.of(0.4), SLOW_SOLVER.of(3).at(late).lasting("30s")).slo();

    assertThat(slo.measured().orElseThrow().lost())
        .isPositive()
        .isLessThanOrEqualTo(100 - slo.served());
  }

  @ParameterizedTest
  @CsvSource({
    "FAILOVER, 0s",
    "OPTIMIZER_CRASH, 0s",
    "OPTIMIZER_CRASH, 3h",
    "RESTART, 20m",
    "PROMETHEUS_AWAY, 90m"
  })
  @Tag("slow")
  void theBudgetIsCompletedFromPrometheus(Fault fault, String length) {
    Run shop =
        new Scenario()
            .with(
                FAILING_DEPENDENCY.of(0.5).at("10m").lasting("15m"),
                fault.lasting(length).at("20m"))
            .start();

    Timeline all = shop.play(length + "35m");

    assertThat(all.slo().windowRequests())
        .isCloseTo(all.total(step -> step.traffic().counted().requests()), withinPercentage(3));
    assertThat(all.slo().windowRequests() * (1 - all.slo().served() / 100))
        .isCloseTo(all.total(step -> step.traffic().counted().failed()), withinPercentage(3));
  }

  @Test
  void aVersionWithOneMoreHeadroomRuleKeepsTheErrorBudget() {
    Run shop = new Scenario().with(FAILING_DEPENDENCY.of(0.5).at("10m").lasting("5m")).start();
    double served = shop.play("30m").slo().served();
    shop.installation().saveAll();
    shop.installation()
        .store()
        .edit(
            shop.installation().target(),
            text -> text.replaceFirst("headroom.rule.hour_100 .*\n", ""));

    assertThat(shop.play("30s", OPTIMIZER_CRASH.once()).slo().served())
        .isCloseTo(served, within(0.3));
  }

  @Test
  void twoInstancesInTurnServeAndBookAsOneDoes() {
    Scenario scenario =
        new Scenario()
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 12)
            .with(RELEASE.of(0.4).at("20m"));
    Timeline one = scenario.start().play("40m");
    IntStream.range(1, 80).forEach(plan -> scenario.with(FAILOVER.once().at(30 * plan + "s")));

    Timeline two = scenario.start().play("40m");

    assertThat(two.good()).isCloseTo(one.good(), within(0.2));
    assertThat(two.slo().windowRequests())
        .isCloseTo(one.slo().windowRequests(), withinPercentage(1));
    assertThat(two.slo().measured().orElseThrow().lost())
        .isCloseTo(100 - two.good(), withinPercentage(15));
  }

  @Test
  @Tag("slow")
  void aDependencyThatRecoversRestoresTheCapacityAtOnce() {
    Run shop = new Scenario().loadTested().start();
    double before = shop.play("1h").capacity();

    assertThat(shop.play("30m", SLOW_DEPENDENCY.of(0.25).lasting("30m")).capacity())
        .isCloseTo(before / 2, withinPercentage(15));
    assertThat(shop.play("5m").capacity()).isCloseTo(before, withinPercentage(15));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.2, 1})
  @Tag("slow")
  void aSlowdownThatHoldsNoWorkerBuysOnlyATrialAndItsEndCausesNoOutage(double seconds) {
    ServiceProfile service = new ServiceProfile();
    Run shop = new Scenario().service(service).start();
    double usual = shop.play("2h").replicaHours();

    service.awaits(seconds);
    Timeline slow = shop.play("2h");
    service.awaits(0);

    assertThat(slow.replicaHours()).as("%s", slow).isLessThan(1.1 * usual);
    assertThat(shop.play("3h").good()).isGreaterThan(99.9);
  }

  /** Those of two minutes end just as the replicas of a trial come. */
  @ParameterizedTest
  @CsvSource({
    "FAILING_DEPENDENCY, 0.2, 1m",
    "FAILING_DEPENDENCY, 0.2, 2m",
    "FAILING_DEPENDENCY, 0.01, 2m",
    "SLOW_DEPENDENCY, 1, 2m"
  })
  @Tag("slow")
  void coincidencesDoNotAddUp(Fault fault, double amount, String length) {
    Scenario scenario = new Scenario().loadTested();
    double usual = scenario.start().play("6h").capacity();
    IntStream.range(0, 17)
        .forEach(i -> scenario.with(fault.of(amount).at(60 + 17 * i + "m").lasting(length)));

    Run shop = scenario.start();
    Timeline flapping = shop.play("6h");

    // Each stall truly needs 31 replicas, so it leaves a limit.
    assertThat(flapping.replicaHours())
        .as("%s", flapping)
        .isLessThan(6 * 8 * (fault == SLOW_DEPENDENCY ? 4 : 2));
    assertThat(shop.play("1h").capacity())
        .isGreaterThan(usual * (fault == SLOW_DEPENDENCY ? 0.25 : 0.85));
  }

  @ParameterizedTest
  @CsvSource({"true, 1m, 35", "true, 2m, 60", "false, 1m, 60", "false, 3m, 35"})
  @Tag("slow")
  void twoStallsOfADependencyLeaveTheCapacity(boolean stated, String length, int minutesApart) {
    Run shop = (stated ? new Scenario().loadTested() : new Scenario()).start();
    double before = shop.play("130m").capacity();

    for (int minutes : List.of(minutesApart, 90)) {
      assertThat(shop.play(minutes + "m", SLOW_DEPENDENCY.of(1).lasting(length)).lost())
          .isPositive();
    }

    assertThat(shop.play("1m").capacity()).isCloseTo(before, withinPercentage(5));
  }

  @ParameterizedTest
  @CsvSource({"false, 15, 30", "true, 3, 3"})
  @Tag("slow")
  void aSurgeIsAnsweredInOneOrderWithinATypedRamp(boolean typed, int least, int most) {
    Run shop =
        (typed ? new Scenario().policy(Parameter.MAX_SCALE_UP, 3) : new Scenario())
            .with(SURGE.of(4).at("1h"))
            .loadTested()
            .start();
    shop.play("1h");

    assertThat(Stream.generate(shop::step).limit(4).mapToInt(Step::change).max().orElseThrow())
        .isBetween(least, most);
  }

  @Test
  @Tag("slow")
  void steadyErrorsKeepNoServiceAtAMaximumThatLeavesATrialNoRoom() {
    Run shop =
        new Scenario()
            .limits(2, 11)
            .with(FAILING_DEPENDENCY.of(0.02).at("30m"))
            .loadTested()
            .start();
    shop.play("1h");

    assertThat(shop.play("1h").counts()).allMatch(count -> count <= 9);
  }

  /**
   * Requests then fail without waiting, so only a second look tells it from a failing dependency.
   */
  @Test
  @Tag("slow")
  void aSmallerPoolIsLearnedAlsoAfterABlip() {
    ServiceProfile service = new ServiceProfile().workers(20, 1).queue(0);
    Run shop = new Scenario().service(service).loadTested().start();
    double before =
        shop.play("2h", FAILING_DEPENDENCY.of(0.5).at("110m").lasting("30s")).capacity();

    service.workers(10, 1);
    shop.play("1h");

    Timeline later = shop.play("4h");
    assertThat(later.good()).as("%s", later).isGreaterThan(99.8);
    assertThat(later.capacity()).isLessThan(0.6 * before);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.4, 0.9})
  @Tag("slow")
  void requestsThatFailWithoutWorkProveNoCapacity(double share) {
    Run shop = new Scenario().service(new ServiceProfile().failsFast()).start();
    double before = shop.play("1h").capacity();

    assertThat(shop.play("4h", FAILING_DEPENDENCY.of(share).lasting("4h")).capacity())
        .isCloseTo(before, withinPercentage(5));
    assertThat(shop.play("1h").good()).isGreaterThan(99.9);
  }

  @Test
  @Tag("slow")
  void aSavedCapacityThatIsFarTooLowIsOnlyAStartingPoint() {
    Run shop = new Scenario().earlierCount(60).loadTested().start();
    shop.installation()
        .store()
        .edit(
            shop.installation().target(), none -> "replica.highest_rate 1.8\nreplica.recalled 1\n");

    assertThat(shop.play("30s").lastDecision().capacity().orElseThrow().evidence().provenRate())
        .isCloseTo(1.8, within(0.01));
    assertThat(shop.play("2h").lastCount()).isBetween(7, 9);
  }
}
