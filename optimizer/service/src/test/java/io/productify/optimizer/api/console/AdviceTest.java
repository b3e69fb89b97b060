package io.productify.optimizer.api.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.json.ServiceLevelBody;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.serving.ServingStates;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a limit would save, and what it has cost. The services run three times their need. */
class AdviceTest {

  private static Scenario on(ServiceProfile profile) {
    return new Scenario().service(profile).onKubernetes().history("5m").earlierCount(24);
  }

  private static Scenario withCpu() {
    return on(new ServiceProfile().cpu(new CpuProfile().size(2, Double.POSITIVE_INFINITY)));
  }

  private static Decision decided(Scenario scenario) {
    return scenario.start().play("4m").lastDecision();
  }

  @Test
  void theReasonAndTheConsoleHaveTheSameSentence() {
    Decision decision = decided(withCpu());
    ServingStates console = new ServingStates(1, new ApplicationRegistry(1, StateStore.NONE));
    console.decided(decision);

    String shown =
        ApplicationBody.of(console.states().get(0), decision.stamp().now(), Optional.empty(), false)
            .advice();

    assertThat(shown)
        .matches("the line load.maxCpuUtilization: 70 would save about [456]\\d % .* only if .*");
    assertThat(decision.reason()).contains("; " + shown);
  }

  @Test
  void withoutCpuItIsARateForALoadTest() {
    assertThat(decided(on(new ServiceProfile())).reason())
        .contains("requests_per_second_per_replica", "a load test");
  }

  @Test
  void anExportedPoolThatFillsFirstIsAdvised() {
    Scenario pooled =
        on(new ServiceProfile().exportsPoolSize(true))
            .policy(Parameter.REPLICA_MATCHERS, "job=\"shop\"");

    assertThat(pooled.start().play("4m").reasons())
        .anyMatch(reason -> reason.contains("concurrency_per_replica = 4 would save"));
  }

  @Test
  void aLoadOfCpuIsAdvisedItsCeiling() {
    Scenario byCpu =
        new Scenario()
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .byCpu()
            .onKubernetes()
            .earlierCount(40);

    assertThat(decided(byCpu).reason()).contains("load.maxCpuUtilization: 70 would save about 7");
  }

  @ParameterizedTest
  @CsvSource({
    "MAX_CPU_UTILIZATION, 25",
    "CONCURRENCY_PER_REPLICA, 2",
    "REQUESTS_PER_SECOND_PER_REPLICA, 5"
  })
  void aPolicyThatStatesALimitGetsNoAdvice(Parameter limit, int value) {
    assertThat(decided(withCpu().policy(limit, limit.accept(value))).advice()).isEmpty();
  }

  @Test
  void thereIsNoAdviceAtTheMinimum() {
    assertThat(decided(withCpu().limits(24, 60)).advice()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0.3, 0.3", "0,", "NaN,"})
  void lossesAfterScaleDownTestsAreShownIfThereAreAny(double percent, Double shown) {
    SloStatus slo =
        new SloStatus(99.9, 7, 99.5, -4, false)
            .measuredAs(new SloStatus.Counted(0.4, percent, Optional.empty(), 100));

    assertThat(ServiceLevelBody.of(slo).lostAfterScaleDownTests()).isEqualTo(shown);
  }
}
