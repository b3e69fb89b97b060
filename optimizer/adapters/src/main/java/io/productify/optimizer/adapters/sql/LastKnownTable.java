package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.engine.reactive.Trigger;
import io.productify.optimizer.state.StateRecord;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  private static final List<String> KINDS =
      List.of(SIZE, RESPONSE, ASKED, ACTED, LATENCY, DocumentRows.KIND, NameRows.KIND);

  private static final List<String> KEY = List.of("kind", "task_group", "app", "task");

  /** A fact has only some of the columns of values. */
  private static final List<String> COLUMNS =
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
          "document",
          "written_by");

  /** An instance that was disconnected must not overwrite newer facts of others. */
  private static final String UPSERT =
      Statements.upsert("last_known", KEY, COLUMNS)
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

  private LastKnownTable() {}

  /** Writes facts, and returns the stored documents that have refused theirs. */
  static List<StateRecord> write(
      Connection connection, List<Known> facts, String writtenBy, long nowMillis)
      throws SQLException {
    List<Known> plain =
        facts.stream().filter(known -> !(known.fact() instanceof StateRecord.Document)).toList();
    Statements.updateEach(connection, UPSERT, plain, known -> values(known, writtenBy, nowMillis));
    return DocumentRows.write(connection, facts, writtenBy);
  }

  private static List<?> values(Known known, String writtenBy, long nowMillis) {
    Map<String, Object> cells = new HashMap<>(cells(known.fact()));
    cells.put("at_millis", known.atMillis());
    cells.put("written_by", writtenBy);
    List<@Nullable Object> values = new ArrayList<>(key(known.fact()));
    COLUMNS.forEach(column -> values.add(cells.get(column)));
    values.add(nowMillis + SKEW_MILLIS);
    return values;
  }

  private static Map<String, ?> cells(StateRecord fact) {
    return switch (fact) {
      case StateRecord.ReplicaSize size ->
          Map.of(
              "cpu_mhz",
              size.allocation().cpuMhz(),
              "memory_bytes",
              size.allocation().memoryBytes());
      case StateRecord.ResponseTime response -> Map.of("response_seconds", response.seconds());
      case StateRecord.AskedCount asked -> Map.of("asked_count", asked.count());
      case StateRecord.Acted acted ->
          Map.of(
              "asked_count",
              acted.change().to(),
              "acted_from",
              acted.change().from(),
              "acted_millis",
              acted.change().at().toEpochMilli(),
              "acted_for",
              Cells.words(acted.triggers().stream().map(Trigger::name).sorted().toList()));
      case StateRecord.LatencyLimit limit ->
          Map.of(
              "response_seconds",
              limit.latencySeconds(),
              "latency_limit",
              limit.requestsPerSecond());
      case StateRecord.Document _ -> Map.of();
      case StateRecord.Name name -> Map.of("document", NameRows.document(name));
    };
  }

  static boolean isAbout(StateRecord fact, String group, String app) {
    return key(fact).subList(1, 3).equals(List.of(group, app));
  }

  private static List<String> key(StateRecord fact) {
    return switch (fact) {
      case StateRecord.ReplicaSize size -> List.of(SIZE, size.group(), size.owner(), size.task());
      case StateRecord.ResponseTime response -> List.of(RESPONSE, "", response.app(), "");
      case StateRecord.AskedCount asked -> key(ASKED, asked.target());
      case StateRecord.Acted acted -> key(ACTED, acted.target());
      case StateRecord.LatencyLimit limit -> key(LATENCY, limit.target());
      case StateRecord.Document document -> key(DocumentRows.KIND, document.target());
      case StateRecord.Name name ->
          List.of(NameRows.KIND, name.target().group(), name.target().app(), name.load());
    };
  }

  private static List<String> key(String kind, ScalingTarget about) {
    return List.of(kind, about.group(), about.app(), about.task());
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
    Statements.update(connection, RENEW, yesterday, yesterday - day, yesterday, yesterday);
    return Statements.update(
        connection,
        "delete from last_known where kind <> ? and at_millis < ? and app not in (select app from last_known where app <> '' and at_millis >= ?)",
        SqlCommands.KIND,
        before,
        before);
  }

  static boolean isEmpty(Connection connection) throws SQLException {
    return Statements.number(
            connection, "select 1 from last_known where kind <> ? limit 1", SqlCommands.KIND)
        == 0;
  }

  /** Returns the facts of a target that other instances wrote. */
  static List<Known> ofOthers(Connection connection, ScalingTarget target, String reader)
      throws SQLException {
    Stream<List<String>> values =
        Stream.of(
            List.of(SIZE, target.group(), target.sizeOwner(), target.task()),
            List.of(RESPONSE, "", target.app(), ""),
            key(ASKED, target),
            key(ACTED, target),
            key(LATENCY, target),
            key(DocumentRows.KIND, target),
            List.of(reader));
    return Statements.select(
        connection, OF_OTHERS, LastKnownTable::known, values.flatMap(List::stream).toArray());
  }

  static List<Known> namesOfOthers(Connection connection, String load, String reader)
      throws SQLException {
    return Statements.select(
        connection,
        "select * from last_known where kind = ? and ? in (task, '') and written_by <> ? order by at_millis",
        LastKnownTable::known,
        NameRows.KIND,
        load,
        reader);
  }

  /** Returns the newest facts of each kind, up to a limit, with the oldest first. */
  static List<Known> read(Connection connection, int limit) throws SQLException {
    List<Known> facts = new ArrayList<>();
    for (String kind : KINDS) {
      facts.addAll(Statements.select(connection, NEWEST, LastKnownTable::known, kind, limit));
    }
    return facts.reversed();
  }

  private static Known known(ResultSet row) throws SQLException {
    return new Known(fact(row), row.getLong("at_millis"));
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
      case NameRows.KIND -> NameRows.of(group, app, task, row.getString("document"));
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
