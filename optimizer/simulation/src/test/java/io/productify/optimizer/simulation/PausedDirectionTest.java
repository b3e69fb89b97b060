package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.pipeline.ShortReason;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.view.serving.PlanProjection;
import java.time.Instant;
import java.util.Comparator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator pauses one direction for an hour, in which the load falls and rises. */
@Tag("slow")
class PausedDirectionTest {

  private static final String END = Instant.ofEpochSecond(Scenario.ORIGIN + 3600).toString();

  /** The load has one value for 20 minutes, then another, and the third from minute 40 on. */
  private static Scenario service(String kind, double... loads) {
    Scenario scenario =
        new Scenario()
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .history("1h")
            .load(second -> loads[(int) Math.max(0, Math.min(2, second / 1200))]);
    return switch (kind) {
      case "hybrid" -> scenario.hybrid();
      case "kubernetes" -> scenario.onKubernetes();
      default -> scenario;
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"nomad", "kubernetes", "hybrid"})
  void noCountFallsUntilTheEndAndScaleUpsGoOn(String kind) {
    Run run = service(kind, 60, 200, 30).policy(Parameter.PAUSE_SCALE_DOWN, END).start();

    Timeline paused = run.play("59m");

    assertThat(paused.counts()).as("%s", paused).isSorted();
    assertThat(paused.lastCount()).isGreaterThan(2 * paused.counts().get(0));
    assertThat(ShortReason.of(paused.lastDecision()))
        .endsWith(". Scale-down is paused until 2026-01-05 01:00 UTC");
    assertThat(paused.reasons()).allMatch(reason -> reason.contains("scale-down is paused until"));

    Timeline after = run.play("40m");

    assertThat(after.lastCount()).isLessThan(paused.lastCount() / 2);
    assertThat(after.lastDecision().reason()).doesNotContain("paused");
    assertThat(after.good()).isGreaterThan(99.9);
  }

  @Test
  void noCountRisesEvenInAnOverloadAndAfterTheEndItIsMended() {
    Run run = service("nomad", 100, 25, 100).policy(Parameter.PAUSE_SCALE_UP, END).start();

    Timeline paused = run.play("59m");

    assertThat(paused.counts()).as("%s", paused).isSortedAccordingTo(Comparator.reverseOrder());
    assertThat(paused.lastCount()).isLessThan(paused.counts().get(0));
    assertThat(ShortReason.of(paused.lastDecision()))
        .matches("Keeping \\d+ replicas: .* requests .*\\. Scale-up is paused until .*");

    run.play("10m");

    assertThat(run.play("20m").good()).isGreaterThan(99.9);
  }

  @Test
  void noScheduleRaisesThePlanOrTheFloorsForAnOutage() {
    Run run =
        service("nomad", 60, 60, 60)
            .policy(Parameter.PAUSE_SCALE_UP, true)
            .policy(Parameter.SCHEDULE, "00:10-02:00 min 40")
            .start();
    Timeline before = run.play("15m");

    assertThat(PlanProjection.of(before.lastDecision()).replicas()).doesNotContain(40);
    assertThat(before.lastDecision().plan().floors().orElseThrow().counts()).containsOnly(0);
  }
}
