package io.productify.optimizer.adapters.sql;

import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.sqlite.SQLiteConfig;

/**
 * Reads the learned state of an SQLite file whose volume has no room to open or migrate it. The
 * state is copied into memory and migrated there, so the file stays as it is.
 */
final class FullVolume {

  private static final String DEFINITIONS =
      "select sql from old.sqlite_master where sql is not null and name not like 'sqlite%' order by type <> 'table'";

  private FullVolume() {}

  /** Returns the newest facts of each kind; empty if they cannot be read in this way either. */
  static Optional<List<LastKnownTable.Known>> facts(Database database, int limit) {
    return read(database, memory -> LastKnownTable.read(memory, limit));
  }

  /** Runs a query on a copy of {@code last_known}. */
  static <T> Optional<T> read(Database database, Store.Work<T> query) {
    if (!database.isSqlite() || !Files.exists(database.file())) {
      return Optional.empty();
    }
    try (Connection memory = new SQLiteConfig().createConnection("jdbc:sqlite::memory:");
        Statement statement = memory.createStatement()) {
      // With this lock, the index of the write-ahead log needs no file.
      statement.execute("pragma locking_mode = exclusive");
      Statements.update(memory, "attach ? as old", database.file().toString());
      for (String definition : Statements.select(memory, DEFINITIONS, row -> row.getString(1))) {
        statement.execute(definition);
      }
      statement.execute("insert into decision_log_version select * from old.decision_log_version");
      statement.execute("insert into last_known select * from old.last_known");
      statement.execute("detach old");
      Schema.bringUpToDate(memory, true);
      return Optional.of(query.in(memory));
    } catch (SQLException e) {
      // The caller reports the error that has led here.
      return Optional.empty();
    }
  }
}
