package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.LATE_SCRAPES;
import static io.productify.optimizer.simulation.fault.Fault.OPTIMIZER_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.RATE_LIMITED;
import static io.productify.optimizer.simulation.fault.Fault.SCAN;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Requests that end otherwise than with 200 or 5xx. 100 requests/s run on ten replicas that serve
 * 16 when saturated.
 */
class ClientsViewTest {

  private final ServiceProfile service = new ServiceProfile().alwaysFails(0);
  private final Scenario scenario = new Scenario().service(service).earlierCount(10);

  private Scenario typed() {
    return scenario.policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 14);
  }

  private static long trials(Timeline timeline) {
    List<Boolean> trying =
        timeline.reasons().stream().map(reason -> reason.contains("trying whether")).toList();
    return IntStream.range(0, trying.size())
        .filter(i -> trying.get(i) && (i == 0 || !trying.get(i - 1)))
        .count();
  }

  private static double load(Timeline timeline) {
    return timeline.lastDecision().load().orElseThrow().collected().load().latest();
  }

  private static void assertReportedAsSeen(Timeline all) {
    assertThat(all.lost()).isGreaterThan(100);
    assertThat(100 - all.slo().served())
        .as("%s", all)
        .isCloseTo(100 - all.good(), withinPercentage(10));
  }

  @ParameterizedTest
  @CsvSource({"600, 10m", "600, 0s", "20, 10m", "2, 0s", "0.3, 10m"})
  @Tag("slow")
  void aRateLimiterBuysOneTrialAndIsNoLoad(double refused, String from) {
    Timeline all =
        scenario
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 11)
            .with(RATE_LIMITED.of(refused).at(from), OPTIMIZER_CRASH.once().at("30m"))
            .start()
            .play("1h");

    assertThat(trials(all)).as("%s", all).isEqualTo(1);
    assertThat(all.counts()).as("%s", all).allMatch(count -> count <= 19);
    assertThat(all.lastCount()).isLessThanOrEqualTo(12);
    assertThat(all.slo().served()).as("%s", all).isGreaterThan(99.99);
    assertThat(load(all)).isCloseTo(100, withinPercentage(10));
    assertThat(all.lastDecision().reason()).contains("a rate limiter refuses");
  }

  @ParameterizedTest
  @ValueSource(strings = {"30s", "2m", "6m"})
  @Tag("slow")
  void itsBurstsBuyNoMore(String length) {
    IntStream.range(1, 7)
        .forEach(i ->
            scenario.with(RATE_LIMITED.of(100.0 * (1 + i % 3)).at(8 * i + "m").lasting(length)));

    Timeline all = typed().start().play("1h");

    assertThat(trials(all)).as("%s", all).isEqualTo(1);
    assertThat(all.slo().served()).isEqualTo(100);
  }

  @Test
  void itSpendsNoBudgetWhereNoTrialIsPossible() {
    assertThat(
            scenario
                .limits(10, 10)
                .with(RATE_LIMITED.of(300).at("10m"))
                .start()
                .play("30m")
                .slo()
                .served())
        .isEqualTo(100);
  }

  @Test
  void aPolicyThatKnowsItsRateLimiterNeedsNoTrial() {
    Timeline all =
        typed()
            .policy(Parameter.REFUSALS_ARE_OVERLOAD, false)
            .with(RATE_LIMITED.of(600).at("2m"))
            .start()
            .play("10m");

    assertThat(trials(all)).isZero();
    assertThat(all.slo().served()).isEqualTo(100);
  }

  @ParameterizedTest
  @CsvSource({"SURGE, 3, true", "SURGE, 3, false", "SURGE, 1.7, true", "RELEASE, 0.4, true"})
  @Tag("slow")
  void replicasThatShedGetHelpAndTheirRefusalsAreBad(Fault fault, double amount, boolean learns) {
    service.queue(4).sheds(true);
    Run shop =
        typed().policy(Parameter.LEARN_CAPACITY, learns).with(fault.of(amount).at("10m")).start();

    assertReportedAsSeen(shop.play("17m"));
    assertThat(shop.play("10m").good()).isGreaterThan(99.9);
  }

  @Test
  void atTheMaximumTheirRefusalsAreLoad() {
    service.queue(4).sheds(true);

    Timeline all = scenario.limits(10, 10).with(SURGE.of(3).at("10m")).start().play("20m");

    assertReportedAsSeen(all);
    assertThat(load(all)).isCloseTo(300, withinPercentage(10));
  }

  /** Their last few refusals a second are within the noise of the rate limiter. */
  @ParameterizedTest
  @CsvSource({"SURGE, 3", "RELEASE, 0.4"})
  @Tag("slow")
  void aRateLimiterDoesNotHideThem(Fault fault, double amount) {
    service.queue(4).sheds(true);
    Run shop =
        scenario
            .limits(11, 100)
            .with(RATE_LIMITED.of(300).at("5m"), fault.of(amount).at("20m"))
            .start();

    Timeline all = shop.play("30m");
    assertThat(100 - all.slo().served()).isCloseTo(100 - all.good(), withinPercentage(20));
    assertThat(shop.play("20m").good()).isGreaterThan(99.8);
  }

  @Test
  @Tag("slow")
  void theCapacityDoesNotRiseIntoThem() {
    service.queue(2).sheds(true);

    assertThat(scenario.load(second -> 300).earlierCount(40).start().play("3h").good())
        .isGreaterThan(99.88);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.002, 0.05})
  @Tag("slow")
  void browsersThatLeaveAreNotBadButTimeoutsBesideThemAre(double share) {
    service.queue(ServiceProfile.UNBOUNDED).clientsLeave(share);
    Timeline calm = typed().start().play("1h");
    assertThat(trials(calm)).as("%s", calm).isZero();
    assertThat(calm.slo().served()).isGreaterThan(99.99);

    assertReportedAsSeen(
        scenario.with(SLOW_DEPENDENCY.of(1).at("10m").lasting("3m")).start().play("20m"));
  }

  @ParameterizedTest
  @CsvSource({"15, 8", "30, 0", "60, 20"})
  @Tag("slow")
  void timeoutsCountAtAnyIntervalAndWithLateSamples(int interval, int late) {
    service.queue(ServiceProfile.UNBOUNDED);

    assertReportedAsSeen(
        scenario
            .scrapes(interval, 7)
            .with(LATE_SCRAPES.of(late), SURGE.of(3).at("10m"))
            .start()
            .play("30m"));
  }

  @Test
  void aScanChangesNoCount() {
    List<Integer> without = scenario.start().play("1h").counts();

    assertThat(scenario.with(SCAN.of(500).at("10m").lasting("40m")).start().play("1h").counts())
        .isEqualTo(without);
  }

  @Test
  void bucketsThatCannotTellBuyNoReplicaAndNameTheBound() {
    service.workers(8, 0.35).workVaries(0.1);

    Timeline all = scenario.history("2h").policy(Parameter.LATENCY_MS, 500).start().play("10m");

    assertThat(all.counts()).as("%s", all).allMatch(count -> count <= 11);
    assertThat(all.slo().budgetLeft()).isEqualTo(1);
    assertThat(all.lastDecision().reason()).contains("add a bound at 0.5 s, between 0.3 and 1.2");
  }

  @ParameterizedTest
  @CsvSource({"10m, true", "2h, false"})
  void theReasonSaysIfTheHistoryToldNoCapacity(String history, boolean said) {
    assertThat(
            scenario
                .onKubernetes()
                .history(history)
                .start()
                .play("1m")
                .lastDecision()
                .reason()
                .contains("the history does not show"))
        .isEqualTo(said);
  }

  @Test
  void refusalsFromBeforeTheFirstPlanAreNotBooked() {
    service.queue(4).sheds(true);

    assertReportedAsSeen(scenario.earlierCount(5).start().play("10m"));
  }
}
