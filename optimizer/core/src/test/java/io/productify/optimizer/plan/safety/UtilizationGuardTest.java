package io.productify.optimizer.plan.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.plan.safety.UtilizationGuard.Reading;
import io.productify.optimizer.plan.safety.UtilizationGuard.Situation;
import io.productify.optimizer.plan.safety.UtilizationGuard.Tests;
import io.productify.optimizer.plan.safety.UtilizationGuard.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Ten replicas may each have 100 requests/s and 0.6 cores, and have a ceiling of 0.7 cores. The
 * plan asks for two, so the floors alone set the count.
 */
class UtilizationGuardTest {

  private UtilizationGuard guard = UtilizationGuard.NONE;
  private Tests tests = Tests.NONE;
  private int most = 100;
  private int running = 10;
  private long now = 1_000_000;

  private int step(double load, double cores) {
    now += 30;
    Reading reading =
        new Reading(load, 100, List.of(new Use("CPU", cores, cores, 0.6, 0.7, 2)), tests);
    Situation situation = new Situation(now, running, new Allowance(running, 0, most), 30);
    guard = guard.after(reading, situation);
    running =
        Math.max(
            Math.max(2, guard.againstRemovals(reading, situation).replicas()),
            guard.aboveTheCeiling(reading).map(Floor::replicas).orElse(0));
    return running;
  }

  /** Returns the different counts of twenty minutes, in which the counted load stays at 100. */
  private List<Integer> counts(IntToDoubleFunction coresAtACount) {
    List<Integer> counts = new ArrayList<>(List.of(running));
    for (int step = 0; step < 40; step++) {
      int next = step(100, coresAtACount.applyAsDouble(running));
      if (next != counts.get(counts.size() - 1)) {
        counts.add(next);
      }
    }
    return counts;
  }

  @ParameterizedTest
  @CsvSource({"750, 0.1, 8", "100, 0.3, 5", "0, 0.6, 10", "5000, 0.1, 10", "0, 0.01, 2"})
  void noScaleDownExceedsTheAllowedRateOrCpu(double load, double cores, int count) {
    assertThat(step(load, cores)).isEqualTo(count);
  }

  @Test
  void replicasAboveTheCeilingGetAsManyAsUnderAnHpa() {
    assertThat(counts(count -> 9.8 / count)).containsExactly(10, 14);
  }

  @Test
  void withinTheToleranceNoneIsAdded() {
    assertThat(counts(count -> 7.5 / count)).containsExactly(10);
  }

  @Test
  void aBusyLoopGetsOneDoublingAndItsReplicasGoAgain() {
    assertThat(counts(count -> 1)).containsExactly(10, 15, 20, 10);
  }

  @Test
  void theLimitsWin() {
    most = 12;

    assertThat(counts(count -> 9.8 / count)).containsExactly(10, 12);
  }

  @Test
  void afterAnotherTestThatDidNotHelpTheCountOfBeforeReturns() {
    step(1000, 0.6);
    tests = Tests.OPEN;
    running = 20;
    assertThat(step(100, 1)).isEqualTo(20);

    tests = Tests.INEFFECTIVE;

    assertThat(counts(count -> 1)).containsExactly(20, 10);
  }
}
