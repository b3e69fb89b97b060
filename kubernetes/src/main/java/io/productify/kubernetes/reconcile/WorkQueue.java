package io.productify.kubernetes.reconcile;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs a task for each key, never twice at once. Of two requests for a key the earlier one counts.
 * Thread-safe.
 */
final class WorkQueue<K> {

  private final ScheduledThreadPoolExecutor threads;
  private final Function<K, Optional<Duration>> task;
  private final Map<K, ScheduledFuture<?>> waiting = new HashMap<>();

  /** The keys whose task runs, and whether it must run again at once. */
  private final Map<K, Boolean> running = new HashMap<>();

  /**
   * @param task returns the time until its next run; nothing if the key is gone
   */
  WorkQueue(int threads, Function<K, Optional<Duration>> task) {
    this.threads = new ScheduledThreadPoolExecutor(threads);
    this.threads.setRemoveOnCancelPolicy(true);
    this.task = task;
  }

  /** Runs the task of a key as soon as possible. */
  synchronized void add(K key) {
    ScheduledFuture<?> planned = waiting.get(key);
    if (running.containsKey(key)) {
      running.put(key, true);
    } else if (planned == null
        || (planned.getDelay(TimeUnit.NANOSECONDS) > 0 && planned.cancel(false))) {
      schedule(key, Duration.ZERO);
    }
  }

  /** Begins no further task, and waits a while for those that run. */
  void stop(Duration limit) throws InterruptedException {
    synchronized (this) {
      threads.shutdown();
      waiting.values().forEach(planned -> planned.cancel(false));
    }
    threads.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void schedule(K key, Duration delay) {
    if (!threads.isShutdown()) {
      waiting.put(key, threads.schedule(() -> run(key), delay.toNanos(), TimeUnit.NANOSECONDS));
    }
  }

  private void run(K key) {
    synchronized (this) {
      // A task that was cancelled just as it began comes here too, and stands for its successor.
      Optional.ofNullable(waiting.remove(key)).ifPresent(planned -> planned.cancel(false));
      if (running.putIfAbsent(key, false) != null) {
        return;
      }
    }
    Optional<Duration> next = Optional.empty();
    try {
      next = task.apply(key);
    } finally {
      finish(key, next);
    }
  }

  private synchronized void finish(K key, Optional<Duration> next) {
    if (Boolean.TRUE.equals(running.remove(key))) {
      schedule(key, Duration.ZERO);
    } else {
      next.ifPresent(delay -> schedule(key, delay));
    }
  }
}
