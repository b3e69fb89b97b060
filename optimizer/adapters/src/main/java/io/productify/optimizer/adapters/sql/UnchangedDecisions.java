package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.BoundedMap;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thins out the log from its oldest row on. It deletes each decision that only repeats the one
 * before it, but keeps one an hour for each application. A pass over rows that are thinned already
 * deletes nothing, so a restart or another instance may begin anew. Not thread-safe.
 */
final class UnchangedDecisions {

  private static final long KEPT_EVERY_MILLIS = Duration.ofHours(1).toMillis();

  /** The console draws failures only across short gaps. */
  private static final long FAILING_EVERY_MILLIS = Duration.ofMinutes(10).toMillis();

  private static final double NOTABLE_FAILED_SHARE = 0.01;

  private static final String NEXT =
      """
      select id, at_millis, task_group, app, task, engine, mode, current_replicas, planned, fallback, error, outcome_error, marks, failed_share, case when engine = 'none' then reason end as event
      from decisions where at_millis >= ? and at_millis < ? and (at_millis, id) > (?, ?) order by at_millis, id limit ?
      """;

  /**
   * The newest decision of an application that the pass has read.
   *
   * @param result all that a repetition has in common with it
   * @param current the count that it began with
   * @param keptMillis the time of the newest decision that was kept
   */
  private record Previous(List<@Nullable Object> result, int current, long keptMillis) {}

  /** The numbers of rows that a step has read and deleted. */
  record Step(int read, int deleted) {}

  private final Map<List<String>, Previous> previous;
  private long afterMillis;
  private String afterId = "";

  /** Of more applications than this at one time, some keep all their decisions. */
  UnchangedDecisions(int applications) {
    this.previous = BoundedMap.keepingIdleEntries(applications);
  }

  /** Forgets how far the pass has come. */
  void beginAnew() {
    previous.clear();
    afterMillis = 0;
    afterId = "";
  }

  /** Reads the next rows from before a time, and deletes the unchanged ones. */
  Step thin(Connection connection, long beforeMillis, int rows) throws SQLException {
    if (afterMillis > beforeMillis) {
      // The clock was set back.
      beginAnew();
    }
    List<Optional<String>> read =
        Statements.select(
            connection,
            NEXT,
            this::passOver,
            afterMillis,
            beforeMillis,
            afterMillis,
            afterId,
            rows);
    List<String> unchanged = read.stream().flatMap(Optional::stream).toList();
    DecisionTable.delete(connection, unchanged);
    return new Step(read.size(), unchanged.size());
  }

  /** Moves the pass on to a row, and returns its id if it is unchanged. */
  private Optional<String> passOver(ResultSet row) throws SQLException {
    afterMillis = row.getLong("at_millis");
    afterId = row.getString("id");
    return isUnchanged(row) ? Optional.of(afterId) : Optional.empty();
  }

  /** A count that arrives at the planned one is no change; one that someone else has set is. */
  private boolean isUnchanged(ResultSet row) throws SQLException {
    List<String> target =
        List.of(row.getString("task_group"), row.getString("app"), row.getString("task"));
    String planned = Cells.optionalText(row, "planned").orElse("").split(",", 2)[0];
    int current = row.getInt("current_replicas");
    boolean failing = row.getDouble("failed_share") >= NOTABLE_FAILED_SHARE;

    List<@Nullable Object> result =
        Arrays.asList(
            planned,
            failing,
            row.getString("engine"),
            row.getString("mode"),
            row.getBoolean("fallback"),
            row.getString("error"),
            row.getString("marks"),
            row.getString("event"));
    Previous before = previous.get(target);
    if (before != null
        && before.result().equals(result)
        && (current == before.current() || planned.equals(Integer.toString(current)))
        && row.getString("outcome_error") == null
        && afterMillis - before.keptMillis()
            < (failing ? FAILING_EVERY_MILLIS : KEPT_EVERY_MILLIS)) {
      previous.put(target, new Previous(result, current, before.keptMillis()));
      return true;
    }
    previous.put(target, new Previous(result, current, afterMillis));
    return false;
  }
}
