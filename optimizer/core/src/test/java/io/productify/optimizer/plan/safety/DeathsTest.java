package io.productify.optimizer.plan.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The load is 100 requests/s, and a plan comes every 30 s. */
class DeathsTest {
  private Deaths deaths = Deaths.NONE;
  private boolean mayHaveCrashed = true;
  private long now = 1_000_000;

  private void look(int running, boolean restarted, boolean excused) {
    now += 30;
    deaths =
        deaths.after(
            new Deaths.Snapshot(now, running, running, 2, 100, restarted, mayHaveCrashed, excused));
  }

  private void order(int replicas, int minutes) {
    for (int plan = 0; plan < 2 * minutes; plan++) {
      deaths = deaths.answered(replicas, now);
      look(replicas, false, false);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "9, false, false, 16",
    "10, true, false, 16",
    "10, false, false, 0",
    "9, true, true, 0"
  })
  void onlyAStopThatNobodyOrderedUndoesAScaleDown(
      int running, boolean restarted, boolean rollingOut, int floor) {
    order(16, 15);
    order(10, 3);
    look(running, restarted, rollingOut);

    assertThat(deaths.floor(100, now)).isEqualTo(floor);
  }

  @Test
  void theCapOutlastsTheRestoredCountAndARestartAndEndsByTheClock() {
    order(16, 15);
    order(10, 3);
    look(9, false, false);
    Checkpoint saved = new Checkpoint();
    deaths.exchange(saved);
    Deaths restored = Deaths.NONE.exchange(Checkpoint.read(saved.text()));

    assertThat(restored.floor(100, now + 1800)).isEqualTo(13);
    assertThat(restored.floor(100, now + 3600)).isZero();
  }

  @Test
  void anEvictionUndoesAScaleDownForTenMinutesAndSetsNoCap() {
    mayHaveCrashed = false;
    order(16, 15);
    order(10, 3);
    look(9, false, false);
    assertThat(deaths.floor(100, now)).isEqualTo(16);

    order(16, 11);
    assertThat(deaths.floor(100, now)).isZero();
  }

  @Test
  void aCrashWhoseSeriesComeLateStillSetsTheCap() {
    mayHaveCrashed = false;
    order(16, 15);
    order(10, 3);
    look(9, false, false);
    mayHaveCrashed = true;
    order(16, 1);

    assertThat(deaths.cap().at(now)).isEqualTo(8);
  }

  @Test
  void aDeathWithMoreReplicasEndsTheCapUntilManyDieAtOnce() {
    order(16, 15);
    order(10, 3);
    look(9, false, false);
    order(16, 8);
    look(15, false, false);
    assertThat(deaths.floor(100, now)).isZero();

    order(16, 2);
    order(9, 3);
    look(8, false, false);
    assertThat(deaths.floor(100, now)).isZero();

    deaths = deaths.after(new Deaths.Snapshot(now + 30, 5, 9, 2, 100, false, true, false));
    assertThat(deaths.floor(100, now + 30)).isEqualTo(16);
  }

  @Test
  void aCrashAtASteadyCountIsNotOurs() {
    order(10, 30);
    look(9, false, false);

    assertThat(deaths.floor(100, now)).isZero();
  }

  @Test
  void aRateThatWasSurvivedGetsACapOnlyByASecondDeath() {
    order(10, 30);
    order(14, 5);
    order(10, 3);
    look(9, false, false);
    assertThat(deaths.cap().at(now)).isInfinite();

    order(14, 10);
    order(10, 3);
    look(9, false, false);
    assertThat(deaths.cap().at(now)).isEqualTo(8);
  }
}
