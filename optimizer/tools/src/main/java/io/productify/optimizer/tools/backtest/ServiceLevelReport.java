package io.productify.optimizer.tools.backtest;

import static io.productify.optimizer.tools.output.TextTable.decimal;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.replay.Ledger;
import io.productify.optimizer.tools.replay.ReplayReport;
import io.productify.optimizer.tools.replay.ReplayReport.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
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
    table.row(
        "", columns.stream().map(column -> level(replays.getFirst().rows().get(column)) + " %"));
    DescriptiveStatistics costs = new DescriptiveStatistics();
    for (ReplayReport replay : replays) {
      List<Row> rows = columns.stream().map(replay.rows()::get).toList();
      table.row(replay.played().name(), rows.stream().map(row -> cell(row, replay)));
      rows.forEach(row -> costs.addValue(replay.replicaHoursOverFewest(row)));
    }
    return """
    %s: replica-hours over the fewest, %% of the load served (best reactive rule)
    %sgeometric mean of the replica-hours over the fewest: %s

    """
        .formatted(engine, table, decimal(costs.getGeometricMean(), 3));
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
   * The frontier of a trace in JSON: the best reactive rule for each service level, and the points
   * of all reactive rules. Those of the engines are among the autoscalers.
   */
  record Frontier(List<Best> serviceLevels, List<Point> reactiveRules) {}

  record Best(String autoscaler, double serviceLevel, @Nullable String bestRule) {}

  record Point(
      String name, double unservedShare, double goodShare, double replicaHoursOverFewest) {}

  static Frontier frontier(ReplayReport replay) {
    Stream<Row> promising = replay.rows().stream().filter(row -> row.serviceLevel() > 0);
    return new Frontier(
        promising.map(row -> best(row, replay)).toList(),
        replay.rules().stream().map(rule -> point(rule, replay)).toList());
  }

  private static Best best(Row row, ReplayReport replay) {
    double level = row.serviceLevel();
    return new Best(row.name(), level, replay.bestRule(level).map(Row::name).orElse(null));
  }

  private static Point point(Row rule, ReplayReport replay) {
    Ledger ledger = rule.ledger();
    return new Point(
        rule.name(),
        ledger.unservedShare(),
        ledger.goodShare(),
        replay.replicaHoursOverFewest(rule));
  }
}
