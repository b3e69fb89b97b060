package io.productify.optimizer.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Virtual time. All tasks run on the caller's thread, by their time and then in the order in which
 * they came. They take no time unless they {@link #spend} some, so no result depends on the
 * machine's speed.
 */
public final class VirtualScheduler implements Scheduler {

  private record Task(Instant due, long serial, Runnable work) {}

  private final TreeSet<Task> tasks =
      new TreeSet<>(Comparator.comparing(Task::due).thenComparingLong(Task::serial));
  private final Instant start;
  private Instant now;
  private long serial;

  public VirtualScheduler(Instant start) {
    this.start = start;
    this.now = start;
  }

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public long nanoTime() {
    return Duration.between(start, now).toNanos();
  }

  @Override
  public Timer schedule(Duration delay, Runnable work) {
    Task task = new Task(now.plus(delay), serial++, work);
    tasks.add(task);
    return () -> tasks.remove(task);
  }

  /** Runs all tasks up to a time. */
  public void advanceTo(Instant time) {
    while (!tasks.isEmpty() && !tasks.first().due().isAfter(time)) {
      runNext();
    }
    now = time.isAfter(now) ? time : now;
  }

  /** Lets the running task take some time, in which the others go on as if on other threads. */
  public void spend(Duration time) {
    advanceTo(now.plus(time));
  }

  /** Runs tasks until a stage is complete, and returns as {@link CompletableFuture#join} does. */
  public <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    while (!future.isDone()) {
      if (tasks.isEmpty()) {
        throw new IllegalStateException("the stage waits for something outside the scheduler");
      }
      runNext();
    }
    return future.join();
  }

  private void runNext() {
    Task next = Objects.requireNonNull(tasks.pollFirst());
    now = next.due();
    next.work().run();
  }
}
