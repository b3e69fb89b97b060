package io.productify.optimizer.tools.backtest;

import static io.productify.optimizer.tools.output.TextTable.decimal;
import static io.productify.optimizer.tools.output.TextTable.percent;

import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.replay.ForecastScore;
import io.productify.optimizer.tools.replay.Ledger;
import io.productify.optimizer.tools.replay.ReplayReport;
import io.productify.optimizer.tools.replay.ReplayReport.Row;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of replays as text, as JSON and as a page.
 *
 * @param replays at least one, all of the same autoscalers
 * @param ofCpu whether their load is cores
 */
record BacktestReport(List<ReplayReport> replays, boolean ofCpu) {

  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

  /** Returns a table for each trace, a summary of several, and the cost of service levels. */
  String text() {
    StringBuilder text = new StringBuilder();
    replays.forEach(replay -> text.append(outcomes(replay)));
    text.append(replays.size() > 1 ? summary() : "");
    return text.append(new ServiceLevelReport(replays).text()).toString();
  }

  private String unit() {
    return ofCpu ? "cores" : "requests/s";
  }

  private String outcomes(ReplayReport replay) {
    TextTable table = new TextTable();
    table.row(
        "",
        "replica h",
        "unserved",
        "lacking s",
        "deficit",
        "changes",
        "reversals",
        "used",
        "cost",
        "relative",
        "ms");
    for (Row row : rows(replay)) {
      Ledger ledger = row.ledger();
      table.row(
          "  " + row.name(),
          decimal(ledger.replicaHours(), 1),
          percent(ledger.unservedShare(), 3),
          ledger.lackingSeconds(),
          decimal(ledger.largestDeficit(), 2),
          ledger.changes(),
          ledger.reversals(),
          percent(ledger.meanUtilization(), 1),
          decimal(ledger.cost(), 1),
          decimal(replay.relativeCost(row), 3),
          row.planning().map(planning -> decimal(planning.millisEach(), 2)).orElse(""));
    }
    PlayedTrace played = replay.played();
    StringBuilder text = new StringBuilder();
    text.append(
            "%s: %d steps of %d s, one replica serves %s %s%s\n"
                .formatted(
                    played.name(),
                    played.steps(),
                    played.stepSeconds(),
                    decimal(played.requestsPerSecondPerReplica(), 4),
                    unit(),
                    ofCpu
                        ? " at its ceiling, of which a baseline's target is a share; unserved is the work above it"
                        : ""))
        .append(table);
    List<Row> counted = replay.rows().stream().filter(row -> row.ledger().isCounted()).toList();
    for (Row row : counted) {
      text.append(
          "  good requests: %s with %s\n"
              .formatted(percent(row.ledger().goodShare(), 3), row.name()));
    }
    counted.stream()
        .filter(row -> row.planning().isPresent())
        .forEach(row -> text.append(trials(row, played)));
    for (ForecastScore.AtHorizon at : replay.forecasts().horizons()) {
      text.append(
          "  forecast %2d steps ahead: MASE %s, bias %s, under the band %s (above zero %s)\n"
              .formatted(
                  at.stepsAhead(),
                  decimal(at.mase(), 3),
                  percent(at.bias(), 2),
                  percent(at.underTheBand(), 1),
                  percent(at.underTheBandAboveZero(), 1)));
    }
    return text.append('\n').toString();
  }

  private static String trials(Row row, PlayedTrace played) {
    int trials = row.planning().orElseThrow().trials().size();
    return "  scale-up tests: %d with %s, which is %s a day\n"
        .formatted(
            trials,
            row.name(),
            decimal(86_400.0 * trials / played.steps() / played.stepSeconds(), 1));
  }

  /** Returns the autoscalers, and at last the cheapest counts in hindsight. */
  private static List<Row> rows(ReplayReport replay) {
    return Stream.concat(replay.rows().stream(), replay.inHindsight().stream()).toList();
  }

  /** Returns tables in which letters stand for the autoscalers. */
  private String summary() {
    List<Row> autoscalers = replays.getFirst().rows();
    String names =
        columns()
            .map(i -> "%c  %s\n".formatted('A' + i, autoscalers.get(i).name()))
            .collect(Collectors.joining());
    TextTable costs = table((replay, row) -> decimal(replay.relativeCost(row), 3));
    costs.row("median", columns().map(column -> decimal(medianCost(column), 3)));
    return "%s\ncost over the cheapest in hindsight\n%s\nunserved, %%\n%s\nchanges\n%s\nreversals\n%s\n"
        .formatted(
            names,
            costs,
            table((replay, row) -> decimal(100 * row.ledger().unservedShare(), 3)),
            table((replay, row) -> row.ledger().changes()),
            table((replay, row) -> row.ledger().reversals()));
  }

  private Stream<Integer> columns() {
    return IntStream.range(0, replays.getFirst().rows().size()).boxed();
  }

  private double medianCost(int column) {
    return new Median()
        .evaluate(
            replays.stream().mapToDouble(r -> r.relativeCost(r.rows().get(column))).toArray());
  }

