package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.sql.WriterStatus.Eviction;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * Keeps the store within its {@link Retention}, in small transactions. Above the size limit it
 * gives up unchanged decisions first, then most frames of recordings, then the oldest changes. It
 * never deletes the state of an application for room. Ages are measured from a time that the plans
 * of a day confirm, so that a wrong clock deletes nothing. Not thread-safe.
 */
final class Cleaner {

  private static final long ROUND_NANOS = Duration.ofMinutes(1).toNanos();

  private static final int CONFIRMING_HOURS = 24;

  /** Also the time from the start to the first expiry, in which applications can ask again. */
  private static final long EXPIRY_NANOS = Duration.ofHours(1).toNanos();

  /** Newer decisions are not thinned out, because their outcome may still be reported. */
  private static final long RECENT_MILLIS = Duration.ofMinutes(10).toMillis();

  /** Frames keep this share of a store that is too small for the changes. */
  private static final double FRAMES_SHARE = 0.1;

  /** This share of the limit is freed beyond it, so that the size is not measured for each row. */
  private static final double SPARE_SHARE = 0.02;

  private final Store store;
  private final Retention retention;
  private final WriterStatus status;
  private final UnchangedDecisions unchanged;

  private final long startNanos;

  /** Whether the store was far above the default limit at the start. */
  private boolean foundOversized;

  private long roundDueNanos;
  private long expiryDueNanos;

  /** The rows that are sure to fit before the size must be measured again. */
  private long roomRows;

  /** The rows to evict before the size is measured again. */
  private long excessRows;

  Cleaner(Store store, LogWriter.Settings settings, WriterStatus status, long nowNanos) {
    this.store = store;
    this.retention = settings.retention();
    this.status = status;
    this.unchanged = new UnchangedDecisions(settings.facts());
    this.startNanos = nowNanos;
    this.roundDueNanos = nowNanos;
    this.expiryDueNanos = nowNanos + EXPIRY_NANOS;
  }

  /** Returns the most rows for one write, which must fit beside the limit of a small store. */
  int batchRows() {
    long limit = status.size().map(StoreSize::limitBytes).orElse(Long.MAX_VALUE);
    return (int) Math.max(1, Math.min(LogWriter.BATCH, SPARE_SHARE * limit / StoreSize.ROW_BYTES));
  }

  void written(int rows) {
    roomRows -= rows;
  }

  /** Makes the next step measure the size. */
  void measureAgain() {
    roomRows = -1;
  }

  /**
   * Deletes a batch of rows if that is due, and tells whether another step should follow at once.
   * After an error nothing is due until the next round, so that writes are tried meanwhile.
   */
  boolean step(long nowMillis, long nowNanos) {
    if (excessRows == 0 && roomRows >= 0 && nowNanos - roundDueNanos < 0) {
      return false;
    }
    roundDueNanos = nowNanos + ROUND_NANOS;
    roomRows = Long.MAX_VALUE;
    try {
      boolean more = excessRows > 0 ? evict(nowMillis) : deleteByAge(nowMillis, nowNanos);
      if (more) {
        measureAgain();
      }
      return more;
    } catch (LogUnavailableException e) {
      excessRows = 0;
      unchanged.beginAnew();
      throw e;
    }
  }

  private boolean deleteByAge(long nowMillis, long nowNanos) {
    long confirmed = store.transaction(connection -> confirmedMillis(connection, nowMillis));
    long before = confirmed - retention.decisions().toMillis();
    int frames = store.trimFrames(before, StoreSize.MEGABYTE * retention.frameMegabytes());
    int decisions = store.deleteBefore(before, DecisionTable.DELETED);
    if (nowNanos - expiryDueNanos >= 0) {
      expiryDueNanos = nowNanos + EXPIRY_NANOS;
      store.transaction(
          connection -> LastKnownTable.expire(connection, confirmed, retention.state()));
    }
    return Math.max(frames, decisions) >= DecisionTable.DELETED || isTooLarge(nowNanos);
  }

  /**
   * Goes back over a day's worth of hours in which plans were made. A plan fails if Prometheus has
   * no samples for its time, and a downtime or a jump of the clock has none at all.
   */
  private static long confirmedMillis(Connection connection, long nowMillis) throws SQLException {
    long millis = nowMillis;
    for (int hour = 0; hour < CONFIRMING_HOURS; hour++) {
      millis = DecisionTable.newestPlanUntil(connection, millis - Duration.ofHours(1).toMillis());
    }
    return millis;
  }

  /** A store that has grown without a limit gets the default one after its retention has passed. */
  private OptionalInt megabytes(long nowNanos) {
    if (retention.megabytes().isPresent()) {
      return retention.megabytes();
    }
    OptionalInt usual = OptionalInt.of(retention.defaultMegabytes());
    if (status.size().isEmpty() && !foundOversized) {
      long found = store.size(usual).bytes() / StoreSize.MEGABYTE;
      foundOversized = found > (1 + SPARE_SHARE) * usual.getAsInt();
      if (foundOversized) {
        status.oversized(found, usual.getAsInt(), retention.decisions());
      }
    }
    boolean waits = Duration.ofNanos(nowNanos - startNanos).compareTo(retention.decisions()) < 0;
    return foundOversized && waits ? OptionalInt.empty() : usual;
  }

  /** Measures the size, and reports it. */
  StoreSize measure(long nowNanos) {
    StoreSize size = store.size(megabytes(nowNanos));
    status.measured(size);
    return size;
  }

  private boolean isTooLarge(long nowNanos) {
    StoreSize size = measure(nowNanos);
    long room = size.limitBytes() - size.bytes();
    if (room >= 0) {
      roomRows = room / StoreSize.ROW_BYTES;
    } else {
      excessRows = 1 + (long) (SPARE_SHARE * size.limitBytes() - room) / StoreSize.ROW_BYTES;
    }
    return room < 0;
  }

  /** Deletes a batch of the rows that are worth least, and tells whether any were left. */
  private boolean evict(long nowMillis) {
    int rows = (int) Math.min(DecisionTable.DELETED, excessRows);
    UnchangedDecisions.Step thinned =
        store.transaction(
            connection -> unchanged.thin(connection, nowMillis - RECENT_MILLIS, rows));
    evicted(Eviction.UNCHANGED, thinned.deleted());
    if (thinned.read() == rows) {
      return true;
    }
    if (evictFrames((long) (FRAMES_SHARE * status.size().orElseThrow().limitBytes()))) {
      return true;
    }
    int oldest = store.deleteBefore(Long.MAX_VALUE, rows - thinned.deleted());
    evicted(Eviction.OLDEST, oldest);
    if (oldest > 0) {
      return true;
    }
    excessRows = 0;
    return evictFrames(0);
  }

  private boolean evictFrames(long keptBytes) {
    int frames = store.trimFrames(0, keptBytes);
    status.evicted(Eviction.FRAMES, frames);
    // Frames differ in size, so only a measurement tells what is left to do.
    excessRows = frames > 0 ? 0 : excessRows;
    return frames > 0;
  }

  private void evicted(Eviction kind, int rows) {
    status.evicted(kind, rows);
    excessRows = Math.max(0, excessRows - rows);
  }
}
