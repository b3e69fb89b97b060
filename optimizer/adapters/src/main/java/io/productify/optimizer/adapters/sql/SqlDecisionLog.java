package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.decisions.DecisionQuery;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads the decision log. Each read opens its own connection, because only people and the console
 * read.
 */
public record SqlDecisionLog(Database database) implements DecisionLog {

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
