package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Rebuilds an SQLite file that has filled its volume. No row of such a file can be deleted: a
 * deletion is appended to the write-ahead log, which can neither grow nor be written back. So the
 * learned state and the newest changes are copied to a temporary file, which then replaces it.
 */
final class FullVolume {

  private static final Logger LOG = Logger.getLogger(LogWriter.class);

  /** Older decisions are copied only if they changed the count. */
  private static final int NEWEST_DECISIONS = 1000;

  /** With a smaller file, other files have filled the volume, and they may soon be gone. */
  private static final double SHARE_OF_THE_VOLUME = 0.75;

  private FullVolume() {}

  /**
   * Rebuilds the file if it and its write-ahead log take most of their volume. The caller has
   * closed its connection.
   *
   * @throws LogUnavailableException if that fails, with the remedy
   */
  static void rebuildIfFilled(Database database) {
    try {
      Path file = database.file();
      long bytes = Files.exists(file) ? withItsLog(file.toRealPath()) : 0;
      if (bytes > 0 && bytes > SHARE_OF_THE_VOLUME * Files.getFileStore(file).getTotalSpace()) {
        rebuild(database);
        LOG.warnf(
            "decision log: %s had filled its volume, and was rebuilt from %d to %d MB. It keeps all learned state and the newest changes; other decisions and the inputs for recordings are deleted",
            file, bytes / StoreSize.MEGABYTE, Files.size(file) / StoreSize.MEGABYTE);
      }
    } catch (SQLException e) {
      throw database.unavailable(e);
    } catch (IOException e) {
      throw database.unavailable(
          new SQLException("its volume is full, and it cannot be rebuilt: " + e.getMessage(), e));
    }
  }

  private static long withItsLog(Path file) throws IOException {
    Path log = Path.of(file + "-wal");
    return Files.size(file) + (Files.exists(log) ? Files.size(log) : 0);
  }

  private static void rebuild(Database database) throws SQLException, IOException {
    Path file = database.file().toRealPath();
    Path copy = Files.createTempFile("productify-decisions-", ".db");
    try (Connection connection =
        new Database("jdbc:sqlite:" + copy, Optional.empty()).openForWriting()) {
      long bytes = Math.min(Files.size(file), StoreSize.freeBytes(copy)) / 2;
      copy(file, connection, bytes / StoreSize.ROW_BYTES);
      // The connection still locks the old file, so no reader can write its log back.
      for (String suffix : List.of("", "-wal", "-shm")) {
        Files.deleteIfExists(Path.of(file + suffix));
      }
    } catch (SQLException e) {
      // Once the old file is gone, the copy is complete and is all that is left.
      if (Files.exists(file)) {
        Files.delete(copy);
        throw new SQLException(
            "its volume is full, so enlarge it; a smaller copy in %s failed: %s"
                .formatted(copy.getParent(), e.getMessage()),
            e);
      }
    }
    try (FileChannel target =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      Files.copy(copy, Channels.newOutputStream(target));
      target.force(true);
    } catch (IOException e) {
      throw new IOException("stop the optimizer, and move %s in its place".formatted(copy), e);
    }
    Files.delete(copy);
  }

  /** Copies the schema as it is, since the file may be too full for a migration. */
  private static void copy(Path file, Connection to, long changes) throws SQLException {
    try (Statement statement = to.createStatement()) {
      statement.execute("pragma journal_mode = off");
      // This lock fails at once while another program has the file open, and needs no room.
      statement.execute("pragma busy_timeout = 0");
      statement.execute("pragma locking_mode = exclusive");
      Cells.update(to, "attach ? as old", file.toString());
      for (String definition : definitions(statement)) {
        statement.execute(definition);
      }
      statement.execute("insert into decision_log_version select * from old.decision_log_version");
      statement.execute("insert into last_known select * from old.last_known");
      String newest =
          "insert or ignore into decisions select * from old.decisions where %s order by at_millis desc limit %d";
      statement.execute(newest.formatted("true", Math.min(changes, NEWEST_DECISIONS)));
      statement.execute(newest.formatted("desired is not asked_before", changes));
    }
  }

  private static List<String> definitions(Statement statement) throws SQLException {
    List<String> definitions = new ArrayList<>();
    try (ResultSet row =
        statement.executeQuery(
            "select sql from old.sqlite_master where sql is not null and name not like 'sqlite%' order by type <> 'table'")) {
      while (row.next()) {
        definitions.add(row.getString(1));
      }
    }
    return definitions;
  }
}
