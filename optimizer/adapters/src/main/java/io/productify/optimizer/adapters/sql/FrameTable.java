package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.load.ScalingTarget;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The table {@code recorded_frames}. Each read opens its own connection. */
public record FrameTable(Database database) implements FrameStore {
  private static final String UPSERT =
      Cells.upsert(
          "recorded_frames",
          List.of("segment", "ordinal"),
          List.of("at_millis", "task_group", "app", "bytes", "body"));

  /** The keys and indexes of a row take about this much. */
  private static final int ROW_BYTES = 200;

  static int write(Connection connection, List<FrameStore.Row> rows) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(UPSERT)) {
      for (FrameStore.Row row : rows) {
        statement.setString(1, row.segment());
        statement.setInt(2, row.ordinal());
        statement.setLong(3, row.at().toEpochMilli());
        statement.setString(4, row.target().group());
        statement.setString(5, row.target().app());
        statement.setInt(6, ROW_BYTES + row.body().length);
        statement.setBytes(7, row.body());
        statement.addBatch();
      }
      return statement.executeBatch().length;
    }
  }

  /** Deletes a batch of the rows that are too old or have no room, and returns their number. */
  static int trim(Connection connection, long beforeMillis, long maxBytes) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            """
            delete from recorded_frames where at_millis <= (
              select max(at_millis) from (
                select at_millis, sum(bytes) over (order by at_millis rows unbounded preceding) - bytes as older
                from (select at_millis, bytes from recorded_frames order by at_millis limit ?) as oldest) as summed
              where at_millis < ? or older + ? < (select sum(bytes) from recorded_frames))
            """)) {
      statement.setInt(1, DecisionTable.DELETED);
      statement.setLong(2, beforeMillis);
      statement.setLong(3, maxBytes);
      return statement.executeUpdate();
    }
  }

  @Override
  public void read(ScalingTarget target, Instant until, Predicate<List<byte[]>> wantsMore) {
    try (Connection connection = database.openForReading()) {
      Schema.requireReadable(connection);
      for (String segment : segments(connection, target, until)) {
        List<byte[]> bodies = bodies(connection, segment, until);
        if (!bodies.isEmpty() && !wantsMore.test(bodies)) {
          return;
        }
      }
    } catch (SQLException e) {
      throw database.unavailable(e);
    }
  }

  private static List<String> segments(Connection connection, ScalingTarget target, Instant until)
      throws SQLException {
    List<String> segments = new ArrayList<>();
    try (PreparedStatement statement =
            SqlDecisionLog.prepared(
                connection,
                "select segment from recorded_frames where ordinal = 0 and task_group = ? and app = ? and at_millis <= ? order by at_millis desc",
                List.of(target.group(), target.app(), until.toEpochMilli()));
        ResultSet row = statement.executeQuery()) {
      while (row.next()) {
        segments.add(row.getString(1));
      }
    }
    return segments;
  }

  private static List<byte[]> bodies(Connection connection, String segment, Instant until)
      throws SQLException {
    List<byte[]> bodies = new ArrayList<>();
    try (PreparedStatement statement =
            SqlDecisionLog.prepared(
                connection,
                "select ordinal, body from recorded_frames where segment = ? and at_millis <= ? order by ordinal",
                List.of(segment, until.toEpochMilli()));
        ResultSet row = statement.executeQuery()) {
      while (row.next() && row.getInt(1) == bodies.size()) {
        bodies.add(row.getBytes(2));
      }
    }
    return bodies;
  }
}
