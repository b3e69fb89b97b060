package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * 100 requests/s need seven or eight replicas, and 20 run at first. The policy states 90 % of a
 * full replica.
 */
class ProbingTest {

  private static final String PROBE = "to test whether";

  private final ServiceProfile service = new ServiceProfile();
  private final Scenario scenario = new Scenario().service(service).earlierCount(20).loadTested();

  private static long changes(Timeline timeline) {
    List<Integer> counts = timeline.counts();
    return IntStream.range(1, counts.size())
        .filter(i -> !counts.get(i).equals(counts.get(i - 1)))
        .count();
  }

  @Test
  @Tag("slow")
  void itStopsAtTheKneeBeforeRequestsFailAndThenRests() {
    Run shop = scenario.start();
    Timeline first = shop.play("4h");

    assertThat(first.reasons()).anyMatch(reason -> reason.contains(PROBE));
    assertThat(first.good()).isGreaterThan(99.995);
    assertThat(first.capacity() / service.throughput()).isBetween(0.8, 0.95);
    Timeline night = shop.play("8h");
    assertThat(changes(night)).as("%s", night).isLessThanOrEqualTo(8);
  }

  @Test
  @Tag("slow")
  void anEventLoopWhoseRequestsMostlyWaitElsewhereShrinksToo() {
    service.workers(1, 0.03).awaits(0.08).queue(ServiceProfile.UNBOUNDED);
    Timeline all = scenario.load(second -> 48).earlierCount(12).start().play("1h");

    assertThat(all.lastCount()).as("%s", all).isLessThanOrEqualTo(4);
    assertThat(all.lost()).isZero();
  }

  @Test
  @Tag("slow")
  void aSourceThatHidesTheWaitingKeepsThePromise() {
    service.hidesWaiting();
    Timeline all = scenario.start().play("8h");

    assertThat(all.good()).as("%s", all).isGreaterThan(99.9);
    assertThat(all.lastCount()).isBetween(7, 9);
  }

  @Test
  @Tag("slow")
  void aPoolWithoutAQueueKeepsThePromise() {
    service.workers(10, 0.25).queue(0);
    Timeline all = scenario.start().play("8h");

    assertThat(all.good()).as("%s", all).isGreaterThan(99.9);
    assertThat(all.lastCount()).isBetween(5, 7);
  }

  @Test
  void errorsAtEachStopDoNotEndIt() {
    service.dropsAtStop(3);
    Timeline all = scenario.start().play("1h");

    assertThat(all.reasons()).noneMatch(reason -> reason.contains("trying whether"));
    assertThat(all.lastCount()).as("%s", all).isLessThanOrEqualTo(9);
  }

  @Test
  @Tag("slow")
  void itEndsInTimeForAForecastRise() {
    Timeline all =
        scenario
            .earlierCount(12)
            .load(second -> Math.floorMod(second - 480, 86_400) < 7200 ? 60 : 20)
            .history("73h")
            .policy(Parameter.MAX_SCALE_DOWN, 10)
            .start()
            .play("12m");

    assertThat(all.counts().subList(7 * 4, 9 * 4)).as("%s", all).allMatch(count -> count >= 12);
    assertThat(all.lost()).isZero();
  }

  @Test
  void thereIsNoneInDoubt() {
    assertThat(scenario.proxies(2).with(Fault.LOST_SCRAPES.of(1)).start().play("5m").reasons())
        .isNotEmpty()
        .noneMatch(reason -> reason.contains(PROBE));
  }

  @Test
  @Tag("slow")
  void noneTakesTheMarginOfASpentBudgetOnceTheKneeIsKnown() {
    Run shop = scenario.with(SURGE.of(6).at("2h").lasting("5m")).start();
    shop.play("130m");

    Timeline spent = shop.play("2h");

    assertThat(spent.reasons()).allMatch(reason -> reason.contains("budget is spent"));
    assertThat(spent.counts())
        .as("%s", spent)
        .allMatch(count -> count * service.throughput() > 125);
  }

  @ParameterizedTest
  @CsvSource({"0, 10", "2, 12", "50%, 15", "1 %, 11"})
  @Tag("slow")
  void spareReplicasComeOnTopOfThePlan(String spare, int count) {
    Timeline all =
        scenario
            .coarse(ReplicaKind.IDEAL)
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 11.5)
            .policy(Parameter.LEARN_CAPACITY, false)
            .policy(Parameter.SPARE_REPLICAS, spare)
            .start()
            .play("30m");

    assertThat(all.lastCount()).as("%s", all).isEqualTo(count);
    assertThat(all.lastDecision().reason().contains((count - 10) + " are spare_replicas"))
        .isEqualTo(count > 10);
    assertThat(all.reasons()).noneMatch(reason -> reason.contains(PROBE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "1.5", "NaN%", "-5%", "%", "1000000", "two"})
  void otherSpareReplicasAreRefused(String spare) {
    assertThatThrownBy(() -> Parameter.SPARE_REPLICAS.accept(spare))
        .hasMessageContainingAll("or a percentage such as 50%", "was " + spare);
  }

  @Test
  @Tag("slow")
  void itLeavesTheSpareReplicas() {
    Timeline all = scenario.policy(Parameter.SPARE_REPLICAS, 2).start().play("3h");

    assertThat(Collections.min(all.counts())).as("%s", all).isBetween(7 + 2, 12);
    assertThat(all.lastCount()).as("%s", all).isLessThanOrEqualTo(13);
  }
}
