package io.productify.optimizer.tools.backtest;

import static io.productify.optimizer.tools.output.TextTable.decimal;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.replay.ReplayReport;
import io.productify.optimizer.tools.replay.ReplayReport.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * Shows what it costs to serve a promised share of the load, beside the best reactive rule. The
 * cost is in replica-hours, divided by the fewest that would have served the whole load.
 *
 * @param replays at least one, all of the same autoscalers
 */
record ServiceLevelReport(List<ReplayReport> replays) {

  private static final String LEVEL = ":" + Parameter.SERVICE_LEVEL.key() + "=[^:]*";

  /**
   * Returns a table for each engine, with a row for each trace and a column for each service level.
   * There is none for engines without a service level, and none if unserved load waits.
   */
  String text() {
    if (replays.get(0).rules().isEmpty()) {
      return "";
    }
    Map<String, List<Integer>> engines = new LinkedHashMap<>();
    List<Row> rows = replays.get(0).rows();
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      if (row.serviceLevel() > 0) {
        String engine = row.name().replaceFirst(LEVEL, "");
        engines.computeIfAbsent(engine, absent -> new ArrayList<>()).add(i);
      }
    }
    StringBuilder text = new StringBuilder();
    engines.forEach((engine, columns) -> text.append(table(engine, columns)));
    return text.toString();
  }

  /**
   * Returns the table of an engine.
   *
   * @param columns places of the engine among the autoscalers, one for each service level
   */
  private String table(String engine, List<Integer> columns) {
    TextTable table = new TextTable();
    List<Object> levels = new ArrayList<>(List.of(""));
    columns.forEach(column -> levels.add(level(replays.get(0).rows().get(column)) + " %"));
    table.row(levels.toArray());
    List<Double> costs = new ArrayList<>();
    for (ReplayReport replay : replays) {
      List<Object> cells = new ArrayList<>(List.of(replay.played().name()));
      for (int column : columns) {
        Row row = replay.rows().get(column);
        costs.add(replay.replicaHoursOverFewest(row));
        cells.add(cell(row, replay));
      }
      table.row(cells.toArray());
    }
    double mean = StatUtils.geometricMean(costs.stream().mapToDouble(cost -> cost).toArray());
    return """
    %s: replica-hours over the fewest, %% of the load served (best reactive rule)
    %sgeometric mean of the replica-hours over the fewest: %s

    """
        .formatted(engine, table, decimal(mean, 3));
  }

  /** Returns a percentage without zeros at its end. */
  private static String level(Row row) {
    return BigDecimal.valueOf(row.serviceLevel()).stripTrailingZeros().toPlainString();
  }

  private static String cell(Row row, ReplayReport replay) {
    return "%s, %s (%s)"
        .formatted(
            decimal(replay.replicaHoursOverFewest(row), 2),
            decimal(100 * row.ledger().goodShare(), 3),
            replay
                .bestRule(row.serviceLevel())
                .map(rule -> decimal(replay.replicaHoursOverFewest(rule), 2))
                .orElse("none"));
  }

  /**
   * Returns the frontier of a trace for JSON: the best reactive rule for each service level, and
   * the points of all reactive rules. Those of the engines are among the autoscalers.
   */
  static Map<String, Object> frontier(ReplayReport replay) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "service_levels",
        replay.rows().stream()
            .filter(row -> row.serviceLevel() > 0)
            .map(row -> best(row, replay))
            .toList());
    json.put("reactive_rules", replay.rules().stream().map(rule -> point(rule, replay)).toList());
    return json;
  }

  private static Map<String, @Nullable Object> best(Row row, ReplayReport replay) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("autoscaler", row.name());
    json.put("service_level", row.serviceLevel());
    json.put("best_rule", replay.bestRule(row.serviceLevel()).map(Row::name).orElse(null));
    return json;
  }

  private static Map<String, Object> point(Row rule, ReplayReport replay) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", rule.name());
    json.put("unserved_share", rule.ledger().unservedShare());
    json.put("good_share", rule.ledger().goodShare());
    json.put("replica_hours_over_fewest", replay.replicaHoursOverFewest(rule));
    return json;
  }
}
