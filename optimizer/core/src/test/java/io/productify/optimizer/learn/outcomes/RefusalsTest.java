package io.productify.optimizer.learn.outcomes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replicas that accept at most 100 requests/s, in a time that gives no warning. Whole hours are
 * played in {@code simulation.ClientsViewTest}.
 */
class RefusalsTest {

  private static final Refusals.Conditions UP_TO_TWELVE =
      new Refusals.Conditions(Optional.empty(), 90, 12, 0.2);

  private final Refusals refusals = new Refusals();
  private long now = 1_000_000;
  private double responseSeconds = 0.1;

  /** Returns the refusals that become known as bad in some steps of 15 s. */
  private double play(int steps, int replicas, double offered, double limited) {
    double accepted = Math.min(offered, 100 * replicas);
    double bad = 0;
    for (int step = 0; step < steps; step++) {
      now += 15;
      Interval next =
          new Interval(
              now,
              15,
              accepted,
              replicas,
              replicas,
              responseSeconds,
              accepted,
              0,
              0,
              offered - accepted + limited);
      bad +=
          refusals.judge(next, UP_TO_TWELVE).intervals().stream()
              .mapToDouble(each -> 15 * each.refused())
              .sum();
    }
    return bad;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 20})
  void aSurgeOnNearlyFullReplicasIsBadAlsoAfterASlowSpell(int steps) {
    responseSeconds = 3;
    play(4, 12, 1170, 0);
    responseSeconds = 0.1;
    play(20, 12, 1170, 0);

    assertThat(play(steps, 12, 1500, 0) + play(1, 12, 1170, 0)).isEqualTo(steps * 15 * 300);
  }

  @Test
  void twoMoreReplicasShowARateLimiterThatWasThereFromTheBeginning() {
    assertThat(play(2, 10, 500, 300) + play(20, 12, 500, 300)).isZero();
    assertThat(refusals.limited()).isEqualTo(300);
  }

  @Test
  void aVerdictEndsAfterADay() {
    play(2, 8, 500, 300);
    play(20, 12, 500, 300);
    now += 86_400;

    refusals.expire(now, UP_TO_TWELVE);
    play(1, 8, 500, 300);

    assertThat(refusals.trialReplicas()).isEqualTo(13);
  }

  @ParameterizedTest
  @CsvSource({"600, 13", "700, 0", "-700, 0"})
  void aTrialSurvivesARestartAndEndsByTheClock(int secondsLater, int replicas) {
    play(1, 8, 1000, 0);
    Checkpoint saved = new Checkpoint();
    refusals.exchange(saved);
    Refusals restored = new Refusals();
    restored.exchange(Checkpoint.read(saved.text()));

    assertThat(restored.expire(now + secondsLater, UP_TO_TWELVE)).hasSize(replicas > 0 ? 0 : 1);
    assertThat(restored.trialReplicas()).isEqualTo(replicas);
  }

  @Test
  void aRateLimiterThatVariedInItsTrialGetsNoSecondOne() {
    play(2, 8, 750, 2200);
    play(1, 12, 750, 2250);
    play(6, 12, 750, 2190);

    play(1, 8, 770, 2310);

    assertThat(refusals.trialReplicas()).isZero();
  }

  @Test
  void theRepeatedCountsOfRemovedReplicasAreNoNewRefusals() {
    play(2, 8, 750, 75);
    play(7, 12, 750, 75);

    refusals.judge(new Interval(now + 15, 15, 760, 8, 12, 0.1, 950, 0, 0, 95), UP_TO_TWELVE);

    assertThat(refusals.limited()).isEqualTo(95);
  }
}
