package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.documents.OldDocuments;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.StateRecord;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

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
    List<LastKnownTable.Known> documents =
        facts.stream().filter(known -> known.fact() instanceof StateRecord.Document).toList();
    int[] written =
        Statements.updateEach(connection, WRITE, documents, known -> values(known, writtenBy));
    List<StateRecord> unread = new ArrayList<>();
    for (int i = 0; i < written.length; i++) {
      if (written[i] == 0) {
        unread.addAll(read(connection, ((StateRecord.Document) documents.get(i).fact()).target()));
      }
    }
    return unread;
  }

  private static List<?> values(LastKnownTable.Known known, String writtenBy) {
    StateRecord.Document document = (StateRecord.Document) known.fact();
    ScalingTarget target = document.target();
    return List.of(
        target.group(),
        target.app(),
        target.task(),
        known.atMillis(),
        document.text(),
        document.version() + 1,
        document.author(),
        writtenBy);
  }

  private static List<StateRecord> read(Connection connection, ScalingTarget target)
      throws SQLException {
    return Statements.select(
        connection, READ, row -> of(row, target), target.group(), target.app(), target.task());
  }

  static StateRecord of(ResultSet row, ScalingTarget target) throws SQLException {
    return new StateRecord.Document(
        target,
        row.getLong("document_version"),
        row.getLong("document_author"),
        OldDocuments.converted(Objects.requireNonNullElse(row.getString("document"), "")));
  }
}
