package io.productify.optimizer.adapters.sql;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Updates a database to the schema of this version: runs each numbered file of {@code decisions/}
 * once, in order, in one transaction.
 */
final class Schema {

  /** Number of the newest file. */
  static final int VERSION = 12;

  /** Number of the newest file that has changed what a reader selects. */
  private static final int READABLE = 11;

  /** Key of the lock that lets only one instance create tables at a time. */
  private static final long LOCK = 7_265_113_004L;

  private Schema() {}

  /** Runs the missing files in the current transaction. */
  static void bringUpToDate(Connection connection, boolean sqlite) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (!sqlite) {
        statement.execute("select pg_advisory_xact_lock(" + LOCK + ")");
      }
      statement.execute(
          "create table if not exists decision_log_version (version integer primary key)");
      int found = version(connection);
      if (found > VERSION) {
        throw new SQLException(
            "its schema has version %d, made by a newer optimizer; this one supports up to %d"
                .formatted(found, VERSION));
      }
      for (int next = found + 1; next <= VERSION; next++) {
        for (String sql : statements(next)) {
          statement.execute(sql);
        }
        if (next == DocumentMigration.VERSION) {
          DocumentMigration.run(connection);
        }
        statement.execute("insert into decision_log_version (version) values (" + next + ")");
      }
      // The first 6.sql did not add this column, and stores were made from it.
      if (!columns(connection, "last_known").contains("latency_limit")) {
        statement.execute("alter table last_known add column latency_limit double precision");
      }
    }
  }

  /** A reader changes no schema, so it refuses a database that lacks a table or a column. */
  static void requireReadable(Connection connection) throws SQLException {
    if (version(connection) < READABLE) {
      throw new SQLException("its schema is out of date; start the optimizer on it once");
    }
  }

  /** Returns the names of the columns that a table has. */
  static Set<String> columns(Connection connection, String table) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet none = statement.executeQuery("select * from " + table + " where 1 = 0")) {
      Set<String> names = new HashSet<>();
      for (int i = 1; i <= none.getMetaData().getColumnCount(); i++) {
        names.add(none.getMetaData().getColumnName(i));
      }
      return names;
    }
  }

  private static int version(Connection connection) throws SQLException {
    return (int) Statements.number(connection, "select max(version) from decision_log_version");
  }

  private static List<String> statements(int version) throws SQLException {
    return Arrays.stream(resource(version + ".sql").split(";\\s*(\\n|$)", 0))
        .filter(sql -> !sql.isBlank())
        .toList();
  }

  static String resource(String fileName) throws SQLException {
    String name = "/decisions/" + fileName;
    try (InputStream file = Schema.class.getResourceAsStream(name)) {
      if (file == null) {
        throw new IllegalStateException("no resource " + name);
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new SQLException(name + " cannot be read", e);
    }
  }
}
