package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.engine.reactive.Trigger;
import io.productify.optimizer.state.StateRecord;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table {@code last_known}: the facts that survive a restart. */
final class LastKnownTable {

  /**
   * A fact with its time. Of two facts with the same key, the later one counts.
   *
   * @param fact the fact
   * @param atMillis since when it is known, epoch milliseconds
   */
  record Known(StateRecord fact, long atMillis) {}

  private static final String SIZE = "replica_size";

  /** Earlier versions saved the response time of the moment, as {@code response_time}. */
  private static final String RESPONSE = "usual_response_time";

  private static final String ASKED = "asked_count";
  private static final String ACTED = "acted";

  private static final String LATENCY = "latency_limit";

  /** The clocks of two instances differ by less. A fact from further ahead had a wrong one. */
  static final long SKEW_MILLIS = Duration.ofMinutes(1).toMillis();

  /** An instance that was disconnected must not overwrite newer facts of others. */
  private static final String UPSERT =
      Cells.upsert(
              "last_known",
              List.of("kind", "task_group", "app", "task"),
              List.of(
                  "at_millis",
                  "cpu_mhz",
                  "memory_bytes",
                  "response_seconds",
                  "asked_count",
                  "acted_from",
                  "acted_millis",
                  "acted_for",
                  "latency_limit",
                  "written_by"))
          + " where excluded.at_millis >= last_known.at_millis or last_known.at_millis > ?";

  private static final String NEWEST =
      "select * from last_known where kind = ? order by at_millis desc limit ?";

  private static final String OF_OTHERS =
      "select * from last_known where (kind, task_group, app, task)"
          + " in ((?, ?, ?, ?), (?, ?, ?, ?), (?, ?, ?, ?), (?, ?, ?, ?), (?, ?, ?, ?),"
          + " (?, ?, ?, ?))"
          + " and (written_by is null or written_by <> ?)";

  /** The size of a replica may have no application, and then belongs to its group. */
  private static final String RENEW =
      """
      update last_known set at_millis = ? where at_millis < ? and (
        exists (select 1 from decisions d where d.app = last_known.app and d.at_millis >= ?)
        or (app = '' and exists (select 1 from decisions d where d.task_group = last_known.task_group and d.at_millis >= ?)))
      """;

  private static final int KEY_COLUMNS = 4;
  private static final int VALUE_COLUMNS = 8;

  private LastKnownTable() {}

  /** Writes facts, and returns the stored documents that have refused theirs. */
  static List<StateRecord> write(
      Connection connection, List<Known> facts, String writtenBy, long nowMillis)
      throws SQLException {
    if (facts.isEmpty()) {
      return List.of();
    }
    try (PreparedStatement statement = connection.prepareStatement(UPSERT)) {
      for (Known known : facts) {
        if (!(known.fact() instanceof StateRecord.Document)) {
          statement.setLong(5, known.atMillis());
          statement.setString(14, writtenBy);
          statement.setLong(15, nowMillis + SKEW_MILLIS);
          bind(statement, known.fact());
          statement.addBatch();
        }
      }
      statement.executeBatch();
    }
    return DocumentRows.write(connection, facts, writtenBy);
  }

  private static void bind(PreparedStatement statement, StateRecord fact) throws SQLException {
    if (fact instanceof StateRecord.ReplicaSize size) {
      bindKey(statement, 1, key(SIZE, new ScalingTarget(size.group(), size.owner(), size.task())));
      bindValues(statement, size.allocation().cpuMhz(), size.allocation().memoryBytes());
    } else if (fact instanceof StateRecord.ResponseTime response) {
      bindKey(statement, 1, key(RESPONSE, new ScalingTarget("", response.app(), "")));
      bindValues(statement, null, null, response.seconds());
    } else if (fact instanceof StateRecord.AskedCount asked) {
      bindKey(statement, 1, key(ASKED, asked.target()));
      bindValues(statement, null, null, null, asked.count());
    } else if (fact instanceof StateRecord.Acted acted) {
      bindKey(statement, 1, key(ACTED, acted.target()));
      bindValues(
          statement,
          null,
          null,
          null,
          acted.change().to(),
          acted.change().from(),
          acted.change().at().toEpochMilli(),
          Cells.words(acted.triggers().stream().map(Trigger::name).sorted().toList()));
    } else if (fact instanceof StateRecord.LatencyLimit limit) {
      bindKey(statement, 1, key(LATENCY, limit.target()));
      bindValues(
          statement,
          null,
          null,
          limit.latencySeconds(),
          null,
          null,
          null,
          null,
          limit.requestsPerSecond());
    }
  }

  private static List<String> key(String kind, ScalingTarget about) {
    return List.of(kind, about.group(), about.app(), about.task());
  }

