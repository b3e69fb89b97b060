package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Saves state in the database of the decision log, and shares it between instances with one
 * PostgreSQL database. An instance reads the facts of an application before it plans, and waits for
 * its own change to be written before it answers. An SQLite file belongs to one instance, which
 * reads it at startup.
 */
public final class SqlStateStore implements StateStore, AutoCloseable {

  /**
   * A request waits for the store for this part of its time before it is planned, by default 200
   * ms, and half as long before it is answered.
   */
  private static final int PARTS_OF_A_REQUEST = 9;

  /** While the store fails, only one request a second tries it again. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int READERS = 4;

  private final LogWriter writer;
  private final long recallMillis;

  private final Executor late;
  private final Scheduler scheduler;

  private final Queue<Store> idle = new ConcurrentLinkedQueue<>();
  private final ExecutorService readers =
      Executors.newFixedThreadPool(
          READERS, Thread.ofPlatform().daemon().name("decision-log-reader").factory());
  private volatile long askAgainNanos;

  /**
   * @param writer writes the log
   * @param late continues requests for which the store was too slow
   * @param requestMillis the time limit of a request
   */
  public SqlStateStore(LogWriter writer, Executor late, long requestMillis, Scheduler scheduler) {
    this.recallMillis = requestMillis / PARTS_OF_A_REQUEST;
    this.writer = writer;

    this.late = late;
    this.scheduler = scheduler;

    this.askAgainNanos = writer.now();
  }

  @Override
  public void save(StateRecord record, Instant since) {
    writer.remember(record, since);
  }

  @Override
  public CompletionStage<Boolean> load(ScalingTarget target, Consumer<StateRecord> restore) {
    return load(store -> store.factsOfOthers(target), restore);
  }

  @Override
  public CompletionStage<Boolean> loadNames(String load, Consumer<StateRecord.Name> restore) {
    return load(
        store -> store.namesOfOthers(load), name -> restore.accept((StateRecord.Name) name));
  }

  private CompletionStage<Boolean> load(
      Function<Store, List<LastKnownTable.Known>> query, Consumer<StateRecord> restore) {
    boolean sqlite = writer.database().isSqlite();
    if (sqlite || writer.now() - askAgainNanos < 0) {
      return CompletableFuture.completedStage(sqlite && writer.isRestored());
    }
    long deadline = writer.now() + TimeUnit.MILLISECONDS.toNanos(recallMillis);
    return scheduler
        .within(
            Duration.ofMillis(recallMillis),
            CompletableFuture.runAsync(() -> read(query, deadline, restore), readers))
        .thenApply(done -> true)
        .exceptionallyAsync(failure -> unknown(), late);
  }

  private boolean unknown() {
    askAgainNanos = writer.now() + PAUSE_NANOS;
    return false;
  }

  /** A late result still helps the next request, but a read that has not begun in time does not. */
  private void read(
      Function<Store, List<LastKnownTable.Known>> query,
      long deadline,
      Consumer<StateRecord> restore) {
    if (writer.now() - deadline > 0) {
      return;
    }
    Store known = idle.poll();
    Store store = known == null ? writer.another() : known;
    try {
      writer.later(query.apply(store)).forEach(restore);
    } finally {
      idle.add(store);
    }
  }

  @Override
  public CompletionStage<Void> flush(ScalingTarget target) {
    CompletableFuture<Void> written = writer.written(StateRecord.Acted.keyOf(target));
    return written.isDone() || !writer.status().isUp()
        ? CompletableFuture.completedStage(null)
        : scheduler
            .within(Duration.ofMillis(recallMillis / 2), written)
            .exceptionallyAsync(tooLate -> null, late);
  }

  @Override
  public void damaged(ScalingTarget target, List<String> names) {
    Logger.getLogger(LogWriter.class)
        .warnf(
            "decision log: %s in the saved state of %s cannot be read, and is learned anew",
            names, target.app());
  }

  /** Closes the connections. */
  @Override
  public void close() {
    readers.shutdownNow();
    idle.forEach(Store::close);
  }
}
