package io.productify.optimizer.time;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/**
 * Port: the clocks and timers of the optimizer. Ages and trials follow the wall clock, {@link
 * #instant}, which may jump. Time limits, batching and saving follow the monotonic clock, as all
 * timers do.
 */
public interface Scheduler extends InstantSource {

  /** A task that waits for its time. */
  interface Timer {
    void cancel();
  }

  /** Returns the monotonic clock, nanoseconds. */
  long nanoTime();

  /** Runs a task after a delay. */
  Timer schedule(Duration delay, Runnable task);

  /** Returns an executor that runs each task after a delay. */
  default Executor after(Duration delay) {
    return task -> schedule(delay, task);
  }

  /**
   * Fails a future with a {@link TimeoutException} unless it completes within a limit, and returns
   * it.
   */
  default <T> CompletableFuture<T> within(Duration limit, CompletableFuture<T> future) {
    Timer timer = schedule(limit, () -> future.completeExceptionally(new TimeoutException()));
    var _ = future.whenComplete((value, failure) -> timer.cancel());
    return future;
  }
}
