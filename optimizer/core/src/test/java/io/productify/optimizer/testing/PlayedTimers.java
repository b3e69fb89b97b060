package io.productify.optimizer.testing;

import io.productify.optimizer.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Virtual time for code with threads of its own: the monotonic clock stands still, and a timer
 * expires only when the test says so.
 */
public final class PlayedTimers implements Scheduler {

  private record Task(Duration delay, Runnable work) {}

  private final Map<Object, Task> waiting = new ConcurrentHashMap<>();

  @Override
  public Instant instant() {
    return Instant.now();
  }

  @Override
  public long nanoTime() {
    return 0;
  }

  @Override
  public Timer schedule(Duration delay, Runnable work) {
    Object key = new Object();
    waiting.put(key, new Task(delay, work));
    return () -> waiting.remove(key);
  }

  /** Runs the timers of this length that wait now. */
  public void expire(Duration delay) {
    Map.copyOf(waiting)
        .forEach((key, task) -> {
          if (task.delay().equals(delay) && waiting.remove(key, task)) {
            task.work().run();
          }
        });
  }

  /** Runs each timer of this length as it is set, and returns the result that they bring about. */
  public <T> T expireUntil(Duration delay, CompletionStage<T> result) {
    CompletableFuture<T> future = result.toCompletableFuture();
    Await.until(
        "the result of a timer of " + delay,
        () -> {
          expire(delay);
          return future.isDone();
        });
    return future.join();
  }
}
