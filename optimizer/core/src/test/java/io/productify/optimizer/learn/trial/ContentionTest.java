package io.productify.optimizer.learn.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import org.junit.jupiter.api.Test;

/** Five replicas do 100 items per second, and a reading comes every 30 s. */
class ContentionTest {
  private Contention contention = Contention.NONE;
  private Trial trial = Trial.NONE;
  private long now = 1_000_000;

  private int after(int readings, int replicas, double throughput) {
    for (int i = 0; i < readings; i++) {
      now += 30;
      Trial.Reading reading = new Trial.Reading(now, replicas, throughput, 1);
      trial = trial.isOpen() ? trial.after(reading, 0, 300).unlessWorse(reading) : trial;
      contention = contention.after(trial, reading);
    }
    return contention.most(now);
  }

  private int tried(int from, double before, int to, double throughput) {
    trial = new Trial(new Trial.Reading(now, from, before, 1), to);
    return after(3, to, throughput);
  }

  @Test
  void aScaleUpThatLowersTheThroughputIsUndoneAndBisected() {
    assertThat(tried(5, 100, 40, 76)).isEqualTo(5);
    assertThat(after(2, 5, 100)).isEqualTo(10);
    assertThat(tried(5, 100, 10, 200)).isEqualTo(20);
    assertThat(tried(10, 200, 20, 123)).isEqualTo(10);
    assertThat(after(2, 10, 200)).isEqualTo(14);
    assertThat(tried(10, 200, 14, 158)).isEqualTo(10);
    assertThat(after(10, 10, 200)).isEqualTo(10);
  }

  @Test
  void anUnchangedThroughputSetsNoLimit() {
    assertThat(tried(5, 100, 40, 95)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void aFallThatOutlastsTheAddedReplicasHadAnotherCause() {
    tried(5, 100, 10, 50);

    assertThat(after(4, 5, 50)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void theLimitSurvivesARestartAndEndsByTheClock() {
    tried(5, 100, 40, 76);
    after(2, 5, 100);
    Checkpoint saved = new Checkpoint();
    contention.exchange(saved);

    Contention restored = Contention.NONE.exchange(Checkpoint.read(saved.text()));

    assertThat(restored.most(now + 300)).isEqualTo(10);
    assertThat(restored.most(now + 600)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void replicasThatAreUnreadyAreDoubledToo() {
    Trial.Reading saturated = new Trial.Reading(now, 5, 100, 1);

    assertThat(ScaleUpTest.NONE.doubled(saturated, new Allowance(5, 5, 100)).replicas())
        .isEqualTo(20);
    assertThat(ScaleUpTest.NONE.doubled(saturated, new Allowance(5, 0, 100)).replicas())
        .isEqualTo(10);
  }
}
