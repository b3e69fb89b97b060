package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.timeout.FixedTimeout;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the decision log. Each read opens its own connection, because only people and the console
 * read.
 */
public final class SqlDecisionLog implements DecisionLog {

  private static final Duration TIMEOUT = FixedTimeout.ofSeconds(10);

  private final Database database;

  /** Opens no connection yet. */
  public SqlDecisionLog(Database database) {
    this.database = database;
  }

  @Override
  public DecisionQuery.Page find(DecisionQuery query) {
    Map<String, List<Object>> conditions = new LinkedHashMap<>();
    query.group().ifPresent(group -> conditions.put("task_group = ?", List.of(group)));
    query.app().ifPresent(app -> conditions.put("(app = ? or app_name = ?)", List.of(app, app)));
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

  @Override
  public Optional<DecisionSummary> decision(String id) {
    return decisions(" where id = ?", List.of(id)).stream().findFirst();
  }

  /** Returns the selected decisions with the plans of their shadow engines. */
  private List<DecisionSummary> decisions(String selection, List<Object> values) {
    try (Connection connection = database.openForReading()) {
      Schema.requireReadable(connection);
      Map<String, DecisionSummary> byId = new LinkedHashMap<>();
      try (PreparedStatement statement =
              prepared(connection, "select * from decisions" + selection, values);
          ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          byId.put(row.getString("id"), DecisionTable.read(row));
        }
      }
      Map<String, List<ShadowPlan>> shadows = shadows(connection, byId);
      return byId.values().stream()
          .map(d -> d.withShadows(shadows.getOrDefault(d.stamp().decisionId(), List.of())))
          .toList();
    } catch (SQLException e) {
      throw database.unavailable(e);
    }
  }

  private static Map<String, List<ShadowPlan>> shadows(
      Connection connection, Map<String, DecisionSummary> byId) throws SQLException {
    Map<String, List<ShadowPlan>> shadows = new HashMap<>();
    if (byId.isEmpty()) {
      return shadows;
    }
    String marks = String.join(", ", Collections.nCopies(byId.size(), "?"));
    String sql =
        "select * from decision_shadows where decision_id in (" + marks + ") order by engine";
    try (PreparedStatement statement = prepared(connection, sql, List.copyOf(byId.keySet()));
        ResultSet row = statement.executeQuery()) {
      while (row.next()) {
        String id = row.getString("decision_id");
        DecisionSummary decision = byId.get(id);
        if (decision != null) {
          ScalingTarget target = decision.target();
          shadows
              .computeIfAbsent(id, absent -> new ArrayList<>())
              .add(DecisionTable.readShadow(row, target));
        }
      }
    }
    return shadows;
  }

  static PreparedStatement prepared(Connection connection, String sql, List<?> values)
      throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    statement.setQueryTimeout((int) TIMEOUT.toSeconds());
    for (int i = 0; i < values.size(); i++) {
      statement.setObject(i + 1, values.get(i));
    }
    return statement;
  }
}
