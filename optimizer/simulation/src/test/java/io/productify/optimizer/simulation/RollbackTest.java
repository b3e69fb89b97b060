package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.FAILOVER;
import static io.productify.optimizer.simulation.fault.Fault.OPTIMIZER_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.REFUSED_ORDERS;
import static io.productify.optimizer.simulation.fault.Fault.STORE_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The capacity is configured, and used without tests. 100 requests/s need seven replicas. */
class RollbackTest {

  private static final String ROLLED_BACK = "last served well";

  /** Twelve replicas have served for ten minutes when the optimizer's orders first count. */
  private static Scenario typed(double capacity) {
    return new Scenario()
        .earlierCount(12)
        .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, capacity)
        .policy(Parameter.LEARN_CAPACITY, false)
        .with(REFUSED_ORDERS.lasting("10m"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, ServiceProfile.UNBOUNDED})
  void theCountBeforeAHarmfulScaleDownComesBackAndStaysThroughACrash(int queue) {
    Run shop = typed(160).service(new ServiceProfile().queue(queue)).start();
    assertThat(shop.play("14m").lost()).isPositive();

    Timeline after = shop.play("7m", OPTIMIZER_CRASH.once().at("1m"));

    assertThat(after.counts()).as("%s", after).allMatch(count -> count >= 11);
    assertThat(after.good()).isGreaterThan(99.9);
    assertThat(
            Floor.highest(
                after.lastDecision().served().floors(), SafePlan.Correction.Kind.ROLLBACK))
        .isGreaterThanOrEqualTo(11);
  }

  @ParameterizedTest
  @CsvSource({"false, 10", "true, 3"})
  void itComesBackInOneOrderUnlessTheRampIsTyped(boolean typedRamp, int largestOrder) {
    Scenario scenario =
        typed(160).service(new ServiceProfile().queue(2)).policy(Parameter.MAX_SCALE_DOWN, 10);
    Run shop = (typedRamp ? scenario.policy(Parameter.MAX_SCALE_UP, 3) : scenario).start();

    assertThat(Stream.generate(shop::step).limit(60).mapToInt(Step::change).max())
        .hasValue(largestOrder);
  }

  @Test
  void itFallsWithTheLoad() {
    Run shop = typed(160).service(new ServiceProfile().queue(2)).start();
    shop.play("15m");

    assertThat(shop.play("10m", SURGE.of(0.3)).lastCount()).isBetween(4, 5);
  }

  /** At this load the restored count is just between two counts. */
  @Test
  void noiseOfTheLoadDoesNotRaiseIt() {
    Run shop = typed(160).service(new ServiceProfile().queue(2)).start();
    shop.play("17m", SURGE.of(0.6).at("15m"));

    assertThat(shop.play("10m").counts()).isSortedAccordingTo(Comparator.reverseOrder());
  }

  @Test
  @Tag("slow")
  void itStepsDownUntilRequestsFailAndThenHolds() {
    Run shop = typed(160).service(new ServiceProfile().queue(8)).start();
    shop.play("4h");

    Timeline after = shop.play("3h");

    assertThat(after.good()).as("%s", after).isGreaterThan(99);
    assertThat(after.lastCount()).isBetween(7, 9);
  }

  @Test
  void afterACoincidenceItEnds() {
    Run shop = typed(13.5).with(FAILING_DEPENDENCY.of(0.5).at("11m").lasting("2m")).start();

    assertThat(shop.play("15m").lastCount()).isEqualTo(12);
    assertThat(shop.play("30m").lastDecision().reason()).doesNotContain(ROLLED_BACK);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.1})
  void itCoversTheVeryFirstPlanAlsoBesideManySteadyErrors(double share) {
    Run shop =
        new Scenario()
            .earlierCount(12)
            .service(new ServiceProfile().alwaysFails(share))
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 160)
            .policy(Parameter.LEARN_CAPACITY, false)
            .start();
    shop.play("7m");

    assertThat(shop.play("20m").good()).isGreaterThan(99.9);
  }

  @Test
  void anOlderDocumentOfAnotherInstanceDoesNotEndIt() {
    Run shop =
        typed(160).with(STORE_AWAY.lasting("29m").at("1m"), FAILOVER.once().at("5m")).start();
    shop.play("20m");

    assertThat(shop.play("20m").good()).isGreaterThan(99.9);
  }

  @Test
  @Tag("slow")
  void repeatedFailuresOfADependencyAtNightDoNotRaiseTheCountOfTheDay() {
    Scenario scenario =
        typed(13.5).service(new ServiceProfile().retries(3)).with(SURGE.of(0.1).lasting("100m"));
    Stream.of("11m", "43m", "55m", "70m", "85m")
        .forEach(time -> scenario.with(FAILING_DEPENDENCY.of(0.9).at(time).lasting("2m")));

    Timeline all = scenario.start().play("3h");

    assertThat(all.reasons()).anyMatch(reason -> reason.contains(ROLLED_BACK));
    assertThat(
            Floor.highest(all.lastDecision().served().floors(), SafePlan.Correction.Kind.ROLLBACK))
        .as("%s", all)
        .isLessThanOrEqualTo(12);
  }

  @Test
  @Tag("slow")
  void whileManyRequestsFailNoReplicaGoes() {
    Timeline all = typed(160).with(FAILING_DEPENDENCY.of(0.3).at("7m")).start().play("2h");

    assertThat(all.counts()).as("%s", all).allMatch(count -> count >= 11);
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "0, 0.003", "0, 0.03"})
  void errorsAtEachStopAndASmallSteadyShareBringNothingBack(int dropSeconds, double share) {
    Timeline all =
        typed(13.5)
            .earlierCount(40)
            .service(new ServiceProfile().dropsAtStop(dropSeconds).alwaysFails(share))
            .start()
            .play("30m");

    assertThat(all.reasons()).noneMatch(reason -> reason.contains(ROLLED_BACK));
    assertThat(all.lastCount()).isLessThanOrEqualTo(10);
  }
}
