package io.productify.optimizer.adapters.sql;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalInt;

/**
 * The size of the store and its limit.
 *
 * @param bytes the data and indexes, without free pages, which new rows use again
 * @param logBytes the write-ahead log of SQLite
 * @param limitBytes that of the data; {@link Long#MAX_VALUE} if there is none
 */
public record StoreSize(long bytes, long logBytes, long limitBytes) {

  /** More than a decision takes with its indexes. It converts between rows and bytes. */
  static final int ROW_BYTES = 4096;

  static final long MEGABYTE = 1_000_000;

  /** The rest of the room is for SQLite's write-ahead log, which even a deletion needs. */
  private static final double SHARE_OF_THE_ROOM = 0.9;

  /** The entries of a row in PostgreSQL's indexes, which are half empty after deletions. */
  private static final int INDEX_BYTES = 600;

  /** The rows of PostgreSQL are counted in a sample of about this size from each table. */
  private static final long SAMPLED_BYTES = 16 * MEGABYTE;

  /** Each table that grows. */
  private static final List<String> TABLES =
      List.of("decisions", "decision_shadows", "recorded_frames", "last_known");

  /** Measures a store. The room of an SQLite file is its own size and what its volume has free. */
  static StoreSize of(Connection connection, Database database, OptionalInt megabytes)
      throws SQLException {
    long configured = megabytes.isPresent() ? MEGABYTE * megabytes.getAsInt() : Long.MAX_VALUE;

    if (!database.isSqlite()) {
      return new StoreSize(postgresqlBytes(connection, configured), 0, configured);
    }
    long page = Statements.number(connection, "pragma page_size");
    long file = page * Statements.number(connection, "pragma page_count");
    long log = logBytes(database);
    long room =
        Math.min(
            file + log + freeBytes(database.file()),
            page * Statements.number(connection, "pragma max_page_count"));
    return new StoreSize(
        file - page * Statements.number(connection, "pragma freelist_count"),
        log,
        Math.min(configured, (long) (SHARE_OF_THE_ROOM * room)));
  }

  static long logBytes(Database database) {
    return new File(database.file() + "-wal").length();
  }

  /** The write-ahead log may take half of its reserve, and the saved state needs the rest. */
  long mostLogBytes() {
    return (long) ((1 - SHARE_OF_THE_ROOM) / 2 * limitBytes);
  }

  static long freeBytes(Path file) throws SQLException {
    try {
      return Files.getFileStore(file).getUsableSpace();
    } catch (IOException e) {
      throw new SQLException("the room on its volume cannot be read: " + e.getMessage(), e);
    }
  }

  /**
   * PostgreSQL's files do not shrink after a deletion. So once they exceed the limit, the size is
   * estimated from the number of rows in a sample and the mean size of the newest. The count in its
   * statistics would not show a deletion for a minute or more.
   */
  private static long postgresqlBytes(Connection connection, long limit) throws SQLException {
    long files = 0;
    for (String table : TABLES) {
      files +=
          Statements.number(connection, "select pg_total_relation_size('%s')".formatted(table));
    }
    if (files <= limit) {
      return files;
    }
    long rows = 0;
    for (String table : TABLES) {
      long bytes = Statements.number(connection, "select pg_relation_size('%s')".formatted(table));
      double share = Math.min(1, (double) SAMPLED_BYTES / Math.max(1, bytes));
      rows +=
          Statements.number(
              connection,
              """
              select ((select count(*) from %1$s tablesample system (100 * %3$s) repeatable (0)) / %3$s
                * (%2$d + coalesce(avg(pg_column_size(newest.*)), 0)))::bigint
              from (select * from %1$s order by at_millis desc limit 200) as newest
              """
                  .formatted(table, INDEX_BYTES, share));
    }
    return Math.min(files, rows);
  }
}
