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

/**
 * The count suits the busiest replica and the shortest peak. A full replica serves 16 requests/s.
 */
class BusiestReplicaTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noScaleDownFillsTheReplicasOfABusyZone(boolean byCpu) {
    Scenario zoned =
        new Scenario()
            .onKubernetes()
            .service(new ServiceProfile().cpu(new CpuProfile()).busyZone(2))
            .policy(Parameter.MAX_CPU_UTILIZATION, 85)
            .earlierCount(18)
            .history("20m");

    Timeline run = (byCpu ? zoned.byCpu() : zoned).start().play("30m");

    assertThat(run.good()).as("%s", run).isGreaterThan(99.9);
    assertThat(run.lastCount()).as("%s", run).isBetween(10, 14);
    assertThat(run.lastDecision().reason()).contains("the busiest replica uses 1.");
  }

  /** Eleven replicas serve each peak, at 71 % of their workers. */
  @Test
  @Tag("slow")
  void theRateOfAShortPeakThatRecursCountsAsServed() {
    Run run =
        new Scenario()
            .load(second -> Math.floorMod(second, 900) < 60 ? 125 : 50)
            .earlierCount(11)
            .history("25h")
            .start();

    Timeline hours = run.play("2h");

    assertThat(hours.good()).as("%s", hours).isGreaterThan(99.9);
    assertThat(hours.replicaHours()).as("%s", hours).isLessThan(2 * 12);
  }

  @Test
  void aRolloutOnKubernetesGetsItsShareOfColdReplicas() {
    ServiceProfile jvm = new ServiceProfile().warmUp(60).cpu(new CpuProfile());
    Run run = new Scenario().onKubernetes().service(jvm).loadTested().start();
    int usual = run.play("30m").lastCount();

    Timeline rollout = run.play("1m", Fault.ROLLOUT.of(60).lasting("255s"));

    assertThat(Collections.max(rollout.counts())).as("%s", rollout).isBetween(usual + 1, usual + 3);
    assertThat(rollout.reasons()).anyMatch(reason -> reason.contains("may be slow at first"));
  }
}
