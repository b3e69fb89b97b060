package io.productify.optimizer.learn.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Backoff;
import org.junit.jupiter.api.Test;

class LearnedQueueTest {

  @Test
  void whatIsLearnedOfTheBrokerSurvivesARestart() {
    LearnedQueue learned =
        new LearnedQueue(
            new WorkerCapacity(),
            3,
            new Backoff(1000, 600),
            Untold.NONE.plus(90, 2000, 1000),
            SlopeTrial.NONE);
    Checkpoint document = new Checkpoint();
    learned.exchange(document);

    assertThat(LearnedQueue.NONE.exchange(Checkpoint.read(document.text())))
        .usingRecursiveComparison()
        .isEqualTo(learned);
  }

  @Test
  void anApplicationWithoutAQueueSavesNothing() {
    Checkpoint document = new Checkpoint();
    LearnedQueue.NONE.exchange(document);

    assertThat(document.text()).isEmpty();
  }

  @Test
  void untoldTimeThatComesDailyLeavesTheWindow() {
    Untold untold = Untold.NONE;
    for (long day = 0; day < 30; day++) {
      untold = untold.plus(100, day * 86_400, 7 * 86_400).plus(200, day * 86_400 + 200, 7 * 86_400);
    }

    assertThat(untold.seconds()).isEqualTo(7 * 300);
  }
}