  /** Returns a table with a row for each trace and a column for each autoscaler. */
  private TextTable table(BiFunction<ReplayReport, Row, Object> figure) {
    TextTable table = new TextTable();
    table.row("", columns().map(i -> (char) ('A' + i)));
    for (ReplayReport replay : replays) {
      table.row(
          replay.played().name(), replay.rows().stream().map(row -> figure.apply(replay, row)));
    }
    return table;
  }

  /** The content of {@code report.json}: results, and the timing, which differs in every run. */
  record Document(List<Map<String, @Nullable Object>> traces, List<Timing> timing) {}

  record Timing(String trace, Map<String, Double> millisPerPlan) {}

  Document json() {
    return new Document(
        replays.stream().map(this::trace).toList(),
        replays.stream().map(BacktestReport::timing).toList());
  }

  private static Timing timing(ReplayReport replay) {
    Map<String, Double> millis = new LinkedHashMap<>();
    for (Row row : replay.rows()) {
      row.planning().ifPresent(planning -> millis.put(row.name(), planning.millisEach()));
    }
    return new Timing(replay.played().name(), millis);
  }

  private Map<String, @Nullable Object> trace(ReplayReport replay) {
    PlayedTrace played = replay.played();
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("trace", played.name());
    json.put("step_seconds", played.stepSeconds());
    json.put("first_epoch_second", played.grid().epochSecondAt(played.first()));
    json.put("steps", played.steps());
    json.put("requests_per_second_per_replica", played.requestsPerSecondPerReplica());
    json.put("unit", unit());
    json.put("autoscalers", replay.rows().stream().map(row -> autoscaler(row, replay)).toList());
    json.put("in_hindsight", replay.inHindsight().map(row -> autoscaler(row, replay)).orElse(null));
    json.put("frontier", ServiceLevelReport.frontier(replay));
    json.put("forecast", replay.forecasts().horizons());
    return json;
  }

  private static Map<String, Object> autoscaler(Row row, ReplayReport replay) {
    Ledger ledger = row.ledger();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", row.name());
    json.put("replica_hours", ledger.replicaHours());
    json.put("relative_replica_hours", replay.relativeReplicaHours(row));
    json.put("replica_hours_over_fewest", replay.replicaHoursOverFewest(row));
    json.put("unserved_share", ledger.unservedShare());
    json.put("good_share", ledger.goodShare());
    json.put("lacking_seconds", ledger.lackingSeconds());
    json.put("largest_deficit", ledger.largestDeficit());
    json.put("mean_utilization", ledger.meanUtilization());
    json.put("waiting_at_the_end", ledger.waiting());
    json.put("changes", ledger.changes());
    json.put("reversals", ledger.reversals());
    json.put("elasticity", ledger.elasticity());
    json.put("replicas_started", ledger.replicasStarted());
    json.put("replicas_stopped", ledger.replicasStopped());
    json.put("cost", ledger.cost());
    json.put("relative_cost", replay.relativeCost(row));
    json.put("cost_of_replicas", ledger.costOfReplicas());
    json.put("cost_of_shortfall", ledger.costOfShortfall());
    json.put("cost_of_changes", ledger.costOfChanges());
    row.planning()
        .ifPresent(planning -> {
          json.put("plans", planning.plans());
          json.put("fallbacks", planning.fallbacks());
          json.put("trials", planning.trials().stream().map(Instant::toString).toList());
        });
    return json;
  }

  /**
   * Returns {@code report.html}: the template with the report, the values of each step and uPlot
   * inside, so that it opens from its file without a server.
   */
  String page() throws IOException {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("report", json());
    data.put("series", replays.stream().map(BacktestReport::series).toList());
    return resource("/backtest/page.html")
        .replace("{uPlot.css}", resource(UPLOT + "uPlot.min.css"))
        .replace("{uPlot.js}", resource(UPLOT + "uPlot.iife.min.js"))
        .replace("{data}", Json.line(data).replace("<", "\\u003c"));
  }

  private static String resource(String path) throws IOException {
    try (InputStream in = BacktestReport.class.getResourceAsStream(path)) {
      return new String(Objects.requireNonNull(in, path).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns the values of each step: requests per second, running and missing replicas. */
  private static Map<String, Object> series(ReplayReport replay) {
    PlayedTrace played = replay.played();
    double[] load = new double[played.steps()];
    Arrays.setAll(load, i -> played.rate(played.first() + i));
    return Map.of(
        "load", rounded(load),
        "median", rounded(replay.forecasts().median()),
        "upper", rounded(replay.forecasts().upper()),
        "replicas", rows(replay).stream().map(row -> row.ledger().replicas()).toList(),
        "missing", rows(replay).stream().map(row -> rounded(row.ledger().deficit())).toList());
  }

  /** More digits would only make the file larger. */
  private static List<Double> rounded(double[] values) {
    return DoubleStream.of(values).map(value -> Math.rint(value * 1000) / 1000).boxed().toList();
  }
}
