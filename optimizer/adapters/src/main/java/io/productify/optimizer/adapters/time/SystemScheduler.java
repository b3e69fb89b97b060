package io.productify.optimizer.adapters.time;

import io.productify.optimizer.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The monotonic clock and the timers of this machine, with a wall clock. */
public record SystemScheduler(InstantSource wallClock) implements Scheduler {

  /** Has the wall clock of this machine. */
  public static final SystemScheduler DEFAULT = new SystemScheduler(InstantSource.system());

  private static final Executor THREADS =
      Executors.newFixedThreadPool(
          2,
          task -> {
            Thread thread = new Thread(task, "timer-task");
            thread.setDaemon(true);
            // The JDK's timer starts the thread, and does not know the class loader of the service.
            thread.setContextClassLoader(SystemScheduler.class.getClassLoader());
            return thread;
          });

  @Override
  public Instant instant() {
    return wallClock.instant();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  /** The JDK has one thread for all timers, so the task runs on another. */
  @Override
  public Timer schedule(Duration delay, Runnable task) {
    CompletableFuture<Boolean> timer =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS);
    var _ =
        timer.thenAccept(due -> {
          if (due) {
            THREADS.execute(task);
          }
        });
    return () -> timer.complete(false);
  }

  /** A deadline must not wait for the start of a thread. */
  @Override
  public <T> CompletableFuture<T> within(Duration limit, CompletableFuture<T> future) {
    return future.orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS);
  }
}
