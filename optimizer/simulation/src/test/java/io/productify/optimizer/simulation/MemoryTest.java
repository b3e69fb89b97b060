package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.MemoryProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sixteen replicas serve 100 requests/s. Their workers would allow seven. */
class MemoryTest {
  /** Ten replicas die. */
  private static final MemoryProfile RISING = new MemoryProfile(0.1, 9.8);

  private static Timeline anHour(ServiceProfile profile) {
    return new Scenario()
        .service(profile)
        .earlierCount(16)
        .history("20m")
        .loadTested()
        .start()
        .play("1h");
  }

  private static ServiceProfile measured(MemoryProfile memory) {
    return new ServiceProfile().memory(memory).cpu(new CpuProfile());
  }

  @Test
  void aDeathUndoesTheProbeAndNoCountReturnsToItsRate() {
    Timeline hour = anHour(new ServiceProfile().memory(RISING));

    assertThat(hour.total(step -> step.traffic().lost() > 0 ? 1 : 0))
        .as("%s", hour)
        .isBetween(15.0, 180.0);
    assertThat(hour.reasons()).anyMatch(reason -> reason.contains("a replica died"));
    assertThat(hour.lastCount()).isBetween(11, 17);
  }

  @Test
  @Tag("slow")
  void memoryThatRisesStopsTheProbesBeforeADeath() {
    Timeline hour = anHour(measured(RISING));

    assertThat(hour.lost()).as("%s", hour).isZero();
    assertThat(hour.lastCount()).as("%s", hour).isBetween(12, 14);
  }

  @Test
  @Tag("slow")
  void aHeapThatIsAlwaysFullIsNoObstacle() {
    assertThat(anHour(measured(new MemoryProfile(0.95, Double.POSITIVE_INFINITY))).lastCount())
        .isLessThanOrEqualTo(9);
  }

  @Test
  void fullReplicasThatDieGetTheirNextRoundAtOnce() {
    Run run =
        new Scenario()
            .service(
                new ServiceProfile()
                    .countsInside()
                    .exportsPoolSize(true)
                    .memory(new MemoryProfile(0.1, 14)))
            .load(second -> 30)
            .earlierCount(3)
            .startup(120)
            .start();
    run.play("20m");
    run.play("6m", Fault.SURGE.of(4));
    Timeline later = run.play("10m");

    assertThat(later.good()).as("%s", later).isGreaterThan(99.9);
  }
}
