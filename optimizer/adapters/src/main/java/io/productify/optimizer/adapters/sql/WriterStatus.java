package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * Counts the rows of the decision log that were written, dropped and evicted, and knows the size of
 * the store and whether it is up. It logs the first row dropped for each reason, the begin of an
 * outage, and its end. Thread-safe.
 */
public final class WriterStatus {

  private static final Logger LOG = Logger.getLogger(LogWriter.class);

  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  private final int queue;
  private final AtomicLong written = new AtomicLong();
  private final Map<Drop, Long> dropped = new ConcurrentHashMap<>();
  private final Map<Eviction, Long> evicted = new ConcurrentHashMap<>();
  private volatile Optional<StoreSize> size = Optional.empty();
  private volatile boolean up;

  /** Used by the writing thread only. */
  private boolean outageLogged;

  private long pauseMillis = FIRST_PAUSE_MILLIS;

  /** The reason why a row is lost. */
  public enum Drop {
    /** Too many rows waited already. */
    QUEUE_FULL("the queue is full"),
    /** The store never accepts this row. */
    REFUSED("the database refuses them"),
    /** The service stopped while the store was down. */
    SHUTDOWN("the service stops before everything is written");

    private final String description;

    Drop(String description) {
      this.description = description;
    }

    /** Returns the name in lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The kind of rows that are deleted before their time, to keep the size limit. */
  public enum Eviction {
    /** Decisions that repeat the one before them. */
    UNCHANGED,
    /** The inputs for recordings. */
    FRAMES,
    /** The oldest decisions, whatever they changed. */
    OLDEST;

    /** Returns the name in lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * @param queue largest number of waiting rows, for the log
   */
  WriterStatus(int queue) {
    this.queue = queue;
  }

  /** Returns the number of rows that were written. */
  public long written() {
    return written.get();
  }

  /** Returns the number of rows that were lost for a reason. */
  public long dropped(Drop reason) {
    return dropped.getOrDefault(reason, 0L);
  }

  /** Returns the number of rows of a kind that were deleted for room. */
  public long evicted(Eviction kind) {
    return evicted.getOrDefault(kind, 0L);
  }

  void evicted(Eviction kind, int rows) {
    if (rows > 0
        && evicted.merge(kind, (long) rows, Long::sum) == rows
        && kind == Eviction.OLDEST) {
      LOG.warn(
          "decision log: the database is too small for optimizer.decisions.retention-days, so its oldest changes are deleted; raise optimizer.decisions.max-megabytes, or enlarge its volume");
    }
  }

  void oversized(long megabytes, int limit, Duration wait) {
    LOG.warnf(
        "decision log: the database has %d MB, and its default limit is %d MB. In %d days, rows will be deleted to keep that limit; set optimizer.decisions.max-megabytes to choose another",
        megabytes, limit, wait.toDays());
  }

  /** Returns the size of the store as it was last measured. */
  public Optional<StoreSize> size() {
    return size;
  }

  void measured(StoreSize newest) {
    size = Optional.of(newest);
  }

  /** Tells whether the store accepted the last write. */
  public boolean isUp() {
    return up;
  }

  void written(int rows) {
    written.addAndGet(rows);
  }

  void drop(Drop reason, int rows) {
    if (rows > 0 && dropped.merge(reason, (long) rows, Long::sum) == rows) {
      LOG.warnf(
          "decision log: %d rows are lost, since %s; further ones are counted and not logged",
          rows, reason.description);
    }
  }

  /** Records an error of the store, and returns the pause before the next attempt, milliseconds. */
  long failed(LogUnavailableException error) {
    up = false;
    if (!outageLogged) {
      outageLogged = true;
      LOG.warnf(
          "decision log: the database is down, rows wait (%d at most) and planning continues: %s",
          queue, error.getMessage());
    }
    long pause = pauseMillis;
    pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * pauseMillis);
    return pause;
  }

  /** Records a successful access to the store. */
  void succeeded(int waiting) {
    up = true;
    pauseMillis = FIRST_PAUSE_MILLIS;
    if (outageLogged) {
      outageLogged = false;
      LOG.infof("decision log: the database is back; %d rows wait", waiting);
    }
  }

  /** Records that the writing thread has ended because of a bug. */
  void ended(Throwable bug) {
    up = false;
    LOG.error("decision log: nothing is written until a restart", bug);
  }
}
