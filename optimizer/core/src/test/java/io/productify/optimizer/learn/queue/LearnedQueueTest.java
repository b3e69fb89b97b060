package io.productify.optimizer.learn.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Backoff;
import io.productify.optimizer.learn.capacity.WorkerCapacity;
import org.junit.jupiter.api.Test;

class LearnedQueueTest {

  @Test
  void whatIsLearnedOfTheBrokerSurvivesARestart() {
    LearnedQueue learned =
        new LearnedQueue(
            new WorkerCapacity(),
            3,
            new Backoff(1000, 600),
            new LearnedQueue.Untold(90, 2000),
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
  void untoldTimeIsForgottenAWindowAfterItsEnd() {
    LearnedQueue.Untold untold = new LearnedQueue.Untold(90, 2000);

    assertThat(untold.plus(0, 2999, 1000)).isEqualTo(untold);
    assertThat(untold.plus(15, 3000, 1000)).isEqualTo(new LearnedQueue.Untold(15, 3000));
  }
}