  private static void bindKey(PreparedStatement statement, int first, List<String> key)
      throws SQLException {
    for (int i = 0; i < KEY_COLUMNS; i++) {
      statement.setString(first + i, key.get(i));
    }
  }

  /** Binds the value columns in their order; missing values are null. */
  private static void bindValues(PreparedStatement statement, @Nullable Object... values)
      throws SQLException {
    @Nullable Object[] all = Arrays.copyOf(values, VALUE_COLUMNS);
    for (int i = 0; i < all.length; i++) {
      statement.setObject(6 + i, all[i]);
    }
  }

  /**
   * Deletes the facts of applications that have not asked for a time, and returns their number. A
   * fact is written only when it changes, so those of the applications in the last day's decisions
   * are first dated to yesterday. That is too early to keep out a new value.
   */
  static int expire(Connection connection, long nowMillis, Duration unused) throws SQLException {
    long day = Duration.ofDays(1).toMillis();
    long yesterday = nowMillis - day;
    long before = yesterday - day - unused.toMillis();
    Cells.update(connection, RENEW, yesterday, yesterday - day, yesterday, yesterday);
    return Cells.update(
        connection,
        "delete from last_known where at_millis < ? and app not in (select app from last_known where app <> '' and at_millis >= ?)",
        before,
        before);
  }

  static boolean isEmpty(Connection connection) throws SQLException {
    try (PreparedStatement statement =
            connection.prepareStatement("select 1 from last_known limit 1");
        ResultSet row = statement.executeQuery()) {
      return !row.next();
    }
  }

  /** Returns the facts of a target that other instances wrote. */
  static List<Known> ofOthers(Connection connection, ScalingTarget target, String reader)
      throws SQLException {
    List<List<String>> keys =
        List.of(
            key(SIZE, new ScalingTarget(target.group(), target.sizeOwner(), target.task())),
            key(RESPONSE, new ScalingTarget("", target.app(), "")),
            key(ASKED, target),
            key(ACTED, target),
            key(LATENCY, target),
            key(DocumentRows.KIND, target));
    List<Known> facts = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(OF_OTHERS)) {
      int next = 1;
      for (List<String> key : keys) {
        bindKey(statement, next, key);
        next += KEY_COLUMNS;
      }
      statement.setString(next, reader);
      add(statement, facts);
    }
    return facts;
  }

  /** Returns the newest facts of each kind, up to a limit, with the oldest first. */
  static List<Known> read(Connection connection, int limit) throws SQLException {
    List<Known> facts = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(NEWEST)) {
      for (String kind : List.of(SIZE, RESPONSE, ASKED, ACTED, LATENCY, DocumentRows.KIND)) {
        statement.setString(1, kind);
        statement.setInt(2, limit);
        add(statement, facts);
      }
    }
    Collections.reverse(facts);
    return facts;
  }

  private static void add(PreparedStatement question, List<Known> facts) throws SQLException {
    try (ResultSet row = question.executeQuery()) {
      while (row.next()) {
        facts.add(new Known(fact(row), row.getLong("at_millis")));
      }
    }
  }

  private static StateRecord fact(ResultSet row) throws SQLException {
    String group = row.getString("task_group");
    String app = row.getString("app");
    String task = row.getString("task");
    return switch (row.getString("kind")) {
      case SIZE ->
          new StateRecord.ReplicaSize(
              group,
              app,
              task,
              new Allocation(row.getDouble("cpu_mhz"), row.getDouble("memory_bytes")));
      case RESPONSE -> new StateRecord.ResponseTime(app, row.getDouble("response_seconds"));
      case ACTED ->
          new StateRecord.Acted(
              new ScalingTarget(group, app, task),
              new ReactiveState.Acted(
                  row.getInt("acted_from"),
                  row.getInt("asked_count"),
                  Instant.ofEpochMilli(row.getLong("acted_millis"))),
              triggers(Cells.words(row.getString("acted_for"))));
      case LATENCY ->
          new StateRecord.LatencyLimit(
              row.getDouble("response_seconds"),
              new ScalingTarget(group, app, task),
              row.getDouble("latency_limit"));
      case DocumentRows.KIND -> DocumentRows.of(row, new ScalingTarget(group, app, task));
      default ->
          new StateRecord.AskedCount(
              new ScalingTarget(group, app, task), row.getInt("asked_count"));
    };
  }

  /** Leaves out triggers that this version does not have. */
  private static Set<Trigger> triggers(List<String> names) {
    return Arrays.stream(Trigger.values())
        .filter(trigger -> names.contains(trigger.name()))
        .collect(Collectors.toUnmodifiableSet());
  }
}
