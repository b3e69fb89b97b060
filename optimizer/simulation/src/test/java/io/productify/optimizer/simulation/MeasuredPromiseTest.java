package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.OPTIMIZER_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ReplicaKind;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A policy of two lines, for 100 requests/s on ten replicas that serve 16 when saturated. */
class MeasuredPromiseTest {

  private final Scenario scenario = new Scenario().earlierCount(10);

  @Test
  @Tag("slow")
  void aRateThatNoReplicaHasHadIsCalledAnEstimate() {
    Run run =
        new Scenario()
            .earlierCount(10)
            .load(second -> second < -3600 ? 100 : 50)
            .history("1d")
            .start();

    assertThat(run.play("1m").lastDecision().reason()).contains("(estimated, and may be more: ");
  }

  @Test
  void beginsWithTheRunningReplicasAndNeedsNoSeriesOfNomad() {
    Run run = scenario.onKubernetes().start();
    Timeline first = run.play("15s");

    assertThat(run.play("3m").lastDecision().reason())
        .contains("requests/s each (learned, and may be more: ", "ms unloaded, since 5 Jan 00:0");
    assertThat(first.lastCount()).isBetween(10, 11);
    assertThat(first.lastDecision().reason())
        .contains("requests/s each (a guess, until replicas have served well");
  }

  @Test
  void aDeadDatabaseSpendsTheBudgetAndBuysNoReplica() {
    Run shop = scenario.policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 14).start();
    int before = shop.play("10m").lastCount();

    Timeline outage = shop.play("10m", FAILING_DEPENDENCY.of(0.5));

    assertThat(outage.reasons())
        .anyMatch(reason -> reason.contains("% of the requests fail: trying whether"));
    assertThat(outage.lastCount()).isCloseTo(before, within(1));
    assertThat(outage.lastDecision().reason())
        .contains("scaling cannot restore the SLO")
        .doesNotContain("estimated");
    assertThat(outage.slo().measured().orElseThrow().lost()).isLessThan(0.01);
    assertThat(outage.slo().served()).isCloseTo(75, within(1.0));
  }

  @Test
  void aVerdictCoversNoOtherFailureThanTheOneThatWasTried() {
    Run shop = scenario.with(FAILING_DEPENDENCY.of(0.03).at("5m")).start();
    assertThat(shop.play("15m").lastDecision().reason()).contains("more replicas did not help");

    assertThat(shop.play("1m", RELEASE.of(0.4)).lastDecision().reason()).contains("trying whether");
    shop.play("5m");
    assertThat(shop.play("20m").good()).isGreaterThan(99);
  }

  @ParameterizedTest
  @CsvSource({"RELEASE, 0.5, until the release at 00:2", "SLOW_DEPENDENCY, 0.25, until 00:2"})
  void aLowerCapacityNamesAReleaseOnlyIfReplicasWereReplaced(
      Fault fault, double amount, String words) {
    Timeline all = scenario.with(fault.of(amount).at("21m")).start().play("30m");

    assertThat(all.lastDecision().reason()).contains("and may be more: ", words);
    assertThat(all.slo().measured().orElseThrow().lost())
        .isCloseTo(100 - all.good(), withinPercentage(10));
  }

  @Test
  void aTrialGoesOnAfterACrash() {
    Run shop = scenario.with(RELEASE.of(0.5).at("15m")).start();
    int tried = shop.play("16m").lastCount();

    Timeline after = shop.play("15s", OPTIMIZER_CRASH.once());

    assertThat(after.lastDecision().reason()).contains("trying whether");
    assertThat(after.lastCount()).isGreaterThanOrEqualTo(tried);
  }

  @Test
  void theStartupTimeIsLearnedUnlessItIsTyped() {
    scenario.startup(90).with(SURGE.of(1.3).at("5m"));
    assertThat(scenario.start().play("10m").lastDecision().parameters().startupDelaySteps())
        .isBetween(6, 7);

    scenario.policy(Parameter.STARTUP_DELAY, 4);
    assertThat(scenario.start().play("10m").lastDecision().parameters().startupDelaySteps())
        .isEqualTo(4);
  }

  @Test
  void aKeyKeepsTheTypedCapacityAndStillCountsTheErrors() {
    Timeline all =
        scenario
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 16)
            .policy(Parameter.LEARN_CAPACITY, false)
            .with(RELEASE.of(0.4))
            .start()
            .play("5m");

    assertThat(all.lastDecision().loadProblem().orElseThrow().replica().requestsPerSecond())
        .isCloseTo(16, within(1e-9));
    assertThat(all.slo().served()).isLessThan(99);
  }

  @Test
  @Tag("slow")
  void aQuietServiceIsSavedAtLeastHourlyAndNotWithEveryPlan() {
    Run shop =
        scenario.limits(10, 10).policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 16).start();
    LongSupplier version =
        () -> shop.installation().store().document(shop.installation().target()).version();
    shop.play("10m");
    long before = version.getAsLong();

    shop.play("2h");

    // There are 240 plans, and each of the first few lost requests is saved too.
    assertThat(version.getAsLong() - before).isBetween(2L, 20L);
  }

  @Test
  void aLatencyWithoutAHistogramIsRefused() {
    Run shop = scenario.coarse(ReplicaKind.SHEDDING).policy(Parameter.LATENCY_MS, 200).start();

    assertThatThrownBy(shop::step).hasCauseInstanceOf(Objectives.MissingHistogramException.class);
  }
}
