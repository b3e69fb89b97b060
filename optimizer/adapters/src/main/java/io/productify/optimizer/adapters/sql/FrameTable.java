package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.load.ScalingTarget;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The table {@code recorded_frames}. Each read opens its own connection. */
public record FrameTable(Database database) implements FrameStore {
  private static final String UPSERT =
      Statements.upsert(
          "recorded_frames",
          List.of("segment", "ordinal"),
          List.of("at_millis", "task_group", "app", "bytes", "body"));

  /** The keys and indexes of a row take about this much. */
  private static final int ROW_BYTES = 200;

  static int write(Connection connection, List<FrameStore.Row> rows) throws SQLException {
    return Statements.updateEach(connection, UPSERT, rows, FrameTable::values).length;
  }

  private static List<?> values(FrameStore.Row row) {
    return List.of(
        row.segment(),
        row.ordinal(),
        row.at().toEpochMilli(),
        row.target().group(),
        row.target().app(),
        ROW_BYTES + row.body().length,
        row.body());
  }

  /** Deletes a batch of the rows that are too old or have no room, and returns their number. */
  static int trim(Connection connection, long beforeMillis, long maxBytes) throws SQLException {
    return Statements.update(
        connection,
        """
        delete from recorded_frames where at_millis <= (
          select max(at_millis) from (
            select at_millis, sum(bytes) over (order by at_millis rows unbounded preceding) - bytes as older
            from (select at_millis, bytes from recorded_frames order by at_millis limit ?) as oldest) as summed
          where at_millis < ? or older + ? < (select sum(bytes) from recorded_frames))
        """,
        DecisionTable.DELETED,
        beforeMillis,
        maxBytes);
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
    return Statements.select(
        connection,
        "select segment from recorded_frames where ordinal = 0 and task_group = ? and app = ? and at_millis <= ? order by at_millis desc",
        row -> row.getString(1),
        target.group(),
        target.app(),
        until.toEpochMilli());
  }

  private static List<byte[]> bodies(Connection connection, String segment, Instant until)
      throws SQLException {
    List<Map.Entry<Integer, byte[]>> frames =
        Statements.select(
            connection,
            "select ordinal, body from recorded_frames where segment = ? and at_millis <= ? order by ordinal",
            row -> Map.entry(row.getInt(1), row.getBytes(2)),
            segment,
            until.toEpochMilli());
    return IntStream.range(0, frames.size())
        .takeWhile(i -> frames.get(i).getKey() == i)
        .mapToObj(i -> frames.get(i).getValue())
        .toList();
  }
}
