package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.adapters.sql.DecisionTable.Row;
import io.productify.optimizer.adapters.sql.LastKnownTable.Known;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.LogQueue;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Writes the decision log in batches, on its own thread. While the store is down, rows wait in a
 * bounded queue, and the thread tries again at growing intervals; rows without room are dropped and
 * counted. Facts wait outside the queue, only the newest of each key.
 */
public final class LogWriter implements LogQueue, AutoCloseable {

  /** Most rows in one transaction. */
  static final int BATCH = 500;

  /** There are two kinds of changes, and four kinds of other facts. */
  private static final int KINDS_ALIKE = 4;

  /** Facts that are no changes are written at this interval. */
  private static final long FACTS_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The thread looks for new rows at this interval, so that no request has to wake it and many
   * share a transaction.
   */
  private static final long LOOK_MILLIS = 500;

  private static final long LAST_TRIES_MILLIS = 100;

  private static final String BLOCKED =
      "a reader keeps a query open, so the write-ahead log cannot shrink (end that query; fuser names the programs that have the file open)";

  private final Database database;
  private final Settings settings;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Store store;

  /** Rows stay in the queue until they are written, so that they count for its capacity. */
  private final BlockingQueue<Row> rows;

  private final WaitingFacts facts;
  private final WriterStatus status;
  private final WaitingFrames frames = new WaitingFrames();
  private final CountDownLatch restored = new CountDownLatch(1);
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final Semaphore woken = new Semaphore(0);
  private final Thread thread;

  private volatile long deadlineNanos = Long.MAX_VALUE;
  private Consumer<StateRecord> restore = fact -> {};
  private Runnable saveAgain = () -> {};
  private long factsDueNanos;

  /**
   * The limits of the log.
   *
   * @param queue largest number of waiting rows, at least 1
   * @param retention which rows are kept
   * @param facts largest number of facts of a kind, at least 1
   * @param flush time to write the waiting rows when the service stops
   */
  public record Settings(int queue, Retention retention, int facts, Duration flush) {

    public Settings {
      if (queue < 1) {
        throw new IllegalArgumentException(
            "optimizer.decisions.queue must be at least 1, was " + queue);
      }
    }
  }

  /**
   * Does not start the thread yet: see {@link #start}.
   *
   * @param nanoTime a monotonic clock, nanoseconds
   */
  public LogWriter(
      Database database, Settings settings, InstantSource clock, LongSupplier nanoTime) {
    this.database = database;
    this.settings = settings;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.store = new Store(database, clock);
    this.rows = new LinkedBlockingQueue<>(settings.queue());
    this.facts = new WaitingFacts(KINDS_ALIKE * settings.facts());
    this.status = new WriterStatus(settings.queue());
    this.thread = new Thread(this::run, "decision-log");
    // A database that does not answer must not keep the service from stopping.
    this.thread.setDaemon(true);
    this.thread.setUncaughtExceptionHandler((writer, bug) -> status.ended(bug));
  }

  /**
   * Starts the thread, which first reads the facts of earlier runs.
   *
   * @param restore takes these facts, and each stored document that refuses a write, on that thread
   */
  public void start(Consumer<StateRecord> restore) {
    this.restore = restore;
    thread.start();
  }

  /**
   * Sets what saves all state again when the store turns out to have none. Call it before the
   * start.
   */
  public void whenEmpty(Runnable saveAgain) {
    this.saveAgain = saveAgain;
  }

