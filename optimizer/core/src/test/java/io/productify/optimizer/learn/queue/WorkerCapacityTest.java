package io.productify.optimizer.learn.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerCapacityTest {

  private final WorkerCapacity learner = new WorkerCapacity();
  private long now = 1;

  /** One worker finishes some items per second, and the error budget is spent. */
  private void work(int hours, double rate, double backlog) {
    for (long end = now + 3600L * hours; now < end; now += 15) {
      learner.observe(
          new WorkerCapacity.Work(
              15,
              15 * rate,
              15,
              15 * backlog,
              new WorkerCapacity.Waiting(backlog, backlog, false, false)),
          new WorkerCapacity.Situation(now, 1, true, true, false, 120, 60));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 125", "72, 25"})
  void aRateThatWorkersOnceProvedIsTriedAgainUntilALowerOneHasLastedForDays(
      int slowHours, double tried) {
    work(1, 100, 10_000);
    work(slowHours, 20, 10_000);
    work(26, 10, 0);

    assertThat(learner.capacity()).isEqualTo(tried);
  }
}
