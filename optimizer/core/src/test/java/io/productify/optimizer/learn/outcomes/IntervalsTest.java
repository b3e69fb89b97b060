package io.productify.optimizer.learn.outcomes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whether the counts between two plans are known. The caller follows an answer for 30 s. */
class IntervalsTest {

  private Intervals intervals = Intervals.NONE;
  private long now = 1_000_000;

  private boolean isKnownAfter(int seconds) {
    now += seconds;
    Intervals.Now time = new Intervals.Now(now, 30);
    boolean continues = intervals.continues(time);
    intervals = intervals.read(now - 30, now, time, 7);
    return continues;
  }

  @Test
  void oneLongPauseDoesNotExcuseTheNext() {
    assertThat(Stream.of(30, 30, 30, 7200, 3600).map(this::isKnownAfter).toList())
        .containsExactly(false, true, true, false, false);
  }

  @Test
  void aCallerThatAlwaysPausesLongIsLearned() {
    assertThat(Stream.of(600, 600, 600, 600, 1000).map(this::isKnownAfter).toList())
        .containsExactly(false, false, false, true, false);
  }
}
