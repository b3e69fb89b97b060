package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plan is the minimum of an HPA. */
class AssistTest {

  private static AssistedHpa hpa(Run run) {
    return (AssistedHpa) run.agent().autoscaler();
  }

  private static Scenario onKubernetes() {
    return new Scenario().onKubernetes().load(second -> 40);
  }

  @Test
  void whileTheOptimizerIsAwayTheHpaAnswersABurstAndGivesItsReplicasUp() {
    Run shop = onKubernetes().assisting(0.7).start();
    int usual = shop.play("20m").lastCount();

    Timeline burst =
        shop.play(
            "30m",
            Fault.PROMETHEUS_AWAY.once().at("0s").lasting("30m"),
            Fault.SURGE.of(3).at("1m").lasting("10m"));

    assertThat(Collections.max(burst.counts())).isGreaterThan(2 * usual);
    assertThat(burst.lastCount()).as("%s", burst).isLessThanOrEqualTo(usual + 2);
  }

  /** Less than a day of CPU is a doubt, in which a plan that is served keeps every replica. */
  @Test
  void aDoubtKeepsNoReplicaThatOnlyTheHpaHasAdded() {
    Run shop =
        onKubernetes()
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .byCpu()
            .assisting(0.2)
            .start();

    Timeline first = shop.play("30m");

    assertThat(first.lastDecision().served().doubt()).isPresent();
    assertThat(hpa(shop).minimum()).as("%s", first).isLessThan(first.lastCount() * 2 / 3);
  }

  @Test
  void theTargetOfTheHpaIsTheCeilingUntilADayOfCpuIsKnown() {
    Run shop =
        onKubernetes()
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .byCpu()
            .policy(Parameter.TARGET_CPU_UTILIZATION, 60)
            .earlierCount(20)
            .start();

    Timeline first = shop.play("30m");

    assertThat(first.lastDecision().reason()).contains("at most 60 % (target_cpu_utilization");
    assertThat(first.lastCount()).isLessThan(10);
  }

  @Test
  void aProbeThatTheHpaPreventsProvesNothingAndEndsInAdvice() {
    Run shop = onKubernetes().earlierUtilization(0.3).assisting(0.3).loadTested().start();

    Timeline held = shop.play("90m");

    double highestRate = 40.0 / Collections.min(held.counts());
    assertThat(held.reasons()).anyMatch(reason -> reason.contains("to test whether"));

    assertThat(held.lastDecision().capacity().orElseThrow().evidence().provenRate())
        .isLessThan(2 * highestRate);
    assertThat(hpa(shop).advisedTarget()).isBetween(0.31, 0.9);
  }

  @Test
  @Tag("slow")
  void aJvmIsReadyBeforeTheShopOpens() {
    Scenario jvm =
        new Scenario()
            .onKubernetes()
            .load(second -> Scenario.shop(120).applyAsDouble(second + 6 * 3600))
            .history("3d")
            .startup(120)
            .service(new ServiceProfile().warmUp(120))
            .policy(Parameter.STARTUP_DELAY, "4m");

    double alone = jvm.underAnHpa(0.7, "3h").lost();

    assertThat(jvm.assisting(0.7).start().play("3h").lost()).isLessThan(alone / 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aDatabaseAtItsLimitGetsNoFurtherReplicasWhetherClientsRetryOrNot(int retries) {
    Run shop = onKubernetes().service(new ServiceProfile().retries(retries)).assisting(0.5).start();
    int usual = shop.play("30m").lastCount();

    Timeline limited = shop.play("15m", Fault.SHARED_LIMIT.of(25));

    assertThat(limited.counts()).as("%s", limited).allMatch(count -> count <= usual);
    assertThat(limited.reasons())
        .anyMatch(reason -> reason.contains("more replicas are left to the HPA"));
  }
}
