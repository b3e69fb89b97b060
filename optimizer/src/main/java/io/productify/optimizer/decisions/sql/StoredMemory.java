package io.productify.optimizer.decisions.sql;

import io.productify.optimizer.decisions.StateRecord;
import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Committer.SharedMemory;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Shares the last counts and cooldowns between instances with one PostgreSQL database. An instance
 * reads the facts of an application before it plans, and waits for its own change to be written
 * before it answers. An SQLite file belongs to one instance, which reads it at startup.
 */
public final class StoredMemory implements SharedMemory, AutoCloseable {

  /** Longest time that a request waits for the store before it is planned. */
  static final long RECALL_MILLIS = 200;

  /** Longest time that a request waits for the store before it is answered. */
  static final long KEEP_MILLIS = 100;

  /** The longest cooldown of the built-in policy. */
  static final Duration COOLDOWN = Duration.ofMinutes(5);

  /** While the store fails, only one request a second tries it again. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int READERS = 4;

  private final LogWriter writer;
  private final Consumer<StateRecord> memory;
  private final Executor late;
  private final Map<ScalingTarget, Service> served;
  private final Queue<Store> idle = new ConcurrentLinkedQueue<>();
  private final ExecutorService readers =
      Executors.newFixedThreadPool(
          READERS,
          task -> {
            Thread thread = new Thread(task, "decision-log-reader");
            thread.setDaemon(true);
            return thread;
          });
  private volatile long askAgainNanos;

  /**
   * A series of requests for one application without a pause as long as a cooldown.
   *
   * @param known whether the store has told the decisions of other instances since it began
   */
  private record Service(long beganNanos, boolean known, long lastNanos) {}

  /**
   * @param writer writes the log
   * @param memory takes over the facts of other instances
   * @param late continues requests for which the store was too slow
   */
  public StoredMemory(LogWriter writer, Consumer<StateRecord> memory, Executor late) {
    this.writer = writer;
    this.memory = memory;
    this.late = late;
    this.served = BoundedMap.leastRecentlyUsed(writer.settings().facts());
    this.askAgainNanos = writer.now();
  }

  @Override
  public CompletionStage<Boolean> recall(ScalingTarget target) {
    boolean sqlite = writer.database().isSqlite();
    if (sqlite || writer.now() - askAgainNanos < 0) {
      return CompletableFuture.completedStage(mayFall(target, sqlite && writer.isRestored()));
    }
    long deadline = writer.now() + TimeUnit.MILLISECONDS.toNanos(RECALL_MILLIS);
    return CompletableFuture.runAsync(() -> read(target, deadline), readers)
        .orTimeout(RECALL_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(done -> true)
        .exceptionallyAsync(failure -> unknown(), late)
        .thenApply(known -> mayFall(target, known));
  }

  private boolean unknown() {
    askAgainNanos = writer.now() + PAUSE_NANOS;
    return false;
  }

  /**
   * Records a request, and returns whether replicas may be removed. They may if the decisions of
   * other instances are known, or if this instance has served the application for a whole cooldown.
   *
   * @param known whether the store has told the decisions of other instances now
   */
  synchronized boolean mayFall(ScalingTarget target, boolean known) {
    long now = writer.now();
    Service before = served.get(target);
    Service service =
        before == null || now - before.lastNanos() >= COOLDOWN.toNanos()
            ? new Service(now, known, now)
            : new Service(before.beganNanos(), known || before.known(), now);
    served.put(target, service);
    return service.known() || now - service.beganNanos() >= COOLDOWN.toNanos();
  }

  /** A late result still helps the next request, but a read that has not begun in time does not. */
  private void read(ScalingTarget target, long deadline) {
    if (writer.now() - deadline > 0) {
      return;
    }
    Store known = idle.poll();
    Store store = known == null ? writer.another() : known;
    try {
      writer.later(store.factsOfOthers(target)).forEach(memory);
    } finally {
      idle.add(store);
    }
  }

  @Override
  public CompletionStage<Void> kept(ScalingTarget target) {
    CompletableFuture<Void> written = writer.written(StateRecord.Acted.keyOf(target));
    return written.isDone() || !writer.status().isUp()
        ? CompletableFuture.completedStage(null)
        : written
            .orTimeout(KEEP_MILLIS, TimeUnit.MILLISECONDS)
            .exceptionallyAsync(tooLate -> null, late);
  }

  /** Closes the connections. */
  @Override
  public void close() {
    readers.shutdownNow();
    idle.forEach(Store::close);
  }
}
