package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that have series and do not serve. Each service is compared with one that has none. */
class OtherReplicasTest {

  private static Timeline play(CpuProfile cpu, boolean readiness, Event... events) {
    Run run =
        new Scenario()
            .service(new ServiceProfile().cpu(readiness ? cpu : cpu.withoutReadiness()))
            .byCpu()
            .onKubernetes()
            .policy(Parameter.MAX_CPU_UTILIZATION, 55)
            .start();
    run.play("20m");
    return run.play("25m", events);
  }

  private static void assertLikeTheControl(
      UnaryOperator<CpuProfile> change, boolean readiness, Event... events) {
    Timeline control = play(new CpuProfile().idle(0.02), readiness, events);
    Timeline played = play(change.apply(new CpuProfile().idle(0.02)), readiness, events);

    assertThat(played.lost()).as("%s", played).isLessThanOrEqualTo(control.lost());
    assertThat(Collections.min(played.counts()))
        .as("%s", played)
        .isGreaterThanOrEqualTo(Collections.min(control.counts()) - 1);
    assertThat(Collections.max(played.counts()))
        .as("%s", played)
        .isCloseTo(Collections.max(control.counts()), withinPercentage(25));
  }

  @ParameterizedTest
  @CsvSource({"60, true", "300, true", "3600, true", "300, false", "3600, false"})
  @Tag("slow")
  void drainingReplicasHideNeitherTheLoadNorItsRise(int seconds, boolean readiness) {
    assertLikeTheControl(
        cpu -> cpu.drains(seconds),
        readiness,
        Fault.ROLLOUT.of(30).lasting("135s"),
        Fault.SURGE.of(1.5).at("15m"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void anEvictedPodIsNoSize(boolean readiness) {
    assertLikeTheControl(CpuProfile::withAnEvictedPod, readiness);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void aRestartedContainerIsYoungAgain(boolean readiness) {
    assertLikeTheControl(
        cpu -> cpu.restartsInPlace().burnsAtStart(2),
        readiness,
        Fault.REPLICA_CRASH.of(4).lasting("1m"));
  }

  @ParameterizedTest
  @CsvSource({"40, 1.5", "40, 0.1", "3, 1"})
  @Tag("slow")
  void aSecondClusterIsLeftOutAndNamed(int replicas, double cores) {
    assertLikeTheControl(cpu -> cpu.namesakes(replicas, cores), true, Fault.SURGE.of(1.5));
    assertThat(play(new CpuProfile().namesakes(replicas, cores), true).lastDecision().reason())
        .contains("they differ in the label cluster, so add that to load_matchers");
  }

  @Test
  @Tag("slow")
  void lateSamplesDoNotBringASecondClusterBack() {
    assertLikeTheControl(
        cpu -> cpu.namesakes(40, 1.5), false, Fault.LATE_SCRAPES.of(200).lasting("7m"));
  }
}
