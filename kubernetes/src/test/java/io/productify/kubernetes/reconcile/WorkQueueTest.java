package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WorkQueueTest {

  private final Semaphore begun = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);
  private final AtomicInteger runs = new AtomicInteger();
  private final WorkQueue<String> queue =
      new WorkQueue<>(
          4,
          key -> {
            runs.incrementAndGet();
            begun.release();
            mayEnd.acquireUninterruptibly();
            return Optional.of(Duration.ofHours(1));
          });

  private void awaitRun() throws InterruptedException {
    assertThat(begun.tryAcquire(5, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void changesDuringARunCauseOneMoreRunAfterIt() throws InterruptedException {
    queue.add("a");
    awaitRun();
    queue.add("a");
    queue.add("a");
    mayEnd.release(9);
    awaitRun();
    queue.stop(Duration.ofMinutes(1));

    assertThat(runs).hasValue(2);
  }

  @Test
  void aSlowKeyDelaysNoOther() throws InterruptedException {
    queue.add("a");
    awaitRun();
    queue.add("b");
    awaitRun();
    mayEnd.release(9);
    queue.stop(Duration.ofMinutes(1));

    assertThat(runs).hasValue(2);
  }

  @Test
  void aTaskThatHasThrownRunsAfterTheNextChange() throws InterruptedException {
    WorkQueue<String> failing =
        new WorkQueue<>(
            1,
            key -> {
              begun.release();
              throw new IllegalStateException("a bug");
            });

    failing.add("a");
    awaitRun();
    failing.add("a");

    awaitRun();
    failing.stop(Duration.ofMinutes(1));
  }
}
