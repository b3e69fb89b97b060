package io.productify.optimizer.plan.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.plan.safety.UtilizationGuard.Allowed;
import io.productify.optimizer.plan.safety.UtilizationGuard.OtherTest;
import io.productify.optimizer.plan.safety.UtilizationGuard.Reading;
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
  private OtherTest tests = OtherTest.NONE;
  private int most = 100;
  private int running = 10;
  private long now = 1_000_000;

  private int step(double load, double cores) {
    now += 30;
    Reading reading =
        new Reading(
            now, List.of(new Use("CPU", running, cores, cores, 0.7, 2, cores / 2)), load, tests);
    guard = guard.after(reading, new Allowance(running, 0, most), 90);
    running =
        Math.max(
            Math.max(
                2,
                guard
                    .againstRemovals(reading, new Allowed(load, 100, _ -> 0.6), running)
                    .replicas()),
            guard.aboveTheCeiling(reading, running).replicas());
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
  void saturatedReplicasAreDoubledUntilTheirUseShows() {
    assertThat(counts(count -> Math.min(2, 28.0 / count))).containsExactly(10, 20, 40);
  }

  @Test
  void aSaturationDoesNotWaitForTheBackoffOfAMereCeiling() {
    counts(count -> 1);

    assertThat(step(100, 2)).isEqualTo(20);
  }

  @Test
  void theLimitsWin() {
    most = 12;

    assertThat(counts(count -> 9.8 / count)).containsExactly(10, 12);
  }

  @Test
  void afterAnotherTestThatDidNotHelpTheCountOfBeforeReturns() {
    step(1000, 0.6);
    tests = OtherTest.OPEN;
    running = 20;
    assertThat(step(100, 1)).isEqualTo(20);

    tests = OtherTest.INEFFECTIVE;

    assertThat(counts(count -> 1)).containsExactly(20, 10);
  }
}