  /** Waits until the facts of earlier runs are restored, and tells whether they are. */
  public boolean awaitRestored(Duration atMost) {
    try {
      return restored.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void add(DecisionSummary decision) {
    add(Row.of(decision));
  }

  @Override
  public void add(ShadowPlan answer) {
    add(Row.of(answer, clock.millis()));
  }

  /** Takes the outcome of a decision. It is written after the decision. */
  public void add(String decisionId, DecisionSummary.Outcome outcome) {
    add(Row.of(decisionId, outcome));
  }

  private void add(Row row) {
    if (!rows.offer(row)) {
      status.drop(WriterStatus.Drop.QUEUE_FULL, 1);
    } else if (rows.size() == Math.min(BATCH, (settings.queue() + 1) / 2)) {
      woken.release();
    }
  }

  /** Takes a frame of a recording, and tells whether it had room. */
  public boolean offer(FrameStore.Row frame) {
    return frames.offer(frame);
  }

  /**
   * Wakes the thread for a changed count, because a request or another instance may wait for it.
   */
  void remember(StateRecord fact, Instant since) {
    facts.put(new Known(fact, since.toEpochMilli()));
    if (fact instanceof StateRecord.Acted || fact instanceof StateRecord.AskedCount) {
      woken.release();
    }
  }

  void dropFacts(String group, String app) {
    facts.drop(group, app);
  }

  /** Completes when the change with this key is written. */
  CompletableFuture<Void> written(Object key) {
    return facts.written(key);
  }

  /** Returns those of the stored facts that are later than the ones that wait here. */
  List<StateRecord> later(List<Known> stored) {
    return facts.later(stored, clock.millis());
  }

  /** Returns a store with its own connection, for a thread that reads the facts of others. */
  Store another() {
    return store.another();
  }

  /** Returns the database that is written to. */
  public Database database() {
    return database;
  }

  long now() {
    return nanoTime.getAsLong();
  }

  boolean isRestored() {
    return restored.getCount() == 0;
  }

  /** Returns the counts of rows, and whether the store is up. */
  public WriterStatus status() {
    return status;
  }

  /** Returns the number of rows that wait, including those that are being written. */
  public int depth() {
    return rows.size();
  }

  private void run() {
    factsDueNanos = now();

    try {
      writeUntilStopped();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    dropWaitingRows();
    store.close();
  }

  /** The thread may still end after {@link #close} has given it up; the rows count once. */
  private synchronized void dropWaitingRows() {
    status.drop(
        WriterStatus.Drop.SHUTDOWN,
        Math.max(0, depth() - (int) status.dropped(WriterStatus.Drop.SHUTDOWN)));
  }

  private void writeUntilStopped() throws InterruptedException {
    Cleaner cleaner = new Cleaner(store, settings, status, now());
    boolean waits = false;
    while (now() - deadlineNanos < 0 || !isStopping()) {
      if (waits && rows.size() < cleaner.batchRows()) {
        woken.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        woken.drainPermits();
      }
      boolean last = isStopping();
      try {
        restore();
        boolean blocked =
            store.isLogBlocked(status.size().map(StoreSize::mostLogBytes).orElse(Long.MAX_VALUE));
        boolean deletes = !last && !blocked && cleaner.step(clock.millis(), now());
        waits = !deletes;
        if (deletes && !status.isUp()) {
          continue;
        }
        // The facts have a transaction of their own, so that no trouble with the rows holds them
        // up.
        int saved = writeFacts();
        cleaner.written(saved);
        if (blocked) {
          cleaner.measure(now());
          throw database.unavailable(new SQLException(BLOCKED));
        }
        cleaner.written(write(rows.stream().limit(cleaner.batchRows()).toList(), saved > 0));
        cleaner.written(frames.writeTo(store));
        if (last && rows.isEmpty()) {
          writeFacts();
          return;
        }
      } catch (LogUnavailableException e) {
        if (database.isFull(e)) {
          cleaner.measureAgain();
        }
        pause(status.failed(e));
        waits = false;
      }
    }
  }

  private boolean isStopping() {
    return stopping.getCount() == 0;
  }

  /** Waits before the next attempt; only shortly once the service is stopping. */
  private void pause(long millis) throws InterruptedException {
    if (isStopping() || stopping.await(millis, TimeUnit.MILLISECONDS)) {
      TimeUnit.MILLISECONDS.sleep(LAST_TRIES_MILLIS);
    }
  }

  private void restore() {
    if (isRestored()) {
      return;
    }
    try {
      List<Known> stored = store.facts(settings.facts());
      status.succeeded(depth());
      restore(stored);
    } catch (LogUnavailableException e) {
      FullVolume.facts(database, settings.facts()).ifPresent(this::restore);
      throw e;
    }
  }

  private void restore(List<Known> stored) {
    later(stored).forEach(restore);
    restored.countDown();
  }

  /** Returns their number. */
  private int writeFacts() {
    boolean empty = store.takeFoundEmpty();
    if (empty) {
      saveAgain.run();
    }
    long now = now();
    boolean all = empty || isStopping() || now - factsDueNanos >= 0;
    List<WaitingFacts.Waiting> due = facts.due(all);
    if (!due.isEmpty()) {
      store.write(List.of(), due.stream().map(WaitingFacts.Waiting::known).toList());
      facts.done(due);
      store.takeConflicts().forEach(restore);
      factsDueNanos = all ? now + FACTS_NANOS : factsDueNanos;
    }
    return due.size();
  }

  /**
   * Returns the number of rows. The store counts as up once it has taken them, or facts without
   * any.
   */
  private int write(List<Row> batch, boolean tookFacts) {
    if (batch.isEmpty() && !tookFacts) {
      return 0;
    }
    int refused = batch.isEmpty() ? 0 : store.write(batch, List.of());
    batch.forEach(row -> rows.remove());
    status.drop(WriterStatus.Drop.REFUSED, refused);
    status.succeeded(depth());
    status.written(batch.size() - refused);
    return batch.size();
  }

  /** Writes the waiting rows as far as time allows; the others are dropped and counted. */
  @Override
  public void close() {
    deadlineNanos = now() + settings.flush().toNanos();
    stopping.countDown();
    woken.release();
    try {
      thread.join(settings.flush().toMillis());
      if (thread.isAlive()) {
        thread.interrupt();
        thread.join(LAST_TRIES_MILLIS);
      }
      if (thread.isAlive()) {
        dropWaitingRows();
      }
    } catch (InterruptedException e) {
      thread.interrupt();
      Thread.currentThread().interrupt();
    }
  }
}
