package io.productify.optimizer.adapters.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * The second half of migration 9: names the numbers that earlier releases saved by their position,
 * and joins them into one document for each application. The old rows stay. Like a numbered file,
 * it must not change.
 */
final class DocumentMigration {

  static final int VERSION = 9;

  private static final Logger LOG = Logger.getLogger(LogWriter.class);
  private static final int BATCH = 200;

  private static final String APPEND =
      "insert into last_known (kind, task_group, app, task, at_millis, document, document_version, document_author)"
          + " values ('document', ?, ?, ?, ?, ?, 1, 0) on conflict (kind, task_group, app, task)"
          + " do update set document = last_known.document || excluded.document";

  private final String kind;
  private final String begin;
  private final int optionalNumbers;

  /** The name of each number. */
  private final List<String> names;

  private DocumentMigration(String kind, String begin, int optionalNumbers) throws SQLException {
    this.kind = kind;
    this.begin = begin;
    this.optionalNumbers = optionalNumbers;
    this.names =
        Schema.resource(VERSION + "-" + kind + ".txt")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .flatMap(line -> Arrays.stream(line.split(" ", -1)))
            .map(word -> word.split("\\*", -1))
            .flatMap(word ->
                Collections.nCopies(word.length > 1 ? Integer.parseInt(word[1]) : 1, word[0])
                    .stream())
            .toList();
  }

  static DocumentMigration ofHeadroom() throws SQLException {
    return new DocumentMigration("headroom", "1 102 ", 240);
  }

  /** Runs in the current transaction. */
  static void run(Connection connection) throws SQLException {
    ofHeadroom().convert(connection);
    new DocumentMigration("learned_replica", "1 ", 0).convert(connection);
  }

  private void convert(Connection connection) throws SQLException {
    try (PreparedStatement old =
            connection.prepareStatement(
                "select task_group, app, task, at_millis, headroom from last_known where kind = ?");
        PreparedStatement append = connection.prepareStatement(APPEND)) {
      old.setString(1, kind);
      old.setFetchSize(BATCH);
      try (ResultSet row = old.executeQuery()) {
        for (int rows = 1; row.next(); rows++) {
          add(row, append);
          if (rows % BATCH == 0) {
            append.executeBatch();
          }
        }
      }
      append.executeBatch();
    }
  }

  private void add(ResultSet row, PreparedStatement append) throws SQLException {
    Optional<String> lines = named(String.valueOf(row.getString("headroom")));
    if (lines.isEmpty()) {
      LOG.warnf(
          "decision log: the saved %s of %s is damaged, and is learned anew",
          kind, row.getString("app"));
      return;
    }
    for (int column = 1; column <= 4; column++) {
      append.setObject(column, row.getObject(column));
    }
    append.setString(5, lines.get());
    append.addBatch();
  }

  /** Returns the lines for a saved text; empty if it has another form. */
  Optional<String> named(String text) {
    String[] numbers =
        text.startsWith(begin) ? text.substring(begin.length()).split(" ", -1) : new String[0];
    if (numbers.length != names.size() && numbers.length != names.size() - optionalNumbers) {
      return Optional.empty();
    }
    Map<String, StringBuilder> lines = new LinkedHashMap<>();
    for (int i = 0; i < numbers.length; i++) {
      lines
          .computeIfAbsent(names.get(i), name -> new StringBuilder(name))
          .append(' ')
          .append(numbers[i]);
    }
    return Optional.of(String.join("\n", lines.values()) + "\n");
  }
}
