package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.view.ApplicationName;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.decisions.DecisionQuery;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the decision log. Each read opens its own connection, because only people and the console
 * read.
 */
public record SqlDecisionLog(Database database) implements DecisionLog {
  /** SQLite limits the depth of a condition. */
  private static final int MOST_NAMESAKES = 100;

  private static final String NEWEST_OF_EACH =
      """
      select d.* from (select task_group, app, max(at_millis) as newest from decisions group by task_group, app) n
      join decisions d on d.task_group = n.task_group and d.app = n.app and d.at_millis = n.newest order by d.id desc
      """;

  @Override
  public DecisionQuery.Page find(DecisionQuery query) {
    Map<String, List<Object>> conditions = whose(query);
    query.direction().ifPresent(to -> conditions.put("direction = ?", List.of(to.label())));
    DecisionQuery.Span span = query.span();
    span.from().ifPresent(at -> conditions.put("at_millis >= ?", List.of(at.toEpochMilli())));
    span.to().ifPresent(at -> conditions.put("at_millis < ?", List.of(at.toEpochMilli())));
    query
        .after()
        .ifPresent(place ->
            conditions.put(
                "(at_millis, id) < (?, ?)", List.of(place.at().toEpochMilli(), place.id())));
    String where =
        conditions.isEmpty() ? "" : " where " + String.join(" and ", conditions.keySet());
    List<Object> values = new ArrayList<>();
    conditions.values().forEach(values::addAll);
    values.add(query.limit() + 1);
    return DecisionQuery.Page.of(
        query, decisions(where + " order by at_millis desc, id desc limit ?", values));
  }

  /** Other forms than the key and the name are looked up only if the log has neither. */
  private Map<String, List<Object>> whose(DecisionQuery query) {
    Map<String, List<Object>> exact = new LinkedHashMap<>();
    query.group().ifPresent(group -> exact.put("task_group = ?", List.of(group)));
    query.app().ifPresent(app -> exact.put("(app = ? or app_name = ?)", List.of(app, app)));
    if (query.app().isEmpty() || isLogged(query.group(), query.app().get())) {
      return exact;
    }
    List<Object> found =
        ApplicationName.of(query.group(), query.app().get())
            .among(newestOfEach(), DecisionSummary::target)
            .stream()
            .limit(MOST_NAMESAKES)
            .<Object>flatMap(row -> Stream.of(row.target().group(), row.target().app()))
            .toList();
    String each =
        String.join(" or ", Collections.nCopies(found.size() / 2, "(task_group = ? and app = ?)"));
    return found.isEmpty() ? exact : new LinkedHashMap<>(Map.of("(" + each + ")", found));
  }

  private boolean isLogged(Optional<String> group, String app) {
    return !rows(
            "select * from decisions where (app = ? or app_name = ?)"
                + (group.isEmpty() ? "" : " and task_group = ?")
                + " limit 1",
            Stream.concat(Stream.of(app, app), group.stream()).toArray())
        .isEmpty();
  }

  @Override
  public List<DecisionSummary> newestOfEach() {
    Set<List<String>> seen = new HashSet<>();
    return rows(NEWEST_OF_EACH).stream()
        .filter(row -> seen.add(List.of(row.target().group(), row.target().app())))
        .toList();
  }

  private List<DecisionSummary> rows(String sql, Object... values) {
    try (Connection connection = database.openForReading()) {
      Schema.requireReadable(connection);
      return Statements.select(connection, sql, DecisionTable::read, values);
    } catch (SQLException e) {
      throw database.unavailable(e);
    }
  }

  @Override
  public Optional<DecisionSummary> decision(String id) {
    return decisions(" where id = ?", List.of(id)).stream().findFirst();
  }

  /** Returns the selected decisions with the plans of their shadow engines. */
  private List<DecisionSummary> decisions(String selection, List<Object> values) {
    try (Connection connection = database.openForReading()) {
      Schema.requireReadable(connection);
      List<DecisionSummary> found =
          Statements.select(
              connection,
              "select * from decisions" + selection,
              DecisionTable::read,
              values.toArray());
      Map<String, List<ShadowPlan>> shadows =
          found.isEmpty() ? Map.of() : shadows(connection, found);
      return found.stream()
          .map(d -> d.withShadows(shadows.getOrDefault(d.stamp().decisionId(), List.of())))
          .toList();
    } catch (SQLException e) {
      throw database.unavailable(e);
    }
  }

  private static Map<String, List<ShadowPlan>> shadows(
      Connection connection, List<DecisionSummary> decisions) throws SQLException {
    Map<String, ScalingTarget> targets =
        decisions.stream()
            .collect(Collectors.toMap(d -> d.stamp().decisionId(), DecisionSummary::target));
    String sql =
        "select * from decision_shadows where decision_id in (%s) order by engine"
            .formatted(Statements.marks(targets.size()));
    List<ShadowPlan> shadows =
        Statements.select(
            connection,
            sql,
            row -> DecisionTable.readShadow(row, targets),
            targets.keySet().toArray());
    return shadows.stream().collect(Collectors.groupingBy(ShadowPlan::decisionId));
  }
}
