package io.productify.swarm.app;

import io.productify.client.Log;
import io.productify.control.Reasons;
import io.productify.swarm.watch.Row;
import java.util.ArrayList;
import java.util.List;

/** The table of services. Each has a line of numbers, and its reason below. */
final class Table {

  /** Columns of the terminal; 0 if the output is none. */
  static final int WIDTH = Integer.getInteger("columns", 0);

  private static final String COLUMNS = " %8s %7s %5s %4s %6s %5s %5s  %s";

  private Table() {}

  static String of(List<Row> rows) {
    if (rows.isEmpty()) {
      return "No service has swarmctl.enable=true: docker service update --label-add swarmctl.enable=true SERVICE";
    }
    String format =
        "%-"
            + rows.stream()
                .mapToInt(row -> row.service().length())
                .reduce("SERVICE".length(), Math::max)
            + "s"
            + COLUMNS;
    List<String> lines = new ArrayList<>();
    lines.add(
        format
            .formatted("", "REPLICAS", "CPU %", "THROT", "MEM", "REQ", "TIME", "ERR", "")
            .stripTrailing());
    lines.add(
        format.formatted("SERVICE", "run/want", "avg/max", "%", "%", "/s", "ms", "/s", "DECISION"));
    for (Row row : rows) {
      lines.add(
          format.formatted(
              row.service(),
              row.running() + "/" + row.wanted(),
              cell(row, "average_cpu") + "/" + cell(row, "max_cpu"),
              cell(row, "throttle"),
              cell(row, "average_limit_memory"),
              cell(row, "request_rate"),
              cell(row, "response_ms"),
              cell(row, "error_rate"),
              decision(row)));
      String why = Log.plain(row.why());
      lines.add("  " + Reasons.withoutAction(Reasons.brief(why)));
      Reasons.detailsAfterBrief(why).forEach(detail -> lines.add("    " + detail.line()));
    }
    return String.join("\n", lines);
  }

  private static String cell(Row row, String signal) {
    Double value = row.signals().get(signal);
    if (value == null) {
      return "-";
    }
    return value > 0 && value < 0.5 ? "<1" : Long.toString(Math.round(value));
  }

  private static String decision(Row row) {
    String change = row.count() == row.wanted() ? "keep" : row.wanted() + " -> " + row.count();
    return (row.decision().isPresent() ? change : "held")
        + row.machinesFor().map(pool -> " ! needs a machine").orElse("");
  }
}
