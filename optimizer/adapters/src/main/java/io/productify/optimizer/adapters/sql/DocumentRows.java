package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.documents.OldDocuments;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.StateRecord;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The documents in the table {@code last_known}, and their conditional write. */
final class DocumentRows {

  static final String KIND = "document";

  /**
   * A stored version below the one that was read comes from a backup, and is replaced too. The time
   * never falls, so that a clock that is behind lets nothing expire.
   */
  private static final String WRITE =
      """
      insert into last_known (kind, task_group, app, task, at_millis, document, document_version, document_author, written_by)
      values ('document', ?, ?, ?, ?, ?, ?, ?, ?)
      on conflict (kind, task_group, app, task) do update set
        at_millis = case when last_known.at_millis < excluded.at_millis then excluded.at_millis else last_known.at_millis end,
        document = excluded.document,
        document_author = excluded.document_author, written_by = excluded.written_by,
        document_version = case when last_known.document_version < excluded.document_version
          then excluded.document_version else last_known.document_version + 1 end
      where last_known.document_version < excluded.document_version
        or (last_known.written_by = excluded.written_by and last_known.document_author = excluded.document_author)
      """;

  private static final String READ =
      "select * from last_known where kind = 'document' and task_group = ? and app = ? and task = ?";

  private DocumentRows() {}

  /**
   * Writes the documents among some facts, and returns the stored ones that have refused theirs.
   */
  static List<StateRecord> write(
      Connection connection, List<LastKnownTable.Known> facts, String writtenBy)
      throws SQLException {
    List<ScalingTarget> targets = new ArrayList<>();
    List<StateRecord> unread = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(WRITE)) {
      for (LastKnownTable.Known known : facts) {
        if (known.fact() instanceof StateRecord.Document document) {
          bind(statement, document.target());
          statement.setLong(4, known.atMillis());
          statement.setString(5, document.text());
          statement.setLong(6, document.version() + 1);
          statement.setLong(7, document.author());
          statement.setString(8, writtenBy);
          statement.addBatch();
          targets.add(document.target());
        }
      }
      int[] written = statement.executeBatch();
      for (int i = 0; i < written.length; i++) {
        if (written[i] == 0) {
          read(connection, targets.get(i)).ifPresent(unread::add);
        }
      }
    }
    return unread;
  }

  private static void bind(PreparedStatement statement, ScalingTarget target) throws SQLException {
    statement.setString(1, target.group());
    statement.setString(2, target.app());
    statement.setString(3, target.task());
  }

  private static Optional<StateRecord> read(Connection connection, ScalingTarget target)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(READ)) {
      bind(statement, target);
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? Optional.of(of(row, target)) : Optional.empty();
      }
    }
  }

  static StateRecord of(ResultSet row, ScalingTarget target) throws SQLException {
    return new StateRecord.Document(
        target,
        row.getLong("document_version"),
        row.getLong("document_author"),
        OldDocuments.converted(Objects.requireNonNullElse(row.getString("document"), "")));
  }
}
