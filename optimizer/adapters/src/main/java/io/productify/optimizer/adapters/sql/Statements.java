package io.productify.optimizer.adapters.sql;

import io.productify.timeout.FixedTimeout;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds and runs statements. Their values take the places of the question marks. */
final class Statements {

  /** People wait for the queries on a connection that only reads. */
  private static final int READ_SECONDS = (int) FixedTimeout.ofSeconds(10).toSeconds();

  /** Makes a value of the current row. */
  @FunctionalInterface
  interface RowReader<T> {
    T of(ResultSet row) throws SQLException;
  }

  private Statements() {}

  /** Returns the statement that inserts a row, or replaces the row with the same key. */
  static String upsert(String table, List<String> key, List<String> others) {
    return "insert into %s (%s, %s) values (%s) on conflict (%s) do update set %s"
        .formatted(
            table,
            String.join(", ", key),
            String.join(", ", others),
            marks(key.size() + others.size()),
            String.join(", ", key),
            others.stream()
                .map(name -> name + " = excluded." + name)
                .collect(Collectors.joining(", ")));
  }

  static String marks(int values) {
    return String.join(", ", Collections.nCopies(values, "?"));
  }

  static <T> List<T> select(
      Connection connection, String sql, RowReader<T> reader, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      if (connection.isReadOnly()) {
        statement.setQueryTimeout(READ_SECONDS);
      }
      bind(statement, Arrays.asList(values));
      List<T> rows = new ArrayList<>();
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          rows.add(reader.of(row));
        }
      }
      return rows;
    }
  }

  /** Returns the only cell of a query's result; 0 if it is null, or there is no row. */
  static long number(Connection connection, String sql, Object... values) throws SQLException {
    return select(connection, sql, row -> row.getLong(1), values).stream().findFirst().orElse(0L);
  }

  /** Runs a statement, and returns the number of rows that it has changed. */
  static int update(Connection connection, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, Arrays.asList(values));
      return statement.executeUpdate();
    }
  }

  /** Does the same for the values of each of some items, in one exchange with the database. */
  static <T> int[] updateEach(
      Connection connection, String sql, List<T> items, Function<T, List<?>> values)
      throws SQLException {
    if (items.isEmpty()) {
      return new int[0];
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (T item : items) {
        bind(statement, values.apply(item));
        statement.addBatch();
      }
      return statement.executeBatch();
    }
  }

  private static void bind(PreparedStatement statement, List<?> values) throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      statement.setObject(i + 1, values.get(i));
    }
  }
}
