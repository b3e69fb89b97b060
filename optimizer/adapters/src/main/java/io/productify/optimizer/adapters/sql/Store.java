package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes the tables over one connection. It opens the connection when needed, updates the schema,
 * and closes the connection after any error. Not thread-safe.
 */
final class Store implements AutoCloseable {

  private static final Logger LOG = Logger.getLogger(LogWriter.class);

  private final Database database;
  private final InstantSource clock;
  private final String writtenBy;
  private final List<StateRecord> conflicts = new ArrayList<>();
  private @Nullable Connection open;
  private boolean foundEmpty;

  /** Creates the store of a new instance. */
  Store(Database database) {
    this(database, InstantSource.system());
  }

  Store(Database database, InstantSource clock) {
    this(database, clock, UUID.randomUUID().toString());
  }

  private Store(Database database, InstantSource clock, String writtenBy) {
    this.database = database;
    this.clock = clock;
    this.writtenBy = writtenBy;
  }

  /** Returns a store of the same instance with its own connection, for another thread. */
  Store another() {
    return new Store(database, clock, writtenBy);
  }

  /** The statements of one transaction. */
  @FunctionalInterface
  interface Work<T> {
    T in(Connection connection) throws SQLException;
  }

  /**
   * Runs statements in one transaction.
   *
   * @throws LogUnavailableException after any error; the connection is closed then
   */
  <T> T transaction(Work<T> work) {
    try {
      Connection connection = connection();
      begin(connection);
      T result = work.in(connection);
      commit(connection);
      return result;
    } catch (SQLException e) {
      close();
      throw database.unavailable(e);
    } catch (RuntimeException | AssertionError e) {
      // PostgreSQL's driver failed with an assertion when its server was killed during a batch.
      close();
      throw database.unavailable(new SQLException("the driver failed: " + e.getMessage(), e));
    }
  }

  private Connection connection() throws SQLException {
    if (database.isSqlite() && Files.notExists(database.file())) {
      // An open connection would go on writing to the removed file.
      close();
    }
    Connection current = open;
    if (current == null) {
      current = database.openForWriting();
      open = current;
      begin(current);
      Schema.bringUpToDate(current, database.isSqlite());
      foundEmpty |= LastKnownTable.isEmpty(current);
      commit(current);
    }
    return current;
  }

  /**
   * Starts SQLite's transactions by statement. Its driver would start the next transaction as soon
   * as one ends, so that an idle instance would lock the file for all others.
   */
  private void begin(Connection connection) throws SQLException {
    if (database.isSqlite()) {
      Statements.update(connection, "begin immediate");
    } else {
      connection.setAutoCommit(false);
    }
  }

  private void commit(Connection connection) throws SQLException {
    if (database.isSqlite()) {
      Statements.update(connection, "commit");
    } else {
      connection.commit();
    }
  }

  /**
   * Writes rows and facts in one transaction. If the database refuses them, it writes the rows one
   * by one, so that a bad row does not hold up the others.
   *
   * @return number of refused rows
   */
  int write(List<DecisionTable.Row> rows, List<LastKnownTable.Known> facts) {
    if (accepts(rows, facts)) {
      return 0;
    }
    if (!accepts(List.of(), facts)) {
      LOG.warn("decision log: the database refuses the last known values, which are dropped");
    }
    int refused = 0;
    for (DecisionTable.Row row : rows) {
      refused += accepts(List.of(row), List.of()) ? 0 : 1;
    }
    return refused;
  }

  private boolean accepts(List<DecisionTable.Row> rows, List<LastKnownTable.Known> facts) {
    try {
      conflicts.addAll(
          transaction(connection -> {
            DecisionTable.write(connection, rows);
            return LastKnownTable.write(connection, facts, writtenBy, clock.millis());
          }));
      return true;
    } catch (LogUnavailableException e) {
      if (e.getCause() instanceof SQLException error && database.isAboutData(error)) {
        return false;
      }
      throw e;
    }
  }

  /** Tells whether a connection has found no saved state since the last call. */
  boolean takeFoundEmpty() {
    boolean taken = foundEmpty;
    foundEmpty = false;
    return taken;
  }

  /**
   * Writes a write-ahead log above a size back into the file, and tells whether a reader prevents
   * that.
   */
  boolean isLogBlocked(long mostBytes) {
    if (!database.isSqlite() || StoreSize.logBytes(database) <= mostBytes) {
      return false;
    }
    try {
      return Statements.select(
              connection(),
              "pragma wal_checkpoint(passive)",
              pages -> pages.getLong("checkpointed") < pages.getLong("log"))
          .contains(true);
    } catch (SQLException e) {
      close();
      throw database.unavailable(e);
    }
  }

  /** Returns the stored documents that have refused a write since the last call. */
  List<StateRecord> takeConflicts() {
    List<StateRecord> taken = List.copyOf(conflicts);
    conflicts.clear();
    return taken;
  }

  /**
   * Returns the newest facts of each kind, with the oldest first.
   *
   * @param limit largest number of facts of a kind
   */
  List<LastKnownTable.Known> facts(int limit) {
    return transaction(connection -> LastKnownTable.read(connection, limit));
  }

  /** Returns the facts of a target that other instances wrote last. */
  List<LastKnownTable.Known> factsOfOthers(ScalingTarget target) {
    return transaction(connection -> LastKnownTable.ofOthers(connection, target, writtenBy));
  }

  /** Returns the names that other instances have given to the applications with a load. */
  List<LastKnownTable.Known> namesOfOthers(String load) {
    return transaction(connection -> LastKnownTable.namesOfOthers(connection, load, writtenBy));
  }

  /** Deletes the oldest decisions from before a time, and returns their number. */
  int deleteBefore(long millis, int rows) {
    return transaction(connection -> DecisionTable.deleteBefore(connection, millis, rows));
  }

  StoreSize size(OptionalInt megabytes) {
    return transaction(connection -> StoreSize.of(connection, database, megabytes));
  }

  void writeFrames(List<FrameStore.Row> rows) {
    transaction(connection -> FrameTable.write(connection, rows));
  }

  /** Deletes a batch of old frames, and returns their number. */
  int trimFrames(long beforeMillis, long maxBytes) {
    return transaction(connection -> FrameTable.trim(connection, beforeMillis, maxBytes));
  }

  /** Closes the connection; the next use opens a new one. */
  @Override
  public void close() {
    Connection current = open;
    open = null;
    if (current != null) {
      try {
        current.close();
      } catch (SQLException e) {
        // The connection is broken or no longer needed.
        return;
      }
    }
  }
}
