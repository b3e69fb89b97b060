package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.replay.QueueReplay;
import io.productify.optimizer.view.Excerpt;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of {@code backtest --max-wait}. */
record QueueBacktest(List<QueueReplay.Result> queues) {

  /** The options about requests, prices and other autoscalers. */
  static final List<String> UNUSED =
      List.of(
          "--engine",
          "--baseline",
          "--evaluation-interval",
          "--startup-steps",
          "--plan-interval",
          "--cpu-at-capacity",
          "--carried",
          "--replica",
          "--learn-capacity",
          "--release",
          "--dependency-failure",
          "--cooldown",
          "--replica-cost",
          "--window-points",
          "--surge-guard",
          "--out");

  String text() {
    return queues.stream().map(QueueBacktest::table).collect(Collectors.joining("\n"))
        + "\nThe rules are KEDA's, each with its best thresholds for one worker in hindsight.\n";
  }

  private static String table(QueueReplay.Result result) {
    TextTable table = new TextTable(2);
    table.row("scaling", "thresholds", "items in time", "SLO", "replica-hours", "peak backlog");
    Stream.concat(Stream.of(result.optimizer()), result.rules().stream())
        .forEach(row ->
            table.row(
                row.name(),
                row.thresholds(),
                TextTable.percent(row.inTimePercent() / 100, 3),
                row.kept() ? "kept" : "missed",
                TextTable.decimal(row.replicaHours(), 1),
                row.peakBacklog()));
    return "%s: %s %% of the items with a waiting time of at most %d s; a worker finishes %s items/s\n%s"
        .formatted(
            Excerpt.line(result.trace()),
            result.serviceLevel(),
            result.maxWaitSeconds(),
            TextTable.four(result.capacity()),
            table);
  }
}
