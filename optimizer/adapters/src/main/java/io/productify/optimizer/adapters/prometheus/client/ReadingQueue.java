package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.RefreshingCache;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Limits the number of readings that query Prometheus at once; others wait, the oldest first.
 * Without a limit, hundreds of simultaneous requests, as after a restart, would slow each other
 * down until all of them time out.
 */
public final class ReadingQueue {

  private final int most;
  private final long patienceMillis;
  private final Scheduler scheduler;
  private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>();
  private final int restPerWork;
  private final AtomicInteger freed = new AtomicInteger();
  private int running;
  private volatile long backlogUntilNanos;

  /**
   * @param most readings at once, at least 1
   * @param patienceMillis longest wait for the start of a reading, milliseconds
   */
  public ReadingQueue(int most, long patienceMillis, Scheduler scheduler) {
    this(most, patienceMillis, scheduler, 0);
  }

  /**
   * @param restPerWork the pause after a reading while there is a backlog, as a multiple of its
   *     time
   */
  ReadingQueue(int most, long patienceMillis, Scheduler scheduler, int restPerWork) {
    this.restPerWork = restPerWork;
    this.scheduler = scheduler;
    this.most = most;
    this.patienceMillis = patienceMillis;
    this.backlogUntilNanos = scheduler.nanoTime();
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  /** Starts the reading as soon as the limit allows, or fails if the wait is too long. */
  public <T> Uni<T> run(Supplier<Uni<T>> reading) {
    return run(() -> Uni.createFrom().voidItem(), reading);
  }

  /** Does the same after a pause, which takes its place and earns no rest. */
  <T> Uni<T> run(Supplier<Uni<Void>> pause, Supplier<Uni<T>> reading) {
    return Uni.createFrom()
        .completionStage(this::permit)
        .onFailure(TimeoutException.class)
        .transform(this::tooLate)
        .flatMap(permitted -> {
          AtomicLong start = new AtomicLong(scheduler.nanoTime());
          return pause
              .get()
              .invoke(() -> start.set(scheduler.nanoTime()))
              .chain(() -> reading.get())
              .onTermination()
              .invoke(() -> restAfter(start.get()));
        });
  }

  /**
   * Takes places for work that does not wait, even if none is free. They are given back after all
   * that depends on the returned stage has run.
   */
  public <T> CompletionStage<T> occupy(int places, CompletionStage<T> work) {
    synchronized (this) {
      running += places;
    }
    CompletableFuture<T> done = new CompletableFuture<>();
    var _ =
        work.whenComplete((result, failure) -> {
          if (failure == null) {
            done.complete(result);
          } else {
            done.completeExceptionally(failure);
          }
          for (int i = 0; i < places; i++) {
            startNext();
          }
        });
    return done;
  }

  private void restAfter(long startNanos) {
    if (restPerWork > 0 && hasBacklog()) {
      scheduler.schedule(
          Duration.ofNanos(restPerWork * (scheduler.nanoTime() - startNanos)), this::startNext);
    } else {
      startNext();
    }
  }

  /** More wait than the refreshes of a cache can explain, as after the start with a large fleet. */
  public synchronized boolean hasBacklog() {
    return waiting.size() > RefreshingCache.MAX_REFRESHES || expectsBacklog();
  }

  /** Has it count as having a backlog for a time, because readings are turned away. */
  public void expectBacklog(Duration time) {
    backlogUntilNanos = scheduler.nanoTime() + time.toNanos();
  }

  public boolean expectsBacklog() {
    return backlogUntilNanos - scheduler.nanoTime() > 0;
  }

  public synchronized boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  private synchronized CompletionStage<Void> permit() {
    if (running < most) {
      running++;
      return CompletableFuture.completedStage(null);
    }
    CompletableFuture<Void> permit =
        scheduler.within(Duration.ofMillis(patienceMillis), new CompletableFuture<>());
    waiting.add(permit);
    return permit;
  }

  /**
   * A reading may end as it starts. A loop then passes its permit on, where recursion would
   * overflow the stack.
   */
  private void startNext() {
    if (freed.getAndIncrement() == 0) {
      do {
        passPermit();
      } while (freed.decrementAndGet() > 0);
    }
  }

  /** Gives the permit of a reading that has ended to the oldest one that still waits. */
  private void passPermit() {
    CompletableFuture<Void> first;
    do {
      synchronized (this) {
        first = running > most ? null : waiting.poll();
        if (first == null) {
          running--;
          return;
        }
      }
    } while (!first.complete(null));
  }

  private MetricsUnavailableException tooLate(Throwable timeout) {
    return new MetricsUnavailableException(
        "Prometheus is too slow for so many applications: no reading could start within "
            + patienceMillis
            + " ms",
        List.of("all series"),
        timeout);
  }
}
