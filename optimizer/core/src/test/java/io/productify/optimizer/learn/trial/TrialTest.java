package io.productify.optimizer.learn.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Four replicas that answer 400 requests/s with a symptom of 100 get four more. These have a minute
 * to settle, and five to help.
 */
class TrialTest {

  private final Trial trial = new Trial(new Trial.Reading(0, 4, 400, 100), 8);

  private static Trial after(Trial last, long second, int replicas) {
    return last.after(new Trial.Reading(second, replicas, 400, 100), 60, 300);
  }

  /** Twice the replicas promise 800 and 50; half of that way is 600 and 75. */
  @ParameterizedTest
  @CsvSource({
    "60, 8, 601, 100, HELPED",
    "60, 8, 400, 75, HELPED",
    "60, 8, 599, 76, OPEN",
    "59, 8, 800, 50, OPEN",
    "60, 7, 800, 50, OPEN",
    "299, 8, 400, 100, OPEN",
    "300, 8, 400, 100, IN_VAIN",
    "1200, 4, 400, 100, OPEN",
    "1201, 4, 400, 100, EXPIRED",
    "-1201, 4, 400, 100, EXPIRED",
    "1201, 5, 500, 100, HELPED"
  })
  void aReadingGivesAVerdict(
      long second, int replicas, double throughput, double symptom, Trial.Result verdict) {
    assertThat(
            trial.after(new Trial.Reading(second, replicas, throughput, symptom), 60, 300).result())
        .isEqualTo(verdict);
  }

  @Test
  void thePatienceBeginsWhenAllReplicasServe() {
    Trial waiting = after(trial, 800, 5);

    assertThat(after(waiting, 1099, 8).isOpen()).isTrue();
    assertThat(after(waiting, 1100, 8).isIneffective()).isTrue();
  }

  @Test
  void aVerdictEndsWithHalfMoreWorkOrAfterSomeTimeWithoutTheSymptom() {
    Trial inVain = after(trial, 300, 8);

    assertThat(inVain.isOutgrownBy(new Trial.Reading(400, 4, 599, 100))).isFalse();
    assertThat(inVain.isOutgrownBy(new Trial.Reading(400, 4, 600, 100))).isTrue();
    assertThat(inVain.isForgotten(1200, 300)).isFalse();
    assertThat(inVain.isForgotten(1201, 300)).isTrue();
  }

  @Test
  void withoutAnAddedReplicaNothingIsInVain() {
    assertThat(after(new Trial(trial.before(), 4), 2000, 4).isIneffective()).isFalse();
  }

  @Test
  void itsVerdictIsSaved() {
    Checkpoint saved = new Checkpoint();
    after(trial, 300, 8).exchange(saved);

    assertThat(trial.exchange(Checkpoint.read(saved.text())).result())
        .isEqualTo(Trial.Result.IN_VAIN);
  }
}
